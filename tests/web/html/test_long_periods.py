"""Searches and the front page for a long period, on every kind of index."""

import json
from dataclasses import replace

import pytest

from aggregator.claims.stage import label_claim
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.past_year import (
    CANCELLED,
    CHARGE,
    DIVORCE,
    DROPPED,
    HER,
    HIM,
    OTHERS,
    TOUR,
    YEAR,
    make_event,
    make_year,
    store,
)
from tests.support.web import get_json, get_page, get_text, list_headlines, list_titles


@pytest.fixture(scope="module", params=BACKENDS)
def year(request, tmp_path_factory):
    with open_filled_index([], request, tmp_path_factory) as index:
        yield store(index, make_year())


@pytest.fixture(scope="module", params=BACKENDS)
def crowded(request, tmp_path_factory):
    """More large deaths than one ranking reads, one of them in two events, and some smaller news."""
    stories = make_event("2025-02-01", f"{OTHERS[0]} dead at 80 after a long illness", 31)
    stories += make_event("2025-02-03", f"Singer {OTHERS[0]} has died at his home", 31)
    for number, name in enumerate(OTHERS[1:48]):
        stories += make_event(f"2025-{number % 12 + 1:02}-10", f"{name} dies at the age of 80", 30)
    for number, name in enumerate(OTHERS[48:60]):
        stories += make_event(f"2025-{number + 1:02}-20", f"{name} wins the prize of the harbour", 3)
    with open_filled_index([], request, tmp_path_factory) as index:
        yield store(index, stories)


def list_all_pages(client, path):
    page = get_page(client, path)
    headlines = list_headlines(page) + [get_text(link) for link in page.cssselect(".rest h3 a")]
    following = page.cssselect("a[rel=next]")
    return headlines + (list_all_pages(client, following[0].get("href")) if following else [])


@pytest.mark.parametrize(
    "path",
    [
        f"/search?celebrity=odalys-merrowick&{YEAR}",
        f"/search?q={HER} in 2025",
        f"/search?q={HER} published:2025",
        f"/search?q={HER} before 2026",
        f"/search?q={HER} 2025",
        f"/search?q=2025 {HER}",
        "/search?q=top stories of 2025",
        f"/search?q=top stories&{YEAR}",
        "/search?q=divorce in 2025",
        f"/?{YEAR}",
        f"/?celebrity=odalys-merrowick&{YEAR}",
        "/?until=2025",
        "/?day=2025-03-14",
        "/?since=2025-03-12&until=2025-03-15",
    ],
)
def test_the_biggest_news_comes_first_under_its_main_headline(year, path):
    assert list_headlines(get_page(year, path))[0] == DIVORCE


def test_the_list_of_people_has_their_main_news(year):
    assert get_text(get_page(year, f"/celebrities?{YEAR}").cssselect(".roster h3")[0]) == DIVORCE


def test_a_name_alone_begins_with_the_latest_news(year):
    assert list_headlines(get_page(year, f"/search?q={HER}"))[0] == CANCELLED


@pytest.mark.parametrize("path", ["/", "/?found_since=2025-01-01"])
def test_history_stays_out_unless_its_days_are_named(year, path):
    page = get_page(year, path)
    assert list_headlines(page) == []
    assert "no stories yet" not in get_text(page)


@pytest.mark.parametrize("path", ["/search?q=top stories of 2025", f"/?{YEAR}"])
def test_what_overtook_the_news_is_a_second_line_even_after_the_period(year, path):
    cards = get_page(year, path).cssselect("article.card:not(.brief)")
    later = {get_text(card.find(".//h2")): get_text(line) for card in cards for line in card.cssselect(".later q")}
    return_to_set = f"{HIM} returns to the set as filming resumes"  # DROPPED is the latest story of its event
    assert later == {TOUR: CANCELLED, CHARGE: DROPPED, return_to_set: DROPPED}


