"""An event that a digest has shown returns only with a development."""

from dataclasses import replace
from datetime import datetime
from pathlib import Path

import pytest

from aggregator.digest import DigestStore, Edition, render
from aggregator.digest.building.old_news import drop_old_news
from aggregator.index import Index
from aggregator.model import Story
from aggregator.search.ranking.events import WeightedEvent
from aggregator.search.turns.reversals import MAX_EARLIER_TITLES
from tests.support.digest_series import compose_day
from tests.support.digests import UTC_CLOCK, with_evidence
from tests.support.durations import DAY
from tests.support.newsroom import NOON, ODALYS
from tests.support.watches import make_outlet_story
from tests.support.web import get_json, get_page, make_app, make_client

TITLE = "Odalys Merrowick goes missing on a walk in the hills"
REWORDED = "Search in the hills for missing Odalys Merrowick"


def make_report(site: str, title: str = REWORDED, at: datetime = NOON, event: str = "walk") -> Story:
    return make_outlet_story(site, at, title=title, cluster=event)


FIRST = make_report("first", TITLE, NOON - DAY)
DENIAL = with_evidence(make_report("port"), "denial", "Her agent denied that she is missing.")
STATEMENT = with_evidence(make_report("port"), "on_record", "Her agent said that she is missing.")


@pytest.fixture
def store(tmp_path: Path) -> DigestStore:
    return DigestStore(tmp_path / "digests", "UTC")


def compose_after(index: Index, store: DigestStore, first: Story, *others: Story) -> Edition:
    """Store the digest with the first story, and return that of today."""
    index.load([first, *others])
    index.refresh()
    store.save(compose_day(index, store, first.time.date(), UTC_CLOCK, per_person=5))
    return compose_day(index, store, NOON.date(), UTC_CLOCK, per_person=5).edition


@pytest.mark.parametrize("days", [1, 3])
def test_the_same_news_is_not_shown_again(index: Index, store: DigestStore, days: int) -> None:
    edition = compose_after(
        index, store, make_report("first", TITLE, NOON - days * DAY), make_report("quay"), STATEMENT
    )
    assert (edition.events, edition.left_out) == ((), 1)
    assert "No story from this day was chosen" in render(edition, "text")


@pytest.mark.parametrize(
    "story",
    [
        DENIAL,
        make_report("port", "Family confirms that Odalys Merrowick is missing"),
        make_report("port", "Search for Odalys Merrowick is called off"),
        make_report("port", "Odalys Merrowick is not missing, says her sister"),
        make_report("port", "Odalys Merrowick and her sister haven't gone missing"),
        replace(make_report("port", "Odalys Merrowick dies at 35"), happenings=("death",)),
    ],
)
def test_a_development_in_any_story_gives_the_headline(index: Index, store: DigestStore, story: Story) -> None:
    edition = compose_after(index, store, FIRST, make_report("quay"), make_report("pier"), story)
    assert [event.lead.id for event in edition.events] == [story.id]


def test_a_reversal_is_compared_with_the_earliest_of_many_shown_stories() -> None:
    walk = "Friends of Odalys Merrowick walk the hills"
    later = [make_report(f"late{number}", walk, NOON - DAY) for number in range(MAX_EARLIER_TITLES)]
    first = [make_report(f"early{number}", TITLE, NOON - 2 * DAY) for number in range(MAX_EARLIER_TITLES)]
    reversal = make_report("port", "Odalys Merrowick is not missing, says her sister")
    events = drop_old_news([WeightedEvent((reversal,), 1.0, id="walk")], [*later, *first])
    assert [event.stories for event in events] == [(reversal,)]


def test_a_negation_of_something_else_is_no_development(index: Index, store: DigestStore) -> None:
    reaction = make_report("port", "Odalys Merrowick wasn't afraid of the sea, says her sister")
    assert not compose_after(index, store, FIRST, make_report("quay"), reaction).events


def test_a_negation_of_something_else_does_not_hide_a_later_reversal(index: Index, store: DigestStore) -> None:
    reaction = make_report("pier", "Odalys Merrowick wasn't afraid of the sea", FIRST.time)
    reversal = make_report("port", "Odalys Merrowick is not missing, says her sister")
    edition = compose_after(index, store, FIRST, reaction, make_report("quay"), reversal)
    assert [event.lead.id for event in edition.events] == [reversal.id]


def test_a_rumour_returns_with_a_statement_on_the_record(index: Index, store: DigestStore) -> None:
    rumour = with_evidence(FIRST, "reportedly", "She is reportedly missing.")
    assert compose_after(index, store, rumour, STATEMENT).events


def test_an_event_returns_if_outlets_agree_on_new_words(index: Index, store: DigestStore) -> None:
    found = [make_report(site, "Missing Odalys Merrowick rescued unhurt") for site in ("quay", "port")]
    assert compose_after(index, store, FIRST, *found).events


@pytest.mark.parametrize(("site", "returns"), [("first", True), ("quay", False)])
def test_new_words_of_one_outlet_count_if_it_has_the_event_alone(
    index: Index, store: DigestStore, site: str, returns: bool
) -> None:
    found = make_outlet_story(site, slug="found", title="Missing Odalys Merrowick rescued unhurt", cluster="walk")
    assert bool(compose_after(index, store, FIRST, found).events) == returns


def test_a_denial_is_shown_only_once(index: Index, store: DigestStore) -> None:
    assert not compose_after(index, store, with_evidence(FIRST, "denial", "Her sister denied it."), DENIAL).events


def test_the_denial_of_what_was_shown_comes_before_ordinary_news(index: Index, store: DigestStore) -> None:
    others = [make_report(site, "Odalys Merrowick has a bakery in the harbour", event="bakery") for site in "ab"]
    assert compose_after(index, store, FIRST, DENIAL, *others).events[0].lead.id == DENIAL.id


def test_the_digest_of_a_person_keeps_old_news(index: Index, store: DigestStore) -> None:
    assert compose_after(index, replace(store, people=(ODALYS.id,)), FIRST, make_report("quay")).events


@pytest.mark.parametrize("is_damaged", [False, True])
def test_the_page_and_the_api_remember_readable_digests(index: Index, store: DigestStore, is_damaged: bool) -> None:
    compose_after(index, store, FIRST, make_report("quay"))
    if is_damaged:
        store.path(FIRST.time.date()).write_text("{")
    client = make_client(make_app(index, digest_dir=store.folder))
    page = client.get(f"/digests/{NOON.date()}").text
    assert (REWORDED in page) == (f"/celebrities/{ODALYS.id}" in page) == is_damaged
    assert bool(get_json(client, f"/digests/{NOON.date()}")["events"]) == is_damaged


def test_the_front_page_does_not_announce_what_the_digest_leaves_out(index: Index, store: DigestStore) -> None:
    repeats = [make_report(site, at=NOON - DAY) for site in ("quay", "port")]
    bakery = make_report("pier", "Odalys Merrowick has a bakery in the harbour", NOON - DAY, "bakery")
    compose_after(index, store, make_report("first", TITLE, NOON - 2 * DAY), *repeats, bakery)
    page = get_page(make_client(make_app(index, digest_dir=store.folder)), "/")
    assert page.xpath("string(//section[@aria-labelledby='yesterday']/p)") == bakery.title
