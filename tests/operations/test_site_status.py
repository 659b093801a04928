"""What a crawl showed of a site is told in words."""

from collections import Counter
from datetime import UTC, datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from aggregator.index import open_index
from aggregator.operations.accounts import accounts, add
from aggregator.operations.standing import ADVICE, WORDS, Standing, standing, told
from aggregator.operations.tally import Tally

NOON = datetime(2026, 11, 20, 12, tzinfo=UTC)  # a Friday
LONDON = ZoneInfo("Europe/London")
SHUT = Tally(sources=1, discovered=4, fetched=4, headlines=Counter({"http 403": 3, "not asked": 1}))


@pytest.mark.parametrize(
    ("tally", "shown"),
    [
        (Tally(sources=1, discovered=2, fetched=2, new=1, failed=Counter({"http 403": 1})), "works"),
        (Tally(sources=1, discovered=9, not_due=9), "works"),
        (SHUT, "headlines"),
        (Tally(sources=1, discovered=2, failed=Counter({"http 403": 2})), "refuses"),
        (Tally(discovery_failed=Counter({"http 403": 2})), "refuses"),
        (Tally(discovery_failed=Counter({"dns": 2, "timeout": 1})), "unreachable"),
        (Tally(discovery_failed=Counter({"http 404": 1})), "no sources"),
        (Tally(discovery_failed=Counter({"http 503": 1, "http 429": 1})), "busy"),
        (Tally(discovery_failed=Counter({"robots": 1})), "refuses"),
        (Tally(sources=1, discovered=2, failed=Counter({"http 500": 2})), "no pages"),
        (Tally(sources=1, discovered=4, fetched=4, dropped=Counter(soft_404=3, consent_wall=1)), "no pages"),
        (Tally(sources=1, discovered=4, fetched=4, dropped=Counter(soft_404=3, video=1)), "works"),
        (Tally(sources=2), "silent"),
        (Tally(sources=2, has_same_source=True), "works"),
        (Tally(), None),
    ],
)
def test_a_crawl_shows_what_a_site_gives(tally: Tally, shown: Standing | None) -> None:
    assert standing(tally) == shown


@pytest.mark.parametrize(
    ("days", "words"),
    [(0, "12:00"), (1, "yesterday"), (3, "Tuesday"), (9, "11 November"), (400, "16 October 2025")],
)
def test_the_time_since_is_told_as_a_person_would(days: int, words: str) -> None:
    since = NOON - timedelta(days=days)
    assert told("headlines", since, NOON, ZoneInfo("UTC")) == f"refuses programs since {words}: headlines only"


def test_each_kind_of_site_that_does_not_work_has_an_advice() -> None:
    assert ADVICE.keys() | {"works"} == WORDS.keys()


def test_an_account_knows_since_when_a_site_gives_what_it_gives(tmp_path: Path) -> None:
    index = open_index(f"embedded:{tmp_path}")
    for hours, tally in enumerate((Tally(sources=1, discovered=1, new=1), SHUT, SHUT, Tally())):
        add(index, "quay", tally, NOON + timedelta(hours=hours))
    (account,) = accounts(index)
    index.close()
    assert (account.standing, account.since) == ("headlines", NOON + timedelta(hours=1))
