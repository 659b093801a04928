"""What is derived from a story to be searched by: the same for every backend."""

from collections.abc import Collection, Iterator
from typing import get_args

from aggregator.index.texts.marks import MARKS, marks
from aggregator.model import ClaimStatus, Story

COPY = "copy"  # is told by `duplicate_of`, which changes alone
_LABEL_STATES = {"allegation": "allegation", "on_record": "on-record"}  # evidence label → value of `is:`
CLAIM_STATES = (*get_args(ClaimStatus), *_LABEL_STATES.values())
STATES = (COPY, "updated", *MARKS, *CLAIM_STATES)
LEVELS = 10  # of salience that are told apart


def states(story: Story) -> Iterator[str]:
    """Those of STATES that are true of the story, but for COPY."""
    if story.revision > 1:
        yield "updated"
    yield from marks(story)
    yield from claim_states(story)


def claim_states(story: Story) -> Iterator[str]:
    """Yield the values of CLAIM_STATES that apply to the story."""
    if story.main_claim and story.main_claim.status:
        yield story.main_claim.status
    if story.evidence and story.evidence.label in _LABEL_STATES:
        yield _LABEL_STATES[story.evidence.label]


def cites(story: Story) -> Iterator[str]:
    """Ids of the outlets that the story credits, without that which publishes it."""
    for credit in story.attributions:
        if credit.outlet_id is not None and not credit.self_credit:
            yield credit.outlet_id


def saliences(story: Story) -> Iterator[str]:
    """How much the story is about each of its people."""
    for person in story.people:
        yield salience(person.id, round(person.salience * LEVELS))


def levels(people: Collection[str]) -> Iterator[tuple[float, list[str]]]:
    """(how salient somebody is, from over 0 to 1; the values that say so of one of these people)."""
    for level in range(1, LEVELS + 1):
        yield level / LEVELS, [salience(person, level) for person in people]


def salience(person: str, level: int) -> str:
    """That a story is about a person so much: level 0..LEVELS."""
    return f"{person}:{level}"
