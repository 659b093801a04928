"""Which events get the slots of a digest."""

import random
from dataclasses import replace

import pytest

from aggregator.digest import Format, gather, render
from aggregator.digest.formats import FILE_FORMATS
from aggregator.digest.redaction import redact_edition
from aggregator.digest.selection import PROMOTION
from aggregator.index import Index
from aggregator.index.query.nodes import Exact, Not, all_of
from aggregator.model import Evidence, Story
from aggregator.search.ranking.reader import ReaderProfile
from aggregator.search.ranking.variety import Slot, line_up
from tests.support.digests import DAY, UTC_CLOCK, compose_digest, with_evidence
from tests.support.durations import HOUR
from tests.support.events import make_weighted_event
from tests.support.newsroom import NOON, ODALYS
from tests.support.stories import make_named_person
from tests.support.watches import make_outlet_story, store_as_event

TITLE = "Odalys Merrowick opens a bakery in the harbour"
SENTENCE = "The singer cut the ribbon of her harbour bakery on Friday morning."


def store_as_separate_events(index: Index, *stories: Story) -> None:
    """Store stories with their threads, each as an event of its own."""
    index.load([replace(story, cluster=story.id) for story in stories])
    index.refresh()


def test_a_thread_gets_two_slots_at_most_and_its_other_events_go_beneath_the_first() -> None:
    events = [make_weighted_event(f"t{n}", 9 - n, "trial") for n in range(4)] + [
        make_weighted_event("a", 5),
        make_weighted_event("b", 1),
    ]
    assert line_up(events, 5) == [Slot("t0", ("t2", "t3")), Slot("a"), Slot("t1"), Slot("b")]
    assert line_up(events, 2) == [Slot("t0", ("t1", "t2", "t3")), Slot("a"), Slot("b")]


def test_a_second_event_about_the_same_person_ranks_lower() -> None:
    events = [
        make_weighted_event(id, weight, None, frozenset(id[0])) for id, weight in (("a1", 4), ("a2", 3), ("b1", 2))
    ]
    assert [slot.id for slot in line_up(events, 3)] == ["a1", "b1", "a2"]


def test_many_small_events_of_a_thread_outweigh_one_that_is_a_little_larger() -> None:
    events = [make_weighted_event("a", 1.5), *(make_weighted_event(f"t{n}", 1, "trial") for n in range(5))]
    assert line_up(events, 1)[0].id == "t0"


def test_every_event_is_in_the_line_up_once(rng: random.Random) -> None:
    for _ in range(100):
        events = [
            make_weighted_event(str(n), rng.randrange(4), rng.choice([None, "x", "y"]))
            for n in range(rng.randrange(20))
        ]
        slots = line_up(events, rng.randrange(8))
        assert sorted(id for slot in slots for id in (slot.id, *slot.related)) == sorted(event.id for event in events)
        assert sum(events[int(slot.id)].thread == "x" for slot in slots) <= 2


@pytest.mark.parametrize("form", FILE_FORMATS)
@pytest.mark.usefixtures("long_digests")
def test_a_digest_links_the_other_events_of_a_thread(index: Index, form: Format) -> None:
    store_as_separate_events(
        index,
        *(
            make_outlet_story(f"site{n}", NOON - n * HOUR, title=f"{ODALYS.name}: site{n} tells", thread="trial")
            for n in range(7)
        ),
    )
    edition = compose_digest(index)
    assert [(event.thread, len(event.related)) for event in edition.events] == [("trial", 3), ("trial", 0)]
    assert edition.left_out == 2
    assert "site4 tells" in render(edition, form)
    assert len(compose_digest(index, people=[ODALYS.id]).events) == 7


