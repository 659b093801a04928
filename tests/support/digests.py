"""Composing digests from stories."""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

from aggregator.config.settings import DEFAULT_DIGEST_EVENTS
from aggregator.digest import DigestStore, Edition, StoredDigest, compose, gather
from aggregator.index import Index
from aggregator.model import Claim, ClaimStatus, Evidence, EvidenceLabel, Span, Story, UnlinkedName
from aggregator.search.ranking.reader import DEFAULT_READER, ReaderProfile
from aggregator.utils.days import Clock
from tests.support.newsroom import NOON, make_full_story
from tests.support.stories import make_named_person, unique_body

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
    max_events: int = DEFAULT_DIGEST_EVENTS,
) -> Edition:
    """Store the stories, and return the digest of a day."""
    index.put(stories)
    index.refresh()
    material = gather(index, day, clock, people, written or {})
    return compose(index, material, per_person=per_person, is_known=is_known, reader=reader, max_events=max_events)


def with_evidence(story: Story, label: EvidenceLabel, sentence: str, speaker: str = "") -> Story:
    """Return the story with the sentence appended to its body and recorded as its evidence."""
    claim = Claim(STATUSES.get(label), "none", "other" if label == "denial" else None)
    evidence = Evidence(label, sentence, "body", speaker)
    return replace(story, body=f"{story.body}.\n\n{sentence}", evidence=evidence, main_claim=claim)


def move_evidence_down(story: Story) -> Story:
    """Return the story as if the sentence of its evidence stood far below its opening."""
    assert story.main_claim
    return replace(story, main_claim=replace(story.main_claim, evidence=Span(3000, 3050)))


def make_story_about(
    name: str, number: int, published: datetime = NOON, *, site: str = "quay", newcomer: str = ""
) -> Story:
    """Return a unique story that is about a known person, names a newcomer, or both."""
    slug = f"{name or newcomer}-{published:%d}-{number}".replace(" ", "-").lower()
    return make_full_story(
        slug,
        site=site,
        title=slug,
        body=unique_body(slug.replace("-", "x")),
        published=published,
        fetched=published,
        people=[make_named_person(name)] if name else [],
        names=[UnlinkedName(newcomer, "about", 0.5)] if newcomer else [],
    )


def make_daily_stories(name: str) -> list[Story]:
    """Return a story about the person for each of the last 28 days."""
    return [make_story_about(name, 0, NOON - timedelta(days=days)) for days in range(1, 29)]


def save_digest(store: DigestStore, edition: Edition, *story_ids: str) -> None:
    path = store.path(edition.day)
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(StoredDigest(edition, story_ids).to_json(), encoding="utf-8")