def test_a_hidden_outlet_gives_way_to_the_main_news_of_another(index):
    client = store(index, make_year())
    client.post("/reader", data={"hidden": "+outlet0"})
    for path in (f"/?{YEAR}", f"/search?q={HER} in 2025"):
        page = get_page(client, path)
        assert list_headlines(page)[0] == DIVORCE
        assert CANCELLED not in get_text(page)


def test_the_copy_of_a_hidden_outlets_story_stands_in_for_it(index):
    original, copy = make_event("2025-03-14", DIVORCE, 2)
    client = store(index, [original, replace(copy, duplicate_of=original.id, duplicate_kind="copy")])
    client.post("/reader", data={"hidden": "+outlet0"})
    assert list_headlines(get_page(client, f"/?{YEAR}")) == [DIVORCE]


def test_programs_get_the_new_order_only_with_top(year):
    usual, top = (get_json(year, "/search", q=f"{HER} in 2025", sort=sort) for sort in ("relevance", "top"))
    assert "tortoise" in list_titles(usual)[0]
    assert list_titles(top)[0] == DIVORCE
    assert top["total"] == usual["total"]
    assert get_json(year, "/clusters", since="2025", until="2025", sort="top")[0]["headline"] == DIVORCE


def test_a_year_stays_a_word_for_programs(year):
    assert get_json(year, "/search", q=f"{HER} 2025")["matches"] == 1


@pytest.mark.parametrize(("words", "found"), [("1974", "album"), ('"2025"', "gala"), ("tweed 2025", "gala")])
def test_other_numbers_stay_words(year, words, found):
    page = get_page(year, f"/search?q={HER} {words}")
    assert found in list_headlines(page)[0]
    assert "Showing the year" not in get_text(page)


def test_the_downloads_and_feeds_of_a_name_and_a_year_have_that_year(year):
    page = get_page(year, f"/search?q={HER} 2025")
    assert f'put it in quotes: {HER} "2025"' in get_text(page)
    rows = year.get(page.cssselect("a[href^='/search.jsonl']")[0].get("href")).text.splitlines()
    assert get_text(page.cssselect(".bar > .count")[0]) == f"{len(rows)} stories" == "46 stories"
    assert json.loads(rows[0])["title"]["text"] == DIVORCE
    assert TOUR in year.get(page.cssselect("a[href^='/feeds/search.json']")[0].get("href")).text


@pytest.mark.slow
@pytest.mark.parametrize("path", ["/search?q=top stories of 2025", f"/?{YEAR}"])
def test_half_of_the_top_ten_are_deaths_at_most_and_the_pages_have_each_event_once(crowded, path):
    headlines = list_all_pages(crowded, path)
    assert sum("prize" in headline for headline in headlines[:10]) == 5
    assert len(headlines) == len(set(headlines)) == 61


@pytest.mark.slow
def test_who_died_begins_with_twenty_different_people(crowded):
    text = " ".join(list_headlines(get_page(crowded, "/search?q=who died in 2025")))
    assert sum(name in text for name in OTHERS) == 20


@pytest.mark.parametrize("path", [f"/?{YEAR}", f"/search?q={HER} in 2025"])
@pytest.mark.parametrize(("title", "is_red"), [(DIVORCE, False), (f"{HER} reportedly files for divorce", True)])
def test_only_a_rumour_is_called_denied_but_the_denial_is_always_quoted(index, path, title, is_red):
    denial = f"{HER} denies that she files for divorce over money"
    stories = [*make_event("2025-03-14", title, 5), *make_event("2025-03-18", denial, event=title)]
    page = get_page(store(index, list(map(label_claim, stories))), path)
    assert denial in get_text(page)
    assert bool(page.cssselect(".evidence.denial")) is is_red


def test_a_search_with_a_bare_year_is_followed_as_it_was_typed(year):
    (button,) = get_page(year, f"/search?q={HER} 2025").cssselect("[name=searches]")
    assert button.get("value") == "+q=Odalys+Merrowick+2025"
