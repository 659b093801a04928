"""A celebrity's page, the page of people, preview tags, and the filter by happening."""

from dataclasses import replace
from datetime import timedelta

from lxml import html

from aggregator.index import Index
from tests.support.newsroom import NOON, ODALYS, make_full_story
from tests.support.stories import make_story, unique_body
from tests.support.web import (
    HOSTILE,
    add_stories,
    get_json,
    get_page,
    get_text,
    list_headlines,
    list_titles,
    make_app,
    make_client,
)

LAWSUIT_TITLE = "Odalys Merrowick is sued by her gardener over wages"


def get_preview_tags(page: html.HtmlElement) -> dict[str, str]:
    return {tag.get("property"): tag.get("content") for tag in page.cssselect("meta[property]")}


def load_lawsuit_and_minor_news(index: Index, thread: str | None = None) -> None:
    """Store a lawsuit from three outlets, three weeks ago, and a minor story on each of the last ten days."""
    things = ("hat", "scarf", "boat", "loaf", "kite", "lamp", "sofa", "drum", "vase", "rope")
    rows = [(f"suit-{n}", "suit-0", LAWSUIT_TITLE, f"outlet-{n}", 20) for n in range(3)]
    rows += [(thing, thing, f"Odalys Merrowick and the {thing}", "tattle", n) for n, thing in enumerate(things)]
    stories = [
        make_story(key, title, site=site, cluster=event, published=NOON - timedelta(days=age), people=(ODALYS,))
        for key, event, title, site, age in rows
    ]
    index.load([replace(story, thread=thread) if story.title == LAWSUIT_TITLE else story for story in stories])
    index.refresh()


def test_a_celebrity_page_is_one_list_with_the_newest_event_first(index: Index) -> None:
    load_lawsuit_and_minor_news(index, thread="suit-0")
    page = get_page(make_client(make_app(index)), "/celebrities/odalys-merrowick")
    assert not page.cssselect(".rubric")
    headlines = list_headlines(page)
    assert (len(headlines), headlines[0], headlines[-1]) == (11, "Odalys Merrowick and the hat", LAWSUIT_TITLE)


def test_the_latest_stories_are_paginated(index: Index) -> None:
    times = [NOON - timedelta(days=40 * n) for n in range(30)]
    title = "Odalys Merrowick sings song"
    index.load(
        [
            make_story(f"s{n}", f"{title} {n}", cluster=f"s{n}", published=at, people=(ODALYS,))
            for n, at in enumerate(times)
        ]
    )
    index.refresh()
    client = make_client(make_app(index))
    first = get_page(client, "/celebrities/odalys-merrowick")
    second = get_page(client, first.cssselect("a[rel=next]")[0].get("href"))
    assert len({*list_headlines(first), *list_headlines(second)}) == 30
    assert not second.cssselect("#main-events, a[rel=next]")


def test_the_page_of_people_has_the_most_covered_with_their_main_story(index: Index) -> None:
    older = make_full_story("old", title="Odalys sings", body=unique_body("old"), published=NOON - timedelta(days=9))
    add_stories(index, [make_full_story(), older])
    client = make_client(make_app(index))
    assert get_page(client, "/").xpath("//nav//a[.='People']/@href") == ["/celebrities"]
    page = get_page(client, "/celebrities?name=+")
    assert [get_text(row).partition(": details")[0] for row in page.cssselect(".roster li")] == [
        "Odalys Merrowick 1 story Odalys Merrowick opens a bakery quaystreet, 8 hours ago"
    ]
    assert [get_text(row) for row in page.cssselect(".names li")] == ["Tavian Brightwater 1 story"]


def test_the_page_of_people_has_a_notice_when_there_are_no_recent_stories(index: Index) -> None:
    assert "No story of the last seven days" in get_text(get_page(make_client(make_app(index)), "/celebrities"))


def test_preview_tags_credit_the_outlet_and_have_an_absolute_picture(index: Index) -> None:
    add_stories(index, [replace(make_full_story(title=HOSTILE), image="https://www.quaystreet.example/bakery.jpg")])
    public = make_client(make_app(index, web_address="https://news.example"))
    tags = get_preview_tags(get_page(public, f"/clusters/{make_full_story().id}"))
    assert tags["og:title"] == HOSTILE
    assert tags["og:description"] == "Headline by quaystreet."
    assert tags["og:image"] == f"https://news.example/pictures/{make_full_story().id}"
    tags = get_preview_tags(get_page(make_client(make_app(index)), f"/stories/{make_full_story().id}"))
    assert tags["og:description"] == "A story by quaystreet."
    assert "og:image" not in tags


def test_a_happening_is_a_facet_and_a_filter(index: Index) -> None:
    load_lawsuit_and_minor_news(index)
    client = make_client(make_app(index))
    (link,) = get_page(client, "/search").xpath("//ul[@aria-label='Topics']//a[starts-with(., 'Lawsuits')]")
    narrowed = get_page(client, link.get("href"))
    assert list_headlines(narrowed) == [LAWSUIT_TITLE]
    assert "topic Lawsuits" in get_text(narrowed.cssselect(".chips")[0])
    result = get_json(client, "/search", happening="lawsuit", facets=True)
    assert list_titles(result) == [LAWSUIT_TITLE]
    assert {"value": "law", "name": "Legal matters", "stories": 3} in result["facets"]["happening"]
    assert "Unknown happening 'gossip'" in get_text(get_page(client, "/search?happening=gossip", 400))
