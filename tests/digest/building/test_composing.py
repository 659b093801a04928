from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from aggregator.digest import Edition
from aggregator.digest.building import composing
from aggregator.index import Index, open_index
from aggregator.model import Absence, Notice, Role
from aggregator.utils.days import Clock
from tests.support.digests import DAY, compose_digest
from tests.support.newsroom import NOON, ODALYS, TAVIAN, make_full_story
from tests.support.stories import make_named_person

ROLES: tuple[tuple[Role, float], ...] = (("mention", 0.9), ("about", 0.4), ("about", 0.8))


def titles_by_section(edition: Edition) -> dict[str, list[str]]:
    return {section.name: [entry.title for entry in section.entries] for section in edition.sections}


def test_a_story_is_listed_only_under_the_people_in_its_headline(index: Index) -> None:
    film = make_full_story(
        "film",
        title="Tavian Brightwater films",
        body="A film is made here. It is long.",
        people=[make_named_person(TAVIAN.name)],
    )
    assert titles_by_section(compose_digest(index, make_full_story(), film)) == {
        "Tavian Brightwater": ["Tavian Brightwater films"],
        "Odalys Merrowick": ["Odalys Merrowick opens a bakery"],
    }


def test_a_mentioned_person_gets_a_section_only_on_request(index: Index) -> None:
    assert list(titles_by_section(compose_digest(index, make_full_story()))) == ["Odalys Merrowick"]
    assert list(titles_by_section(compose_digest(index, people=[TAVIAN.id]))) == ["Tavian Brightwater"]


def test_a_duplicate_is_counted_but_not_listed(index: Index) -> None:
    edition = compose_digest(
        index, make_full_story(), make_full_story("copy", site="harbourpost", fetched=NOON + timedelta(hours=1))
    )
    assert edition.stories == 1
    assert edition.duplicates == 1
    assert edition.sections[0].total == 1
    assert edition.sections[0].entries[0].outlet == "quaystreet"


def test_a_day_begins_and_ends_at_midnight_of_its_zone(index: Index) -> None:
    midnight = datetime(2026, 11, 20, 5, tzinfo=UTC)  # in New York
    times = (
        midnight - timedelta(seconds=1),
        midnight,
        midnight + timedelta(hours=24, seconds=-1),
        midnight + timedelta(hours=24),
    )
    stories = [
        make_full_story(f"s{i}", title=f"{ODALYS.name} {i}", body=f"Text number {i} is here.", published=at)
        for i, at in enumerate(times)
    ]
    clock = Clock(ZoneInfo("America/New_York"), NOON)
    assert sorted(titles_by_section(compose_digest(index, *stories, clock=clock))["Odalys Merrowick"]) == [
        f"{ODALYS.name} 1",
        f"{ODALYS.name} 2",
    ]


def test_a_story_without_a_date_belongs_to_the_day_it_was_first_seen(index: Index) -> None:
    today = make_full_story(
        "today", title="Odalys Merrowick today", body="Seen today for the first time.", published=None
    )
    before = make_full_story(
        "before", title="Before", body="Seen the day before.", published=None, fetched=NOON - timedelta(days=1)
    )
    edition = compose_digest(index, today, before)
    assert titles_by_section(edition) == {"Odalys Merrowick": ["Odalys Merrowick today"]}
    assert edition.sections[0].entries[0].published is None


def test_a_section_lists_the_most_relevant_stories_up_to_the_limit(index: Index) -> None:
    stories = [
        make_full_story(
            f"s{i}",
            title=f"Odalys Merrowick {role} {salience}",
            body=f"Text number {i}.",
            people=[make_named_person("Odalys Merrowick", role, salience)],
        )
        for i, (role, salience) in enumerate(ROLES)
    ]
    edition = compose_digest(index, *stories, per_person=2)
    assert titles_by_section(edition) == {
        "Odalys Merrowick": ["Odalys Merrowick about 0.8", "Odalys Merrowick about 0.4"]
    }
    assert edition.sections[0].total == 3


def test_celebrities_beyond_the_last_section_are_named(index: Index, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(composing, "MAX_SECTIONS", 1)
    edition = compose_digest(index, make_full_story(people=[ODALYS, make_named_person("Wrenna Foxglove")]))
    assert list(titles_by_section(edition)) == ["Odalys Merrowick"]
    assert edition.others == (("Wrenna Foxglove", 1),)


def test_an_empty_day_is_an_edition_without_sections(index: Index) -> None:
    assert compose_digest(index) == Edition(DAY, "UTC", datetime(2026, 11, 21, tzinfo=UTC), 0, 0)


def test_the_order_of_insertion_does_not_change_the_digest(index: Index, tmp_path: Path) -> None:
    stories = [make_full_story(f"s{i}", title="Equal", body=f"Text number {i}.") for i in range(4)]
    second_index = open_index(f"embedded:{tmp_path / 'other'}")
    assert compose_digest(index, *stories) == compose_digest(second_index, *reversed(stories))
    second_index.close()


def test_a_blank_title_is_replaced_by_the_url(index: Index) -> None:
    edition = compose_digest(index, make_full_story(title=" \n "))
    assert edition.events[0].lead.title == "https://www.quaystreet.example/celebrity/bakery"


def test_the_days_corrections_and_removals_are_listed_even_for_old_stories(index: Index) -> None:
    before = NOON - timedelta(days=3)
    correction = Notice("correction", "Correction: It was Friday. " + "word " * 100)
    old = make_full_story("old", title="Old", body="The old text.", published=before, fetched=before)
    removed = replace(old, absences=(Absence(NOON, "http 410"),))
    corrected = make_full_story("fix", title="Fix", body="The other text.", published=before, fetched=before)
    corrected_earlier = make_full_story(
        "known", title="Known", body="Corrected long ago.", published=before, fetched=before
    )
    edition = compose_digest(
        index,
        removed,
        corrected,
        replace(corrected_earlier, notices=(correction,)),
        replace(corrected, fetched=NOON, notices=(correction,)),
    )
    changes = sorted((change.title, change.what, change.at, change.note[:16]) for change in edition.changes)
    assert changes == [("Fix", "corrected", NOON, "Correction: It w"), ("Old", "removed", NOON, "")]
    assert all(len(change.note) <= 200 for change in edition.changes)
    assert compose_digest(index, people=["nobody"]).changes == ()
    assert len(compose_digest(index, people=[ODALYS.id]).changes) == 2


def test_a_change_that_a_stored_digest_missed_is_in_the_next_digest(index: Index) -> None:
    correction = Notice("correction", "Correction: It was Friday.")
    before = NOON - timedelta(days=3)
    corrected = make_full_story(published=before, fetched=before)
    compose_digest(index, corrected, replace(corrected, fetched=NOON, notices=(correction,)))
    next_day = DAY + timedelta(days=1)
    (change,) = compose_digest(index, day=next_day, written={DAY: ()}).changes
    assert change.what == "corrected"
    assert change.at == NOON
    assert compose_digest(index, day=next_day).changes == ()
    assert compose_digest(index, day=next_day, written={DAY: (change.key,)}).changes == ()
