"""Composing digests from stories."""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from datetime import date, timedelta
from zoneinfo import ZoneInfo

from aggregator.digest import Edition, compose, gather
from aggregator.index import Index
from aggregator.model import Claim, ClaimStatus, Evidence, EvidenceLabel, Story
from aggregator.ranking.reader import DEFAULT_READER, ReaderProfile
from aggregator.text.days import Clock
from tests.newsroom import NOON

STATUSES: dict[EvidenceLabel, ClaimStatus] = {
    "unnamed_source": "rumour",
    "reportedly": "rumour",
    "denial": "denied",
    "on_record": "confirmed",
}
DAY = date(2026, 11, 20)
UTC_CLOCK = Clock(ZoneInfo("UTC"), NOON + timedelta(days=1))


def compose_digest(
    index: Index,
    *stories: Story,
    day: date = DAY,
    clock: Clock = UTC_CLOCK,
    per_person: int = 5,
    people: Sequence[str] = (),
    is_known: Callable[[str], bool] = lambda _: False,
    written: Mapping[date, Collection[str]] | None = None,
    reader: ReaderProfile = DEFAULT_READER,
) -> Edition:
    """Store the stories, and return the digest of a day."""
    index.put(stories)
    index.refresh()
    material = gather(index, day, clock, people, written or {})
    return compose(index, material, per_person=per_person, is_known=is_known, reader=reader)


def with_evidence(story: Story, label: EvidenceLabel, sentence: str, speaker: str = "") -> Story:
    """Return the story with the sentence appended to its body and recorded as its evidence."""
    claim = Claim(STATUSES.get(label), "none", "other" if label == "denial" else None)
    evidence = Evidence(label, sentence, "body", speaker)
    return replace(story, body=f"{story.body}.\n\n{sentence}", evidence=evidence, main_claim=claim)
