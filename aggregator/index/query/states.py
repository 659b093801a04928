"""Derives the keyword values that both backends index for `is:`, `about:`, `cites:` and ranking by salience."""

from collections.abc import Collection, Iterator
from datetime import UTC, datetime
from typing import get_args

from aggregator.index.query.analysis import normalize_name
from aggregator.index.query.parties import party_terms
from aggregator.index.query.unknown_names import subject_term
from aggregator.model import EDITOR, ClaimStatus, Story
from aggregator.revisions.datelines import as_extracted
from aggregator.revisions.marks import MARKS, story_marks

COPY = "copy"  # not indexed as a state: backends use `duplicate_of`, which is updated separately
_LABEL_STATES = {"allegation": "allegation", "on_record": "on-record"}  # evidence label → value of `is:`
CLAIM_STATES = (*get_args(ClaimStatus), *_LABEL_STATES.values())
PROMOTION = "promotion"
HISTORY = "history"
HIDDEN = "hidden"  # indexed, but not one of STATES: no typed query may ask for it
DATE_ONLY = "date-only"  # likewise
REPLACED_DATE = "was:"  # see `replaced_date_term`
STATES = (COPY, "updated", *MARKS, *CLAIM_STATES, PROMOTION, HISTORY)  # all values of `is:`
SALIENCE_LEVELS = 10


def derived_keywords(story: Story) -> dict[str, list[str]]:
    """Return a story's values for the derived keyword fields, by the field name that both backends use."""
    return {
        "celebrity": [person.id for person in story.people],
        "about": [*story.subject_ids],
        "salience": [*salience_terms(story)],
        "party": [*party_terms(story)],
        "cites": [*dict.fromkeys(credited_outlets(story))],
        "is": [*story_states(story)],
        "name": [normalize_name(person.name) for person in story.names],
    }


def story_states(story: Story) -> Iterator[str]:
    """Yield the story's values of STATES, except COPY; also HIDDEN, DATE_ONLY and the terms for other lookups."""
    if story.revision > 1:
        yield "updated"
    yield from story_marks(story)
    yield from claim_states(story)
    if story.promotion:
        yield PROMOTION
    if story.is_history:
        yield HISTORY
    if story.is_hidden:
        yield HIDDEN
    if story.published_precision == "day":
        yield DATE_ONLY
    if story.published_source == EDITOR and (extracted := as_extracted(story).published):
        yield replaced_date_term(extracted)
    for correction in story.corrections:
        if correction.kind == "remove-person" and correction.value:
            yield removal_term(correction.value)
    yield from (subject_term(person.name) for person in story.names if person.role == "about")


def removal_term(person: str) -> str:
    """Return the value of `is` for the stories from which an editor has removed the person with this id."""
    return f"not:{person}"


def replaced_date_term(published: datetime) -> str:
    """Return the value of `is` for the stories whose pages give this minute, but whose date an editor has set."""
    return f"{REPLACED_DATE}{published.astimezone(UTC):%Y%m%d%H%M}"


def claim_states(story: Story) -> Iterator[str]:
    """Yield the values of CLAIM_STATES that apply to the story."""
    if story.main_claim and story.main_claim.status:
        yield story.main_claim.status
    if story.evidence and story.evidence.label in _LABEL_STATES:
        yield _LABEL_STATES[story.evidence.label]


def credited_outlets(story: Story) -> Iterator[str]:
    """Yield the ids of the outlets that the story credits, except its own."""
    for credit in story.attributions:
        if credit.outlet_id is not None and not credit.self_credit:
            yield credit.outlet_id


def salience_terms(story: Story) -> Iterator[str]:
    """Yield one `salience_term` for each person in the story."""
    for person in story.people:
        yield salience_term(person.id, round(person.salience * SALIENCE_LEVELS))


def salience_levels(people: Collection[str]) -> Iterator[tuple[float, list[str]]]:
    """Yield each salience above 0, up to 1, with the terms that give it to one of these people."""
    for level in range(1, SALIENCE_LEVELS + 1):
        yield level / SALIENCE_LEVELS, [salience_term(person, level) for person in people]


def salience_term(person: str, level: int) -> str:
    """Encode how much a story is about a person, from 0 to SALIENCE_LEVELS, as a keyword."""
    return f"{person}:{level}"
