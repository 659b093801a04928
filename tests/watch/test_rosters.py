"""Watches on a roster."""

from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.digest.daily.job import NotSent
from aggregator.digest.service import DigestService
from aggregator.index import Index, open_index
from aggregator.operations.jobs import maintenance
from aggregator.watch import WatchQueryParser
from aggregator.watch.checks import preview
from aggregator.watch.query.chosen_people import list_chosen
from aggregator.watch.skipping import skip_news
from tests.support.backends import temporary_index
from tests.support.digest_series import for_watch
from tests.support.durations import DAY, HOUR
from tests.support.newsroom import NOON
from tests.support.rosters import (
    AMOS,
    BAND,
    CASPAR,
    CLARA,
    OUTSIDER,
    join_roster,
    leave_roster,
    make_artist_story,
    write_people,
)
from tests.support.watches import NEXT_MORNING, Subscriber

pytestmark = pytest.mark.usefixtures("small_gazetteer")
MONDAY = datetime(2026, 11, 23, 8, tzinfo=UTC)
FAULT = "the roster 'Clients' is empty or unknown"


@pytest.fixture(params=["embedded", pytest.param("elasticsearch", marks=pytest.mark.elasticsearch)])
def index(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Index]:
    with temporary_index(request, tmp_path) as address, closing(open_index(address)) as index:
        index.put([make_artist_story(AMOS), make_artist_story(CASPAR, "bakes"), make_artist_story(OUTSIDER, "rows")])
        index.refresh()
        yield index


@pytest.fixture
def config(config: Config, tmp_path: Path) -> Config:
    write_people(config.people_file)
    return config.model_copy(update={"digest_dir": tmp_path / "digests"})


def test_a_watch_follows_a_change_of_its_roster(subscriber: Subscriber, config: Config) -> None:
    join_roster(config.people_file, AMOS)
    subscriber.watch(query="roster:Clients")
    (message,) = preview(subscriber.index, config, NOON + HOUR)
    assert "It looks for stories with a member of the roster “Clients”." in message.text
    subscriber.check()
    join_roster(config.people_file, CASPAR)
    leave_roster(config.people_file, AMOS)
    subscriber.index.put([make_artist_story(AMOS, "buys a vineyard", NOON + HOUR)])
    assert subscriber.check(NOON + 2 * HOUR).faults == ()
    assert subscriber.titles() == [[f"{AMOS} sings"], [f"{CASPAR} bakes"]]


@pytest.mark.parametrize("query", ["roster:Clients", "roster:Clients bakes", "roster:(Clients OR Tour) -rows"])
@pytest.mark.parametrize(("pace", "now"), [("15m", NOON + HOUR), ("weekly", MONDAY)])
def test_an_empty_roster_sends_nothing_until_somebody_joins(
    subscriber: Subscriber, config: Config, query: str, pace: str, now: datetime
) -> None:
    subscriber.watch(query=query, pace=pace)
    result = subscriber.check(now)
    assert (result.delivered, FAULT in result.faults[0]) == (0, True)
    assert list(preview(subscriber.index, config, now)) == []
    join_roster(config.people_file, CASPAR)
    subscriber.check(now + HOUR)
    (message,) = subscriber.messages()
    assert (f"{CASPAR} bakes" in str(message), AMOS in str(message)) == (True, False)


def test_the_digest_of_an_empty_roster_waits_for_a_member(subscriber: Subscriber, config: Config) -> None:
    subscriber.watch(query="roster:Clients", pace="digest")
    with pytest.raises(NotSent, match=FAULT):
        maintenance.digest(subscriber.index, config, NEXT_MORNING)
    join_roster(config.people_file, CASPAR)
    maintenance.digest(subscriber.index, config, NEXT_MORNING + HOUR)
    (message,) = subscriber.messages()
    assert (f"{CASPAR} bakes" in str(message), AMOS in str(message)) == (True, False)


@pytest.mark.parametrize("query", [f'roster:Clients OR celebrity:"{OUTSIDER}"', "rows -roster:Clients"])
def test_the_rest_of_a_query_runs_without_its_empty_roster(subscriber: Subscriber, config: Config, query: str) -> None:
    for pace in ("15m", "digest", "weekly"):
        subscriber.watch(f"at-{pace}", query, pace=pace)
    assert [FAULT in fault for fault in subscriber.check().faults] == [True] * 3
    assert FAULT in maintenance.digest(subscriber.index, config, NEXT_MORNING)
    subscriber.check(MONDAY)
    for pace in ("15m", "digest", "weekly"):
        (message,) = subscriber.messages(f"at-{pace}")
        assert (f"{OUTSIDER} rows" in str(message), AMOS in str(message)) == (True, False)


def test_an_empty_roster_does_not_stop_a_restore(subscriber: Subscriber, config: Config) -> None:
    subscriber.watch("empty", "roster:Clients", pace="digest")
    subscriber.watch("monthly", "sings", pace="monthly")
    skip_news(subscriber.index, config, NOON + 12 * DAY, NOON + 13 * DAY)
    assert subscriber.check(NOON + 13 * DAY).delivered == 0


def test_each_member_is_a_chosen_person_and_a_band_is_one(subscriber: Subscriber, config: Config) -> None:
    join_roster(config.people_file, AMOS, BAND)
    parser = WatchQueryParser.from_config(config, NOON, subscriber.index)
    query = parser.parse(f"(roster:Clients OR {CLARA}) language:en")
    assert [person.name for person in list_chosen(query, parser.gazetteer(), NOON)] == [AMOS, CLARA, BAND]
    assert list_chosen(parser.parse(f"{CLARA} -roster:Clients"), parser.gazetteer(), NOON) == ()


def test_a_digest_that_was_written_follows_a_change_of_its_roster_until_it_is_sent(
    subscriber: Subscriber, config: Config
) -> None:
    join_roster(config.people_file, AMOS)
    watch = subscriber.watch(query="roster:Clients", pace="digest")

    def list_headlines() -> list[str]:
        digest = for_watch(DigestService(subscriber.index, config, NEXT_MORNING), watch).get_digest(NOON.date())
        return [event.lead.title for event in digest.edition.events]

    assert list_headlines() == [f"{AMOS} sings"]
    join_roster(config.people_file, CASPAR)
    leave_roster(config.people_file, AMOS)
    maintenance.digest(subscriber.index, config, NEXT_MORNING)
    assert [message["subject"] for message in subscriber.messages()] == [f"{CASPAR} bakes"]
    join_roster(config.people_file, AMOS)
    assert list_headlines() == [f"{CASPAR} bakes"]


def test_a_member_who_is_no_longer_listed_is_a_fault(subscriber: Subscriber, config: Config) -> None:
    write_people(config.people_file, ["Nobody Listed"])
    join_roster(config.people_file, AMOS, "Nobody Listed")
    write_people(config.people_file)
    subscriber.watch(query="roster:Clients")
    (fault,) = subscriber.check().faults
    assert "nobody-listed is on the roster 'Clients', but no longer in the list of people" in fault
    assert subscriber.titles() == [[f"{AMOS} sings"]]
