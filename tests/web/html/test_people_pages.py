"""A celebrity's page, the page of people, preview tags, and the filter by happening."""

from dataclasses import replace
from datetime import timedelta

from lxml import html

from aggregator.index import Index
from tests.index.stories import story as bare_story
from tests.newsroom import NOON, ODALYS, story, told_otherwise
from tests.web.conftest import HOSTILE, application, client_of, fill, got, headlines, seen, text, titles

SUIT = "Odalys Merrowick is sued by her gardener over wages"


def preview(page: html.HtmlElement) -> dict[str, str]:
    return {tag.get("property"): tag.get("content") for tag in page.cssselect("meta[property]")}


def load_lawsuit_and_trifles(index: Index, thread: str | None = None) -> None:
    """Three outlets report a lawsuit three weeks ago, and one outlet has a trifle on each of the last ten days."""
    trifles = ("hat", "scarf", "boat", "loaf", "kite", "lamp", "sofa", "drum", "vase", "rope")
    rows = [(f"suit-{n}", "suit-0", SUIT, f"outlet-{n}", 20) for n in range(3)]
    rows += [(thing, thing, f"Odalys Merrowick and the {thing}", "tattle", n) for n, thing in enumerate(trifles)]
    stories = [
        bare_story(key, title, site=site, cluster=event, published=NOON - timedelta(days=age), people=(ODALYS,))
        for key, event, title, site, age in rows
    ]
    index.load([replace(one, thread=thread) if one.title == SUIT else one for one in stories])
    index.refresh()


def test_a_celebrity_page_begins_with_the_main_events_of_the_month(index: Index) -> None:
    load_lawsuit_and_trifles(index)
    page = seen(client_of(application(index)), "/celebrities/odalys-merrowick")
    events = page.cssselect("ol.dated > li")
    assert len(events) == 5
    assert text(events[0]) == "8 hours ago Odalys Merrowick and the hat tattle"
    assert text(events[-1]) == f"31 October {SUIT} outlet-0 and 2 more outlets"
    assert events[-1].cssselect("a")[0].get("href") == "/clusters/suit-0"


def test_a_running_thread_comes_first_with_its_outlet(index: Index) -> None:
    load_lawsuit_and_trifles(index, thread="suit-0")
    first = seen(client_of(application(index)), "/celebrities/odalys-merrowick").cssselect(".dated > li")[0]
    assert text(first) == f"31 October {SUIT} outlet-0 · 3 stories about Odalys Merrowick, the latest 31 October"
    assert first.cssselect("a")[0].get("href") == "/threads/suit-0"
    assert text(first.getroottree().getroot().cssselect("ol.dated")[0]).count(SUIT) == 0


def test_the_latest_stories_go_on_to_the_last_page(index: Index) -> None:
    times = [NOON - timedelta(days=40 * n) for n in range(30)]
    title = "Odalys Merrowick sings song"
    index.load(
        [
            bare_story(f"s{n}", f"{title} {n}", cluster=f"s{n}", published=at, people=(ODALYS,))
            for n, at in enumerate(times)
        ]
    )
    index.refresh()
    client = client_of(application(index))
    first = seen(client, "/celebrities/odalys-merrowick")
    second = seen(client, first.cssselect("a[rel=next]")[0].get("href"))
    assert len({text(heading) for page in (first, second) for heading in page.cssselect("main h3")}) == 30
    assert not second.cssselect("ol.dated, a[rel=next]")


def test_the_page_of_people_has_the_most_covered_with_their_main_story(index: Index) -> None:
    older = story("old", title="Odalys sings", body=told_otherwise("old"), published=NOON - timedelta(days=9))
    fill(index, [story(), older])
    client = client_of(application(index))
    assert seen(client, "/").xpath("//nav//a[.='People']/@href") == ["/celebrities"]
    page = seen(client, "/celebrities?name=+")
    assert [text(row) for row in page.cssselect(".roster li")] == [
        "Odalys Merrowick 1 story Odalys Merrowick opens a bakery quaystreet, 8 hours ago"
    ]
    assert [text(row) for row in page.cssselect(".names li")] == ["Tavian Brightwater 1 story"]


def test_the_page_of_people_says_when_nobody_is_in_the_news(index: Index) -> None:
    assert "No story of the last seven days" in text(seen(client_of(application(index)), "/celebrities"))


def test_preview_tags_credit_the_outlet_and_have_an_absolute_picture(index: Index) -> None:
    fill(index, [replace(story(title=HOSTILE), image="https://www.quaystreet.example/bakery.jpg")])
    public = client_of(application(index, web_address="https://news.example"))
    tags = preview(seen(public, f"/clusters/{story().id}"))
    assert tags["og:title"] == HOSTILE
    assert tags["og:description"] == "Headline by quaystreet."
    assert tags["og:image"] == f"https://news.example/pictures/{story().id}"
    tags = preview(seen(client_of(application(index)), f"/stories/{story().id}"))
    assert tags["og:description"] == "A story by quaystreet."
    assert "og:image" not in tags


def test_a_happening_is_a_facet_and_a_filter(index: Index) -> None:
    load_lawsuit_and_trifles(index)
    client = client_of(application(index))
    (link,) = seen(client, "/search").xpath("//ul[@aria-labelledby='by-happening']//a[span='Lawsuits']")
    narrowed = seen(client, link.get("href"))
    assert headlines(narrowed) == [SUIT]
    assert "topic Lawsuits" in text(narrowed.cssselect(".chips")[0])
    answer = got(client, "/search", happening="lawsuit", facets=True)
    assert titles(answer) == [SUIT]
    assert {"value": "law", "name": "Legal matters", "stories": 3} in answer["facets"]["happening"]
    assert "Unknown happening 'gossip'" in text(seen(client, "/search?happening=gossip", 400))
