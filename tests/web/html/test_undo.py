"""Muting and hiding return to their place in the list, and offer to undo."""

from datetime import timedelta

import pytest

from tests.support.newsroom import NOON, ODALYS
from tests.support.stories import make_story
from tests.support.web import get_page, get_text, make_app, make_client

SITES = {"boat": "quay", "hat": "port", "song": "port", "prize": "pier"}
SEARCH = "/search?since=1+day+ago&sort=newest"


@pytest.fixture
def client(index):
    for hours, (id, site) in enumerate(SITES.items()):
        at = NOON - timedelta(hours=hours)
        index.load(
            [make_story(id, f"{ODALYS.name} and the {id}", site=site, published=at, cluster=id, people=(ODALYS,))]
        )
    index.refresh()
    return make_client(make_app(index))


def press(client, path, selector):
    """Press a button of a page, and return the address that the server leads to."""
    (button,) = get_page(client, path).cssselect(selector)
    action = button.get("formaction") or next(button.iterancestors("form")).get("action")
    headers = {"referer": f"http://testserver{path.partition('#')[0]}"}
    return client.post(action, data={button.get("name"): button.get("value")}, headers=headers).headers["location"]


def list_places(client, path):
    return [element.get("id") for element in get_page(client, path).cssselect("article, #undo")]


def test_the_offer_takes_the_place_of_a_muted_event_and_brings_it_back(client):
    muted = press(client, SEARCH, "#e-song [name=muted]")
    assert muted.endswith("#undo")
    assert list_places(client, muted) == ["e-boat", "e-hat", "undo", "e-prize"]
    assert press(client, muted, "#undo button") == f"{SEARCH}#e-song"
    assert list_places(client, muted) == ["e-boat", "e-hat", "e-song", "e-prize"]


def test_the_offer_to_show_an_outlet_again_stands_beneath_a_card_that_is_left(client):
    hidden = press(client, SEARCH, "#e-song [name=hidden]")
    assert list_places(client, hidden) == ["e-boat", "undo", "e-prize"]
    assert get_text(get_page(client, hidden).cssselect("#undo p")[0]) == "You have hidden port."
    assert press(client, hidden, "#undo button") == f"{SEARCH}#e-boat"


def test_a_second_change_replaces_the_offer(client):
    muted = press(client, press(client, SEARCH, "#e-prize [name=muted]"), "#e-boat [name=muted]")
    assert muted == f"{SEARCH}&undo=muted%3Aboat#undo"
    assert list_places(client, muted) == ["undo", "e-hat", "e-song"]


def test_muting_a_person_can_be_undone(client):
    muted = press(client, f"/celebrities/{ODALYS.id}", "[name=mutes]")
    assert get_page(client, muted).xpath("//*[@id='undo']/button/@value") == [f"-{ODALYS.id}"]


@pytest.mark.parametrize("undo", ["hidden:port", "times:1", "nonsense", "muted:<b>"])
def test_an_address_offers_nothing_that_the_reader_has_not_done(client, undo):
    assert "undo" not in list_places(client, f"/?undo={undo}")


def test_the_offer_stands_at_the_top_if_its_card_is_gone(client):
    client.post("/reader", data={"muted": "+song"})
    assert list_places(client, "/?undo=muted:song&below=gone")[0] == "undo"
