"""A card says only what holds for its headline, and has few controls."""

from dataclasses import replace
from datetime import timedelta
from typing import Any
from unittest.mock import patch

import pytest
from starlette.testclient import TestClient

from aggregator.index import Hit, Index
from aggregator.model import Evidence, Story, TaggedPerson
from aggregator.web.views.events.cards import MAX_SUMMARY_CANDIDATES, story_cards
from aggregator.web.views.schemas import EventSize, HighlightedText
from aggregator.web.views.serializers import serialize_hit
from tests.support.newsroom import NOON, ODALYS
from tests.support.stories import make_story
from tests.support.web import get_page, get_text, list_menu, list_sources, make_app, make_client

LISTS = ("/", "/?since=monday", "/search?q=harbour", f"/celebrities/{ODALYS.id}")


def make_report(site: str, title: str, hours: float, **fields: Any) -> Story:
    """hours: after noon. It is now 20:00."""
    at = NOON + timedelta(hours=hours)
    defaults = {"url": f"https://{site}.example/a", "people": (ODALYS,), "cluster": "quay", "thread": "bread"}
    return make_story(site, title, site=site, published=at, first_seen=at, **(defaults | fields))


NEWS = make_report("quay", "Odalys Merrowick opens a bakery in the harbour", 0)
DETAIL = make_report("port", "Who bakes when Odalys Merrowick opens a bakery?", 7)


def load(index: Index, *stories: Story) -> TestClient:
    index.load(stories)
    index.refresh()
    return make_client(make_app(index))


@pytest.mark.parametrize("path", LISTS)
def test_each_time_is_that_of_the_article_beside_it(index: Index, path: str) -> None:
    (card,) = get_page(load(index, NEWS, DETAIL), path).cssselect("article")
    assert card.cssselect("h2 a, h3 a")[0].get("href") == NEWS.url
    assert list_sources(card) == ["quay, 8 hours ago 2 outlets"]
    assert card.xpath(".//details//a[.='Newest: port, 1 hour ago']/@href") == [DETAIL.url]


def test_a_line_has_the_time_of_its_headline_too(index: Index) -> None:
    client = load(index, NEWS, DETAIL)
    client.post("/reader", data={"follows": f"+{ODALYS.id}"})
    (line,) = get_page(client, "/").cssselect(".yours article")
    assert list_sources(line) == ["quay, 8 hours ago 2 outlets Newest: port, 1 hour ago"]


def test_a_hidden_outlet_lends_the_card_neither_its_time_nor_a_later_story(index: Index) -> None:
    client = load(index, NEWS, DETAIL)
    client.post("/reader", data={"hidden": "+port"})
    (card,) = get_page(client, "/").cssselect("article")
    assert list_sources(card) == ["quay, 8 hours ago 2 outlets"]
    assert "port" not in get_text(card)


def test_a_copy_is_no_later_story(index: Index) -> None:
    copy = make_report("port", NEWS.title, 7, duplicate_of=NEWS.id, duplicate_kind="copy")
    (card,) = get_page(load(index, NEWS, copy), "/").cssselect("article")
    assert "Newest" not in get_text(card)


@pytest.mark.parametrize("path", [*LISTS, "/digests/2026-11-20"])
def test_a_card_has_one_link_to_our_own_page(index: Index, path: str) -> None:
    (card,) = get_page(load(index, NEWS, DETAIL), path).cssselect("article")
    assert [(link.text, link.get("href")) for link in card.cssselect(".sources > p a")] == [
        ("2 outlets", "/clusters/quay?story=quay")
    ]


@pytest.mark.parametrize("path", LISTS)
def test_with_one_story_the_time_leads_to_our_own_page(index: Index, path: str) -> None:
    (time,) = get_page(load(index, NEWS), path).cssselect(".sources > p a[href='/stories/quay'] > time")
    assert time.text == "8 hours ago"


def test_a_time_has_no_microseconds(index: Index) -> None:
    page = get_page(load(index, make_report("quay", NEWS.title, 0.123456789)), "/stories/quay")
    assert set(page.xpath("//time/@datetime")) == {"2026-11-20T12:07:24+00:00"}


