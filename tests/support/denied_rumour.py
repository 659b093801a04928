"""An event in which one outlet reports a rumour, and another its denial."""

from dataclasses import replace
from datetime import timedelta

from aggregator.index import Index
from aggregator.model import Claim, Evidence, Story
from tests.support.newsroom import NOON, make_full_story
from tests.support.stories import unique_body
from tests.support.web import HOSTILE, add_event

RUMOUR, DENIAL = "A friend says that the bakery is for sale.", f"It is not, says her agent. {HOSTILE}"


def make_evidence_story(site: str, hours: int, claim: Claim, evidence: Evidence) -> Story:
    """Return a story whose body starts with the sentence of its evidence."""
    published = NOON + timedelta(hours=hours)
    body = f"{evidence.sentence} {unique_body(site)}"
    return replace(
        make_full_story("sale", site=site, body=body, published=published, fetched=published),
        main_claim=claim,
        evidence=evidence,
    )


RUMOUR_STORY = make_evidence_story("tattle", 0, Claim("rumour", "insider"), Evidence("unnamed_source", RUMOUR))
DENIAL_STORY = make_evidence_story(
    "gab", 6, Claim("denied", "none", "spokesperson"), Evidence("denial", DENIAL, speaker="her agent")
)


def store_denied_rumour(index: Index) -> None:
    """Store the rumour and its denial, six hours later, as one event."""
    add_event(index, RUMOUR_STORY, DENIAL_STORY)
