"""Catching up on a period, and finding what an outlet has and lacks."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest
from starlette.testclient import TestClient

from aggregator.index import Index
from aggregator.index.query.nodes import Between
from aggregator.model import Story
from aggregator.search.ranking import events as ranking
from aggregator.search.ranking.candidates import DAY_BUDGET, read_stories
from aggregator.web.views import front
from tests.support.newsroom import NOON, ODALYS
from tests.support.paging import follow_pages
from tests.support.stories import make_story
from tests.support.web import (
    HOSTILE,
    NOW,
    get_json,
    get_page,
    get_text,
    list_headlines,
    list_titles,
    make_app,
    make_client,
    make_web_gazetteer,
)

BAKERY = "Odalys Merrowick opens a bakery in the harbour"
BOAT = "Odalys Merrowick buys a boat for the summer"
GARDEN = "Odalys Merrowick buys a garden for her roses"
PRIZE = "Odalys Merrowick wins a prize for her songs"


def make_report(site: str, event: str, title: str, hours_before_noon: float, **fields: Any) -> Story:
    """Today is Friday, 20 November. An event has the id of its story by the site "quay", if there is one."""
    id = event if site == "quay" else f"{event}-{site}"
    published = NOON - timedelta(hours=hours_before_noon)
    defaults = {
        "url": f"https://{site}.example/{id}",
        "people": (ODALYS,),
        "language": "en",
        "first_seen": published,
        "fetched": published,
    }
    return make_story(id, title, site=site, cluster=event, published=published, **(defaults | fields))


def load(index: Index, *stories: Story) -> TestClient:
    index.load(stories)
    index.refresh()
    return make_client(make_app(index))


@pytest.fixture
def week(index: Index) -> TestClient:
    """Four outlets had the bakery on Wednesday. The boat is from Thursday, and the prize from last week."""
    return load(
        index,
        *(make_report(site, "bakery", BAKERY, 48) for site in ("quay", "port", "pier", "dock")),
        make_report("quay", "boat", BOAT, 24),
        make_report("port", "garden", GARDEN, 1, body="She told Quay about her roses."),
        make_report("quay", "prize", PRIZE, 240),
    )


def read_headlines(client: TestClient, path: str) -> list[str]:
    return list_headlines(get_page(client, path))


def find_link(client: TestClient, path: str, text: str) -> str | None:
    links = get_page(client, path).cssselect("main a")
    return next((link.get("href") for link in links if text in get_text(link)), None)


def test_the_front_page_ranks_a_period_like_the_list_of_clusters(week: TestClient, index: Index) -> None:
    since_monday = Between(NOW.since("monday"), None)
    ids = ranking.find_top_event_ids(index, since_monday, NOW.now, make_web_gazetteer(), 10)
    assert ids == ["bakery", "garden", "boat"]
    assert read_headlines(week, find_link(week, "/", "This week") or "") == [BAKERY, GARDEN, BOAT]
    assert read_headlines(week, "/") == [GARDEN]


@pytest.mark.parametrize(
    ("query", "heading", "headlines"),
    [
        ("since=2026-11-18&until=2026-11-19", "Wednesday, 18 November to Thursday, 19 November", [BAKERY, BOAT]),
        ("since=2026-11-19&until=2026-11-19", "Thursday, 19 November", [BOAT]),
        ("since=&until=2026-11-19", "Thursday, 19 November", [BOAT]),
        ("since=2026-11-19T13:00Z&until=", "Since Thursday, 19 November, 13:00 UTC", [GARDEN]),
        ("since=monday&site=pier", "Since Monday, 16 November", [BAKERY]),
        ("since=monday&site=nowhere", "Since Monday, 16 November", []),
        ("since=2025-01-01&until=2025-01-02", "Wednesday, 1 January 2025 to Thursday, 2 January 2025", []),
    ],
)
def test_any_days_can_be_chosen(week: TestClient, query: str, heading: str, headlines: list[str]) -> None:
    page = get_page(week, f"/?{query}")
    assert (get_text(page.cssselect("h1")[0]), list_headlines(page)) == (heading, headlines)


@pytest.mark.parametrize("path", ["/", "/celebrities"])
@pytest.mark.parametrize("query", ["since=cabbage", "since=today&until=monday", "until=cabbage"])
def test_an_impossible_period_is_refused(week: TestClient, path: str, query: str) -> None:
    assert week.get(f"{path}?{query}").status_code == 400


def test_a_reader_who_has_marked_something_can_catch_up_since_the_last_visit(week: TestClient) -> None:
    week.post("/reader", data={"starred": "+prize"})
    assert find_link(week, "/", "last visit") is None
    assert "visit" in week.cookies
    last_visit = NOON - timedelta(hours=30)
    week.headers["cookie"] = f"reader={week.cookies['reader']}; visit=0-{int(last_visit.timestamp())}"
    assert read_headlines(week, find_link(week, "/", "last visit") or "") == [GARDEN, BOAT]


@pytest.mark.parametrize(("query", "count"), [("", "6 stories"), ("since=thursday", "2 stories")])
def test_the_list_of_people_takes_a_period(week: TestClient, query: str, count: str) -> None:
    get_page(week, "/celebrities?since=2026-01-01")  # must not be answered from this one's cache
    assert count in get_text(get_page(week, f"/celebrities?{query}").cssselect(".roster li")[0])


@pytest.mark.parametrize(
    "query", ["q=since+monday", "q=Top+stories+this+week", "q=last+7+days", "since=monday&sort=relevance"]
)
def test_the_best_of_a_period_begins_with_its_biggest_event(week: TestClient, query: str) -> None:
    assert read_headlines(week, f"/search?{query}") == [BAKERY, GARDEN, BOAT]


def test_newest_and_the_api_keep_their_order(week: TestClient) -> None:
    assert read_headlines(week, "/search?q=since+monday&sort=newest") == [GARDEN, BOAT, BAKERY]
    assert list_titles(get_json(week, "/search", q="since monday", sort="relevance")) == [GARDEN, BOAT, BAKERY]


def test_the_pages_of_a_period_have_every_event_once(index: Index) -> None:
    titles = [f"Singer number {n} buys a house by the sea" for n in range(170)]  # more than the ranking reads
    client = load(index, *(make_report("quay", f"house{n}", title, n / 2) for n, title in enumerate(titles)))
    pages = follow_pages(
        lambda path: get_page(client, path or "/search?q=since+monday"),
        lambda page: page.xpath("string(//a[@rel='next']/@href)"),
    )
    shown = [headline for page in pages for headline in list_headlines(page)]
    assert sorted(shown) == sorted(titles)


def make_month() -> Iterator[Story]:
    """Yield a few more events of two outlets than a ranking holds, and one older event of one outlet."""
    for n in range(front.MAX_BUCKETS + 20):
        for site in ("quay", "port"):
            yield make_report(site, f"house{n}", f"Singer number {n} buys a house by the sea", n * 0.7)
    yield make_report("pier", "prize", PRIZE, 720)


def test_a_month_reads_no_more_than_a_day_and_its_filters_stay_exact(
    index: Index, monkeypatch: pytest.MonkeyPatch
) -> None:
    client = load(index, *make_month())
    read: list[Story] = []

    def read_and_record(*arguments: Any) -> list[Story]:
        stories = list(read_stories(*arguments))
        read.extend(stories)
        return stories

    monkeypatch.setattr(ranking, "read_stories", read_and_record)
    dateline = get_text(get_page(client, "/?since=31+days+ago").cssselect(".dateline p")[0])
    assert 0 < len(read) <= DAY_BUDGET.max_stories
    assert dateline.endswith("smaller ones are left out")
    assert read_headlines(client, "/?since=31+days+ago&site=pier") == [PRIZE]
    page = get_page(client, "/?since=31+days+ago&missed_by=port")
    assert list_headlines(page) == []
    assert "Only the biggest events were checked" in get_text(page.cssselect(".empty-state")[0])


def test_the_filter_shows_what_an_outlet_has_not_covered(week: TestClient) -> None:
    options = get_page(week, "/").cssselect("select[name=missed_by] option")
    assert [option.get("value") for option in options] == ["", "dock", "pier", "port", "quay"]
    assert read_headlines(week, "/?since=monday&missed_by=pier") == [GARDEN, BOAT]
    assert read_headlines(week, "/?since=monday&missed_by=pier&site=quay") == [BOAT]


def test_of_hundreds_of_outlets_the_filter_offers_the_most_active_and_the_chosen_one(index: Index) -> None:
    client = load(index, *(make_report(f"site{n:03}", f"house{n}", f"Singer {n} buys a house", 1) for n in range(300)))
    options = get_page(client, "/?missed_by=site299").cssselect("select[name=missed_by] option")
    assert len(options) < 30
    assert [option.get("value") for option in options if "selected" in option.attrib] == ["site299"]


def test_an_earlier_story_or_a_duplicate_covers_an_event(index: Index) -> None:
    copy = replace(make_report("pier", "bakery", BAKERY, 0), duplicate_of="bakery")
    stories = (make_report("quay", "bakery", BAKERY, 1), make_report("port", "bakery", BAKERY, 50), copy)
    client = load(index, *stories, make_report("quay", "boat", BOAT, 2))
    assert read_headlines(client, "/?missed_by=port") == [BOAT]
    assert read_headlines(client, "/?missed_by=pier") == [BOAT]


@pytest.mark.parametrize("name", [HOSTILE[:200], " "])
def test_an_unknown_outlet_has_not_missed_everything(week: TestClient, name: str) -> None:
    response = week.get("/", params={"missed_by": name})
    assert response.status_code == 400
    assert HOSTILE[:200] not in response.text


@pytest.mark.parametrize("words", ["quay since thursday", "since thursday Quay"])
def test_a_search_with_an_outlets_name_links_to_its_stories(week: TestClient, words: str) -> None:
    link = find_link(week, f"/search?q={words}", "from quay")
    assert read_headlines(week, link or "") == [BOAT]


@pytest.mark.parametrize("words", ['"quay" since thursday', "roses OR quay", "roses -quay"])
def test_a_name_in_quotes_or_with_an_operator_is_only_a_word(week: TestClient, words: str) -> None:
    assert find_link(week, f"/search?q={words}", "from quay") is None


def test_no_link_leads_to_an_outlet_without_stories_in_the_period(week: TestClient) -> None:
    assert read_headlines(week, "/search?q=quay+today") == [GARDEN]
    assert find_link(week, "/search?q=quay+today", "from quay") is None


def test_the_starred_events_are_not_said_to_be_missed(week: TestClient) -> None:
    week.post("/reader", data={"starred": "+boat"})
    assert "no story by" in week.get("/?since=monday&missed_by=quay").text
    starred = get_page(week, "/?since=monday&missed_by=quay&show=starred")
    assert list_headlines(starred) == [BOAT]
    assert "no story by" not in get_text(starred)


def test_a_day_of_another_year_has_its_year(week: TestClient) -> None:
    page = get_page(week, "/?since=2025-03-03&until=2025-03-03")
    assert get_text(page.cssselect("h1")[0]) == "Monday, 3 March 2025"


@pytest.mark.parametrize(
    ("path", "is_listed"),
    [
        ("/", False),
        ("/?since=monday", True),
        ("/?day=2026-11-18", True),
        ("/?day=2026-11-17", False),
        ("/?day=2026-11-28", False),
        ("/?since=2026-01-01", False),
        ("/celebrities", True),
        ("/celebrities?since=24+hours+ago", False),
    ],
)
def test_who_is_in_the_news_more_than_usual_follows_the_period(index: Index, path: str, is_listed: bool) -> None:
    usual = [make_report("quay", f"calm{n}", "The harbour is calm", 24 * n + 1, people=()) for n in range(30)]
    client = load(index, *usual, *(make_report(f"site{n}", "bakery", BAKERY, 48) for n in range(6)))
    assert bool(get_page(client, path).cssselect("#trending")) == is_listed


@pytest.mark.parametrize("path", ["/", "/celebrities"])
def test_on_a_friday_the_link_since_friday_covers_a_week(week: TestClient, path: str) -> None:
    (link,) = get_page(week, path).xpath("//a[.='Since Friday']/@href")
    assert "Since Friday, 13 November" in get_text(get_page(week, link))
