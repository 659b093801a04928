from collections.abc import Iterable
from datetime import timedelta

import pytest

from aggregator.digest import DigestEvent
from aggregator.digest.building import events
from aggregator.index import Index
from aggregator.model import Absence, Attribution
from tests.support.digests import compose_digest
from tests.support.durations import DAY, HOUR
from tests.support.newsroom import NOON, ODALYS, make_full_story
from tests.support.stories import make_named_person
from tests.support.watches import make_outlet_story, store_as_event


def compose_events(index: Index) -> tuple[DigestEvent, ...]:
    return compose_digest(index).events


def list_outlets(links: Iterable[object]) -> list[str]:
    return [getattr(link, "outlet", "") for link in links]


def test_the_earliest_story_leads_an_event_and_the_others_are_linked(index: Index) -> None:
    store_as_event(
        index,
        *(make_outlet_story(site, NOON + hours * HOUR) for hours, site in enumerate(("quay", "port", "pier", "dock"))),
    )
    (event,) = compose_events(index)
    assert event.lead.title == "quay tells"
    assert event.lead.outlet == "quay"
    assert event.broke.startswith("Earliest we saw: quay")
    assert list_outlets(event.others) == ["port", "pier", "dock"]
    assert event.first is None
    assert event.more == 0
    assert event.people == ("Odalys Merrowick",)


def test_outlets_beyond_the_link_limit_are_counted_once_each(index: Index) -> None:
    stories = [make_outlet_story(f"site{n}", NOON + n * timedelta(minutes=20)) for n in range(9)]
    store_as_event(index, *stories, make_outlet_story("site8", NOON + 5 * HOUR, slug="again"))
    (event,) = compose_events(index)
    assert len(event.others) == 3
    assert event.more == 5


def test_the_event_with_the_most_outlets_comes_first_even_if_it_is_older(index: Index) -> None:
    store_as_event(index, make_outlet_story("quay", NOON - 9 * HOUR), make_outlet_story("port", NOON - 8 * HOUR))
    index.put([make_outlet_story("pier", NOON + 11 * HOUR)])
    index.refresh()
    assert [event.lead.outlet for event in compose_events(index)] == ["quay", "pier"]
    assert [event.heat for event in compose_events(index)] == [pytest.approx(1.944, abs=0.001), 1.0]


