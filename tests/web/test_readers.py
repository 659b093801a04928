"""What a reader marks, and what the pages make of it."""

import re
from collections.abc import Iterator
from dataclasses import replace
from datetime import date, timedelta
from pathlib import Path
from urllib.parse import urlencode

import pytest
from starlette.testclient import TestClient

from aggregator.config import Config
from aggregator.index import Index
from aggregator.model import Notice
from aggregator.service.context import AppContext
from aggregator.web import readers
from aggregator.web.readers import KIND, MAX_LENGTHS, delete_expired
from tests.support.backends import fill_index
from tests.support.index_copy import open_index_copy
from tests.support.newsroom import ODALYS, TAVIAN, make_full_story
from tests.support.stories import unique_body
from tests.support.web import (
    NOW,
    add_stories,
    get_page,
    get_text,
    list_headlines,
    make_app,
    make_app_from_context,
    make_client,
    make_web_gazetteer,
)

BAKERY = make_full_story()
RACE = make_full_story(
    "race", title="Tavian wins a race", body=unique_body("race"), people=[TAVIAN], site="harbourpost"
)
PLAIN = make_full_story("plain", title="A quiet day", body=unique_body("quiet"), people=[])


@pytest.fixture(scope="module")
def filled(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The folder of an index with three events."""
    folder = tmp_path_factory.mktemp("read")
    fill_index(folder, [replace(BAKERY, people=(ODALYS,)), RACE, PLAIN])
    return folder


@pytest.fixture
def paper(filled: Path, tmp_path: Path) -> Iterator[Index]:
    """The same, for one test."""
    with open_index_copy(filled, tmp_path / "paper") as index:
        yield index


@pytest.fixture
def client(paper: Index) -> TestClient:
    """A reader of it."""
    return make_client(make_app(paper))


def press(client: TestClient, page: str, words: str) -> None:
    """Press the first button on a page that has these words, as a browser without scripts does."""
    found = next(one for one in get_page(client, page).cssselect("form button") if words in get_text(one))
    form = next(one for one in found.iterancestors("form"))
    fields = [(one.get("name"), one.get("value")) for one in form.cssselect("input[type=hidden]")]
    if found.get("name"):
        fields.append((found.get("name"), found.get("value")))
    answer = client.post(
        form.get("action"),
        content=urlencode(fields),
        headers={"Referer": f"http://testserver{page}", "Content-Type": "application/x-www-form-urlencoded"},
    )
    assert answer.status_code == 303, answer.text
    assert answer.headers["location"].partition("#")[0] == page


def test_a_star_is_kept_and_taken_away_again(client: TestClient) -> None:
    press(client, "/", f"Star: {BAKERY.title}")
    starred = get_page(client, "/?show=starred")
    assert list_headlines(starred) == [BAKERY.title]
    assert starred.cssselect(".star")[0].get("aria-pressed") == "true"
    press(client, "/?show=starred", f"Star: {BAKERY.title}")
    assert list_headlines(get_page(client, "/?show=starred")) == []


def test_who_only_reads_gets_no_cookie_and_is_not_noted(client: TestClient, paper: Index) -> None:
    for path in ("/", f"/clusters/{BAKERY.id}", f"/stories/{BAKERY.id}"):
        assert "set-cookie" not in client.get(path).headers
    assert paper.list_entries(KIND) == ()


def test_an_event_that_was_opened_is_read(client: TestClient) -> None:
    press(client, "/", "Star: A quiet day")
    client.get(f"/stories/{BAKERY.id}", headers={"Sec-Purpose": "prefetch"})
    assert not get_page(client, "/").cssselect("article.read")
    client.get(f"/stories/{BAKERY.id}")
    assert get_text(get_page(client, "/").cssselect("article.read h2")[0]) == BAKERY.title
    assert BAKERY.title not in list_headlines(get_page(client, "/?show=unread"))


def test_all_events_of_a_page_are_marked_as_read_at_once(client: TestClient) -> None:
    press(client, "/", "Mark these as read")
    assert list_headlines(get_page(client, "/?show=unread")) == []
    assert len(list_headlines(get_page(client, "/"))) == 3


def test_what_is_muted_or_hidden_is_gone_until_it_is_shown_again(client: TestClient) -> None:
    press(client, "/", "Hide harbourpost")
    assert RACE.title not in list_headlines(get_page(client, "/"))
    press(client, "/", "Show harbourpost again")
    assert RACE.title in list_headlines(get_page(client, "/"))
    press(client, "/celebrities/odalys-merrowick", "Mute")
    assert BAKERY.title not in list_headlines(get_page(client, "/"))
    press(client, "/", "Unmute Odalys Merrowick")
    press(client, "/", "Mute this event")
    assert len(list_headlines(get_page(client, "/"))) == 2


def test_people_who_are_followed_are_marked_and_have_a_view(client: TestClient) -> None:
    press(client, "/celebrities/odalys-merrowick", "Follow")
    page = get_page(client, "/?show=follows")
    assert list_headlines(page) == [BAKERY.title]
    assert [get_text(one) for one in page.cssselect(".mine")] == ["Odalys Merrowick"]


def test_people_who_are_followed_stand_on_the_first_page_with_what_is_new(index: Index) -> None:
    now = [NOW]
    add_stories(index, [replace(BAKERY, people=(ODALYS,)), replace(RACE, published=NOW.now - timedelta(days=3))])
    client = make_client(make_app_from_context(AppContext(Config.load(), index, make_web_gazetteer(), lambda: now[0])))
    for person in ("odalys-merrowick", "tavian-brightwater"):
        press(client, f"/celebrities/{person}", "Follow")

    def followed() -> list[str]:
        return [get_text(one) for one in get_page(client, "/").xpath("//section[@aria-labelledby='follow']//li")]

    assert followed() == ["Odalys Merrowick 1 new story", "Tavian Brightwater nothing new"]
    press(client, "/", "Mark these as read")
    now[0] = replace(NOW, now=NOW.now + timedelta(hours=1))
    assert followed()[0] == "Odalys Merrowick nothing new"


def test_another_reader_sees_nothing_of_it(client: TestClient, paper: Index) -> None:
    press(client, "/", "Star: A quiet day")
    answer = client.get("/")
    assert answer.headers["cache-control"] == "private, no-cache"
    assert "Cookie" in answer.headers["vary"]
    other = make_client(make_app(paper))
    assert list_headlines(get_page(other, "/?show=starred")) == []
    token = client.cookies["reader"]
    assert token not in str(paper.list_entries(KIND))


@pytest.mark.parametrize(
    ("headers", "status"),
    [
        ({"Sec-Fetch-Site": "cross-site", "Origin": "https://other.example"}, 403),
        ({"Origin": "https://other.example"}, 403),
        ({"Origin": "http://testserver"}, 303),
        ({"Sec-Fetch-Site": "same-origin", "Origin": "https://outer.example"}, 303),
    ],
)
def test_a_form_of_another_site_changes_nothing(client: TestClient, headers: dict[str, str], status: int) -> None:
    answer = client.post("/reader", content="starred=%2Babc", headers=headers)
    assert answer.status_code == status
    assert ("set-cookie" in answer.headers) is (status == 303)


@pytest.mark.parametrize("body", ["starred=abc", "nothing=%2Babc", "starred=%2B<script>", "starred=%2B" + "a" * 101])
def test_what_is_no_change_is_refused(client: TestClient, body: str) -> None:
    assert client.post("/reader", content=body).status_code == 400


def test_the_way_back_stays_on_this_server(client: TestClient) -> None:
    for referer in ("http://testserver//other.example/a", "https://other.example//other.example", "nonsense", ""):
        answer = client.post("/reader", content="starred=%2Babc", headers={"Referer": referer})
        assert re.match(r"/(?!/)", answer.headers["location"]), referer


def test_a_list_keeps_its_latest_values_and_old_readers_are_forgotten(client: TestClient, paper: Index) -> None:
    many = "&".join(f"read=%2B{'a' * 28}{n:04}" for n in range(MAX_LENGTHS["read"] + 5))
    for part in (many[:14_000].rpartition("&")[0], many[14_000:].partition("&")[2]):
        assert client.post("/reader", content=part).status_code == 303
    (entry,) = paper.list_entries(KIND)
    assert len(entry.value["read"]) <= MAX_LENGTHS["read"]
    assert entry.value["read"][-1].endswith(f"{MAX_LENGTHS['read'] + 4:04}")
    today = date.fromisoformat(entry.value["used"])
    assert delete_expired(paper, today) == 0
    assert delete_expired(paper, today + readers.EXPIRY + timedelta(days=1)) == 1


def test_an_event_in_which_something_is_new_since_it_was_read_is_unread_again(index: Index) -> None:
    now = [NOW]
    add_stories(index, [replace(BAKERY, people=(ODALYS,)), PLAIN])
    client = make_client(make_app_from_context(AppContext(Config.load(), index, make_web_gazetteer(), lambda: now[0])))
    press(client, "/", "Mark these as read")
    assert not get_page(client, "/").cssselect(".update")
    later = NOW.now + timedelta(hours=1)
    now[0] = replace(NOW, now=later + timedelta(hours=1))
    corrected = replace(BAKERY, fetched=later, notices=(Notice("correction", "An earlier text named another baker."),))
    add_stories(index, [corrected])
    page = get_page(client, "/")
    (event,) = page.cssselect("article:not(.read)")
    assert get_text(event.cssselect(".update")[0]).startswith("Since you read it: quaystreet corrected its story")
    assert list_headlines(get_page(client, "/?show=unread")) == [BAKERY.title]
    client.get(f"/stories/{BAKERY.id}")
    assert not get_page(client, "/").cssselect(".update")


def test_a_search_that_is_followed_is_on_the_first_page_with_what_it_found_lately(client: TestClient) -> None:
    press(client, "/search?q=bakery+or+boat&language=en", "Follow on the front page")
    (search,) = get_page(client, "/").cssselect('section[aria-labelledby="searches"] li')
    assert get_text(search) == "bakery or boat, English 1 story in the last day"
    assert "q=bakery+or+boat" in search.cssselect("a")[0].get("href")
    press(client, "/search?q=bakery+or+boat&language=en", "Stop following")
    assert not get_page(client, "/").cssselect('section[aria-labelledby="searches"]')


def test_an_event_is_followed_by_its_headline_and_found_by_a_feed_of_its_name(client: TestClient) -> None:
    press(client, f"/clusters/{BAKERY.id}", "Follow on the front page")
    (event,) = get_page(client, "/").cssselect('section[aria-labelledby="searches"] li')
    assert get_text(event) == f"{BAKERY.title} 1 story in the last day"
    assert event.cssselect("a")[0].get("href") == f"/clusters/{BAKERY.id}"
    (feed,) = get_page(client, f"/clusters/{BAKERY.id}").xpath("//a[text()='Subscribe to the feed']/@href")
    assert f"<title>{BAKERY.title} · celebrity news</title>" in client.get(feed).text


def test_the_first_page_says_what_began_since_an_event_was_read(index: Index) -> None:
    now = [NOW]
    add_stories(index, [BAKERY])
    client = make_client(make_app_from_context(AppContext(Config.load(), index, make_web_gazetteer(), lambda: now[0])))
    assert "1 event in the last 24 hours" in get_text(get_page(client, "/").cssselect(".dateline")[0])
    press(client, "/", "Mark these as read")
    assert "Nothing new since 20:00" in get_text(get_page(client, "/").cssselect(".dateline")[0])
    now[0] = replace(NOW, now=NOW.now + timedelta(hours=2))
    add_stories(index, [replace(RACE, published=NOW.now + timedelta(hours=1))])
    assert "Since 20:00: 1 new" in get_text(get_page(client, "/").cssselect(".dateline")[0])