def test_followed_people_get_a_section_and_change_nothing_else(index: Index) -> None:
    wrenna = make_named_person("Wrenna Foxglove")
    store_as_separate_events(
        index, *(make_outlet_story(f"site{n}", people=(make_named_person(f"Star {n}"),)) for n in range(13))
    )
    store_as_separate_events(
        index,
        *(
            make_outlet_story(
                f"late{n}", NOON - (n + 1) * HOUR, title=f"{wrenna.name}: late{n} tells", people=(wrenna,)
            )
            for n in range(3)
        ),
    )
    edition = compose_digest(index, reader=ReaderProfile(followed={wrenna.id}))
    assert [brief.outlet for brief in edition.watched] == ["late0", "late1"]
    assert replace(edition, watched=()) == compose_digest(index)
    assert all("late1 tells" in render(edition, form) for form in ("html", "markdown", "text"))


def test_a_wedding_comes_before_an_anecdote(index: Index) -> None:
    wedding = make_outlet_story("quay", NOON - HOUR, title="Odalys Merrowick marries a baker in the harbour")
    edition = compose_digest(
        index, wedding, make_outlet_story("port", title="Odalys Merrowick recalls her first day at school")
    )
    assert [event.lead.outlet for event in edition.events] == ["quay", "port"]


def test_promotions_are_included_only_on_request_and_imported_history_never(index: Index) -> None:
    store_as_separate_events(
        index,
        make_outlet_story("quay"),
        make_outlet_story("shop", promotion="sponsored"),
        make_outlet_story("past", is_history=True),
    )
    assert [event.lead.outlet for event in compose_digest(index).events] == ["quay"]
    for query, sites in ((all_of(Exact("about", ODALYS.id), PROMOTION), ["shop"]), (Not(PROMOTION), ["quay"])):
        assert [story.site for story in gather(index, DAY, UTC_CLOCK, query=query).stories] == sites


def test_a_summary_from_another_outlet_is_credited_and_removed_by_a_takedown(index: Index) -> None:
    second = make_outlet_story("port", NOON + HOUR, title="Guess who opens a bakery?", body=SENTENCE)
    store_as_event(index, make_outlet_story("quay", title=TITLE, body="Savage!"), second)
    edition = compose_digest(index)
    assert edition.events[0].lead.title == TITLE
    assert edition.events[0].lead.excerpt == ""
    assert f"{SENTENCE} (port)" in render(edition, "text")
    assert "ribbon" not in render(redact_edition(edition, lambda id, _: id == second.id), "json")


@pytest.mark.parametrize("form", ["html", "markdown", "text", "atom"])
@pytest.mark.parametrize("body", [SENTENCE, ""])
def test_the_label_of_a_headline_is_only_shown_with_a_summary(index: Index, form: Format, body: str) -> None:
    story = make_outlet_story("quay", title=TITLE, body=body, evidence=Evidence("reportedly", TITLE, "title"))
    text = render(compose_digest(index, story), form)
    assert text.split("</head>")[-1].count(TITLE) == 1
    assert ("in this headline" in text) == (SENTENCE in text) == bool(body)


@pytest.mark.parametrize("thread", [None, "trial"])
def test_a_line_without_a_summary_needs_several_outlets_or_a_denial(index: Index, thread: str | None) -> None:
    outlets = {f"top{n}": 5 for n in range(2 if thread else 8)} | {f"lone{n}": 1 for n in range(4)}
    outlets |= {"wide": 4, "denied": 1}
    stories = [
        make_outlet_story(f"{id}-{n}", title=f"{ODALYS.name} is at the {id}", cluster=id, thread=thread)
        for id, count in outlets.items()
        for n in range(count)
    ]
    index.load([*stories[:-1], with_evidence(stories[-1], "denial", "Her agent denied it.")])
    edition = compose_digest(index)
    lines = edition.events[0].related if thread else edition.also
    assert [line.title.split()[-1] for line in lines] == ["wide", "denied"]


@pytest.mark.parametrize("form", FILE_FORMATS)
def test_an_editors_notes_are_shown(index: Index, form: Format) -> None:
    edition = compose_digest(index, make_outlet_story("quay"))
    edition = replace(edition, editor_note="Good morning", events=(replace(edition.events[0], editor_note="See this"),))
    text = render(edition, form)
    assert "Good morning" in text
    assert "See this" in text