@pytest.mark.parametrize("path", LISTS)
def test_a_labels_sentence_is_not_quoted_beneath_an_excerpt_that_has_it(index: Index, path: str) -> None:
    sentence = "The singer has bought the old bakery on the quay and will open it in May, an insider told us."
    story = replace(NEWS, body=sentence, evidence=Evidence("unnamed_source", sentence))
    (card,) = get_page(load(index, story), path).cssselect("article")
    assert [get_text(text) for text in card.cssselect(".excerpt, .evidence")] == [sentence]
    assert list_sources(card) == ["Unnamed source quay, 8 hours ago"]


def test_the_page_of_a_story_has_what_its_card_leaves_out(index: Index) -> None:
    page = get_page(load(index, NEWS), "/stories/quay")
    assert page.xpath("//aside//a[starts-with(@href, '/threads/')]/@href") == ["/threads/bread"]
    assert list_menu(page, "Alert me")["Atom"] == "/feeds/search.atom?q=cluster%3Aquay"


def test_only_its_own_page_says_that_a_story_has_no_text_and_it_blames_nobody(index: Index) -> None:
    client = load(index, make_report("quay", NEWS.title, 0, kind="headline"))
    assert not get_page(client, "/").cssselect(".flag")
    text = get_text(get_page(client, "/stories/quay"))
    assert "We could not get this story’s text from its page." in text
    assert "block" not in text


def test_a_reader_is_not_offered_to_clip_and_has_no_clips(index: Index) -> None:
    client = load(index, NEWS)
    assert not get_page(client, "/").cssselect("button[name=clips]")
    client.post("/reader", data={"clips": "+quay"})
    assert not get_page(client, "/?show=clips").cssselect("article")


@pytest.mark.parametrize(("hours", "day"), [((0, -24, -48), "19"), ((0, -72), "17"), ((0,), "20"), ((), "20")])
def test_digest_opens_the_last_day_with_news_that_is_over(index: Index, hours: tuple[int, ...], day: str) -> None:
    client = load(index, *(make_report(f"site{-hour}", NEWS.title, hour) for hour in hours))
    (link,) = get_page(client, "/").xpath("//nav/a[text()='Digest']/@href")
    assert client.get(link).headers["location"] == f"/digests/2026-11-{day}"


def test_small_events_share_a_request_for_their_summaries_and_a_large_one_has_its_own(index: Index) -> None:
    title = "Odalys Merrowick opens a harbour bakery"
    sentence = (
        "Odalys Merrowick opened a bakery in the harbour on Monday and sold {} bread to the crews of two ferries."
    )
    sizes = {"rye": 2, "spelt": 2, "oat": 2, "wheat": 4 * MAX_SUMMARY_CANDIDATES}
    leads = [replace(make_report(event, title, 0, cluster=event), body="") for event in sizes]
    others = [
        replace(make_report(f"{event}{number}", title, number / 100, cluster=event), body=sentence.format(event))
        for event, size in sizes.items()
        for number in range(1, size)
    ]
    context = load(index, *leads, *others).app.state.reloader.current
    context = replace(context, site_names={story.site: story.site for story in (*leads, *others)})
    stories = [replace(serialize_hit(Hit(lead, 1.0)), event=EventSize(sizes[lead.site], 2)) for lead in leads]
    with patch.object(index, "search", wraps=index.search) as search:
        cards = story_cards(context, stories)
    assert [card.summary and card.summary.sentence for card in cards] == [sentence.format(event) for event in sizes]
    assert search.call_count == 6  # the other four find caveats: one in the small events, and three in the large


def test_a_passage_that_matches_only_names_gives_way_however_many_people_a_story_has(index: Index) -> None:
    names = [f"{first}{second}lia Quillfeather" for first in "BDFGKLMNPR" for second in "aeiou"]
    people = tuple(TaggedPerson(f"guest-{number}", name, "mention", 0.1) for number, name in enumerate(names))
    story = make_report("quay", "A ball in the harbour", 0, people=people)
    context = load(index, story).app.state.reloader.current
    summary = serialize_hit(Hit(story, 1.0))
    matches = [replace(summary, excerpts=(HighlightedText(name, ((0, len(name)),)),)) for name in names]
    assert {card.story.excerpts for card in story_cards(context, matches)} == {()}
