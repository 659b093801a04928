"""A roster is private: anonymous readers learn nothing of it, but watches take it."""

from dataclasses import replace
from typing import Any

import pytest
from starlette.testclient import TestClient

from aggregator.config import Config
from aggregator.index import Index
from aggregator.people.gazetteer.entry import Roster
from aggregator.watch import Watch, add_watch
from aggregator.watch.feed import current_feed_path
from aggregator.web.context import AppContext
from tests.support.forms import FormUser, get_only_watch
from tests.support.newsroom import NOON, ODALYS
from tests.support.web import NOW, get_text, make_app_from_context, make_client, make_web_gazetteer

PATHS = [
    *(
        f"{page}?{parameter}=roster:Clients"
        for page in ("/search", "/api/v1/search", "/feeds/search.atom", "/report", "/report.xlsx")
        for parameter in ("q", "celebrity", "about")
    ),
    "/search?celebrity=Clients",
    "/search?q=bakery+-roster:Clients",
    "/report?celebrity=tavian-brightwater&q=roster:Clients",
    "/api/v1/suggest?q=Clie",
    "/api/v1/suggest?q=roster:",
    "/api/v1/celebrities/odalys-merrowick",
    "/celebrities/odalys-merrowick",
    "/watches/new?query=roster:Clients",
]


def make_roster_client(index: Index, *members: str) -> TestClient:
    rosters = {"clients": Roster("Clients", members)} if members else {}
    gazetteer = replace(make_web_gazetteer(), rosters=rosters)
    config = Config.load().model_copy(update={"web_rate": 100_000.0})
    return make_client(make_app_from_context(AppContext(config, index, gazetteer, lambda: NOW)))


def test_no_public_answer_depends_on_a_roster(sample_index: Index) -> None:
    def fetch_all(client: TestClient) -> dict[str, Any]:
        responses = {path: client.get(path) for path in PATHS}
        return {path: (response.status_code, response.text) for path, response in responses.items()}

    answers = fetch_all(make_roster_client(sample_index, ODALYS.id))
    assert answers == fetch_all(make_roster_client(sample_index))
    assert max(status for status, _ in answers.values()) < 500
    assert "works only in watches and on the command line" in answers["/api/v1/search?q=roster:Clients"][1]


@pytest.mark.parametrize("pace", ["15m", "monthly"])
def test_the_form_takes_a_roster_and_links_to_no_public_page_for_it(index: Index, pace: str) -> None:
    user = FormUser(make_roster_client(index, ODALYS.id), index)
    user.sign_in()
    form = user.open(f"/watches/new?query=roster:Clients&pace={pace}")
    assert "Stories with a member of the roster “Clients”." in get_text(form)
    assert not form.cssselect(".preview a")
    add_watch(index, Watch("office", "roster:Clients", ("feed",), NOON))
    assert not user.open("/watches").cssselect('dd a[href^="/search"]')


def test_an_empty_roster_is_shown_in_the_list_and_breaks_neither_form_nor_feed(index: Index) -> None:
    user = FormUser(make_roster_client(index), index)
    add_watch(index, Watch("office", "roster:Clients", ("feed",), NOON))
    assert user.client.get(current_feed_path(index, "office")).status_code == 200
    user.sign_in()
    assert "“Clients” is empty or unknown" in get_text(user.open("/watches"))
    user.press(user.open("/watches/office/edit"), "Save", quiet="22:00-07:00")
    assert get_only_watch(index).quiet == "22:00-07:00"