@pytest.mark.usefixtures("long_digests")
def test_events_beyond_the_limit_are_listed_briefly_or_counted(index: Index, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(events, "MAX_EVENTS", 2)
    store_as_event(
        index,
        *(
            make_outlet_story(site, NOON - n * HOUR, slug="old", people=())
            for n, site in ((9, "quay"), (8, "port"), (7, "pier"))
        ),
    )
    edition = compose_digest(index, *(make_outlet_story(f"site{n}", NOON + n * HOUR) for n in range(8)), max_events=5)
    assert [event.lead.outlet for event in edition.events] == ["quay", "site7"]
    assert [(brief.outlet, brief.more) for brief in edition.also] == [("site6", 0), ("site5", 0), ("site4", 0)]
    assert edition.left_out == 4


def test_a_story_in_the_readers_language_is_preferred_as_the_lead(index: Index) -> None:
    store_as_event(index, make_outlet_story("muelle", language="es"), make_outlet_story("quay", NOON + HOUR))
    edition = compose_digest(
        index,
        make_outlet_story("port"),
        make_outlet_story("puerto", language="es", people=()),
        make_outlet_story("pier"),
    )
    assert [event.lead.outlet for event in edition.events] == ["quay", "pier", "port", "puerto"]
    assert edition.events[0].earliest == "muelle"
    assert edition.events[0].further == 1


def test_an_outlet_is_shown_by_its_publisher_name(index: Index) -> None:
    fields = {"publisher": "The Quay Post"}
    store_as_event(index, make_outlet_story("quaypost", **fields), make_outlet_story("port", NOON + HOUR))
    (event,) = compose_digest(index).events
    assert event.lead.outlet == "The Quay Post"
    assert event.earliest == "The Quay Post"
    assert event.credit == "The Quay Post"


def test_a_first_report_from_an_earlier_day_is_named_and_linked(index: Index) -> None:
    store_as_event(index, make_outlet_story("quay", NOON - DAY, title="It began"), make_outlet_story("port", NOON))
    (event,) = compose_events(index)
    assert event.lead.outlet == "port"
    assert event.broke.startswith("Earliest we saw: quay")
    assert event.first is not None
    assert event.first.title == "It began"
    assert event.first.outlet == "quay"
    assert event.others == ()
    assert event.more == 0


def test_a_removed_first_report_is_not_linked(index: Index) -> None:
    removed = make_outlet_story("quay", NOON - DAY, absences=(Absence(NOON, "http 410"),))
    store_as_event(index, removed, make_outlet_story("port", NOON))
    (event,) = compose_events(index)
    assert event.lead.outlet == "port"
    assert event.first is None


def test_a_credited_outlet_can_be_first_without_being_crawled(index: Index) -> None:
    credit = Attribution("Harbour Post", "insider", 0, 5, "sourc", cue="told", outlet_id="harbour-post")
    store_as_event(
        index,
        *(make_outlet_story(site, NOON + n * HOUR, attributions=(credit,)) for n, site in enumerate(("quay", "port"))),
    )
    (event,) = compose_events(index)
    assert event.broke == "Harbour Post had it first; quay and port credit it"
    assert event.lead.outlet == "quay"


def test_simultaneous_reports_leave_the_first_outlet_undecided(index: Index) -> None:
    store_as_event(index, make_outlet_story("quay"), make_outlet_story("port"))
    (event,) = compose_events(index)
    assert event.broke == ""


def test_an_event_with_a_single_outlet_has_no_first_report(index: Index) -> None:
    index.put([make_full_story()])
    index.refresh()
    (event,) = compose_events(index)
    assert event.broke == ""
    assert event.others == ()
    assert event.more == 0


def test_the_original_leads_and_its_duplicate_is_linked(index: Index) -> None:
    copy = make_full_story("copy", site="harbourpost", published=NOON + HOUR, fetched=NOON + HOUR)
    index.put([copy, make_full_story()])
    index.refresh()
    (event,) = compose_events(index)
    assert event.lead.outlet == "quaystreet"
    assert list_outlets(event.others) == ["harbourpost"]


def test_duplicates_of_an_earlier_story_do_not_repeat_its_event(index: Index) -> None:
    index.put([make_full_story(published=NOON - DAY, fetched=NOON - DAY), make_full_story("copy", site="harbourpost")])
    index.refresh()
    assert compose_events(index) == ()


def test_a_story_about_several_people_is_a_single_event(index: Index) -> None:
    index.put([make_outlet_story("quay", people=(ODALYS, make_named_person("Wrenna Foxglove")))])
    index.refresh()
    edition = compose_digest(index)
    assert len(edition.events) == 1
    assert len(edition.sections) == 2


def test_only_the_earliest_stories_of_a_large_event_are_loaded(index: Index, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(events, "MAX_DAY_STORIES", 2)
    monkeypatch.setattr(events, "MAX_EARLIER_STORIES", 1)
    before = [make_outlet_story(f"old{n}", NOON - DAY + n * HOUR) for n in range(3)]
    store_as_event(index, *before, *(make_outlet_story(f"new{n}", NOON + n * HOUR) for n in range(4)))
    (event,) = compose_events(index)
    assert event.broke.startswith("Earliest we saw: old0")
    assert event.lead.outlet == "new0"
    assert list_outlets(event.others) == ["new1"]
    assert event.more == 2


def test_the_order_of_insertion_does_not_change_the_events(index: Index) -> None:
    stories = [make_outlet_story(site) for site in ("quay", "port", "pier")]
    assert compose_digest(index, *stories).events == compose_digest(index, *reversed(stories)).events


def test_a_headline_story_is_marked_when_it_leads(index: Index) -> None:
    store_as_event(index, make_outlet_story("quay", kind="headline"))
    (event,) = compose_events(index)
    assert event.credit.endswith("(headline only)")


def test_two_sites_of_the_same_outlet_count_once(index: Index) -> None:
    stories = [
        make_outlet_story(site, NOON + n * HOUR, publisher="The Quay", canonical_url=f"https://quay.example/{site}")
        for n, site in enumerate(("quay", "quay-style"))
    ]
    store_as_event(index, *stories)
    (event,) = compose_events(index)
    assert event.lead.outlet == "The Quay"
    assert event.others == ()
    assert event.more == 0
    assert event.by == ""
