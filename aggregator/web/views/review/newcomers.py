"""Lists the names that are not in the gazetteer, and records reviewers' decisions about them."""

import logging
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime
from functools import lru_cache
from itertools import islice

from aggregator.errors import BadGazetteer, BadInput
from aggregator.index.audit_log import LoggedChange
from aggregator.people.gazetteer.changes.operations import Add, Operation
from aggregator.people.gazetteer.changes.record import JournalEntry
from aggregator.people.gazetteer.changes.review import Review
from aggregator.people.gazetteer.journal import ChangeRefused, Journal
from aggregator.people.unknown.similar_names import Guess
from aggregator.search.analytics.newcomers import CachedProposal, Context, Proposal, Proposals, reason
from aggregator.search.context import MAX_ECHOED_CHARS
from aggregator.utils.printable import sanitize
from aggregator.web.context import AppContext
from aggregator.web.reloading import ContextReloader
from aggregator.web.requests.api_keys import ApiKey
from aggregator.web.requests.dependencies import log_write
from aggregator.web.requests.problem import Conflict, WriteFailed
from aggregator.web.views.review.corrections import corrector
from aggregator.web.views.schemas import PersonRef
from aggregator.web.views.story_loading import ResourceNotFound

log = logging.getLogger(__name__)

NEWCOMERS_TTL_S = 60
PROPOSALS_TTL_S = 3600
MAX_LOGGED_NAMES = 20


@dataclass(frozen=True, slots=True)
class NewcomerSummary:
    """A name that appears in stories but is not in the gazetteer.

    about: how many of the newest stories are about them. people: who appears with them most often. guess: a known
    person who may be meant. contexts: passages with the name.
    """

    name: str
    stories: int
    about: int
    outlets: tuple[str, ...]
    first: datetime | None
    last: datetime | None
    people: tuple[PersonRef, ...]
    guess: Guess | None
    contexts: tuple[Context, ...]


@dataclass(frozen=True, slots=True)
class ReviewResult:
    """A recorded decision about a name.

    number: its line in the journal, for `aggregator people undo`. told: what was done. reason: who decided, and why.
    """

    number: int
    at: datetime
    told: str
    reason: str


def find_newcomers(context: AppContext, limit: int) -> tuple[NewcomerSummary, ...]:
    """Return the new names that await a reviewer's decision, the most certain first."""

    def find() -> tuple[NewcomerSummary, ...]:
        proposals = islice(_load_proposals(context), limit)
        return tuple(_summarise(context, proposal) for proposal in proposals)

    return context.cache.get_or_set(("newcomers", limit), NEWCOMERS_TTL_S, find)


def _load_proposals(context: AppContext) -> Proposals:
    cache = _get_proposal_cache(context.config.index, time.monotonic() // PROPOSALS_TTL_S)
    return Proposals(context.index, context.gazetteer, cache)


@lru_cache(maxsize=1)
def _get_proposal_cache(index_address: str, period: float) -> dict[str, CachedProposal]:
    """Return the dict in which the newcomer proposals of an index are cached for one period.

    Unlike the cache of the context, it outlasts writes and decisions.
    """
    return {}


def record_review(reloader: ContextReloader, review: Review, key: ApiKey, note: str) -> tuple[ReviewResult, bool]:
    """Write a decision to the journal, unless it is already there. Returns it, and whether it is new.

    Raises ResourceNotFound if no story has the name, Conflict, WriteFailed.
    """
    entry, change = apply_review(reloader, review, key, note)
    at = entry.at.replace(microsecond=0)  # the journal doesn't store microseconds
    result = ReviewResult(entry.number, at, sanitize(entry.operation.describe()), sanitize(entry.reason))
    return result, change is not None


def apply_review(
    reloader: ContextReloader, review: Review, key: ApiKey, note: str
) -> tuple[JournalEntry, LoggedChange | None]:
    """Record a reviewer's decision about a newcomer, like `record_review`.

    Return the journal entry, and the log entry if the decision is new or else None.
    """
    context = reloader.reload()
    with _journal_errors():
        entry, is_new = _write_journal(context, review, key, note)
    if not is_new:
        return entry, None
    texts = {
        "person": f"Accepted the newcomer {review.name}",
        "alias": f"Added {review.name} as another name of {context.person_name(review.of) if review.of else ''}",
        "nobody": f"Rejected the newcomer {review.name}",
    }
    return entry, _log_entries(reloader, [entry], key, texts[review.verdict])


def add_people(reloader: ContextReloader, people: Sequence[Add], key: ApiKey) -> LoggedChange:
    """Add all of the people or none, as one change. Raises Conflict if the gazetteer refuses one, and WriteFailed."""
    with _journal_errors():
        entries = Journal(reloader.current.config.people_file).write_all(people, f"by {key.name}")
    names = ", ".join(person.name for person in people[:MAX_LOGGED_NAMES])
    rest = " and others" if len(people) > MAX_LOGGED_NAMES else ""
    text = f"Added the person {names}" if len(people) == 1 else f"Added {len(people)} people: {names}{rest}"
    return _log_entries(reloader, entries, key, text)


def write_change(reloader: ContextReloader, operation: Operation, key: ApiKey, text: str) -> LoggedChange:
    """Write an operation to the journal, and the text to the log of changes. Raises Conflict and WriteFailed."""
    with _journal_errors():
        entry = Journal(reloader.current.config.people_file).write(operation, f"by {key.name}")
    return _log_entries(reloader, [entry], key, text)


@contextmanager
def _journal_errors() -> Iterator[None]:
    try:
        yield
    except ChangeRefused as error:
        raise Conflict(str(error)) from None
    except (BadGazetteer, BadInput) as error:
        log.error("the journal cannot be written: %s", error)
        raise WriteFailed("The journal cannot be written; see the server's log") from None


def _log_entries(reloader: ContextReloader, entries: Sequence[JournalEntry], key: ApiKey, text: str) -> LoggedChange:
    for entry in entries:
        log_write(key, f"journal {entry.number}: {sanitize(entry.operation.describe())}")
    return corrector(reloader.reload(), key).log_journal_entries(entries, text)


def _write_journal(context: AppContext, review: Review, key: ApiKey, note: str) -> tuple[JournalEntry, bool]:
    journal = Journal(context.config.people_file)
    if existing := review.find_in_journal(journal.read()):
        return existing, False
    proposal = _load_proposals(context).of(review.name)
    if proposal is None:
        raise ResourceNotFound(
            f"No story has the unknown name {review.name[:MAX_ECHOED_CHARS]!r}; see the list of newcomers"
        )
    operation = Review(proposal.name, review.verdict, review.of).operation
    try:
        return journal.write(operation, "; ".join(filter(None, (f"by {key.name}", note, reason(proposal))))), True
    except ChangeRefused:
        if existing := review.find_in_journal(journal.read()):  # another process has just written the same decision
            return existing, False
        raise


def _summarise(context: AppContext, proposal: Proposal) -> NewcomerSummary:
    guess = proposal.guess
    return NewcomerSummary(
        name=sanitize(proposal.name),
        stories=proposal.stories,
        about=proposal.about,
        outlets=tuple(map(sanitize, proposal.outlets)),
        first=proposal.first,
        last=proposal.last,
        people=tuple(PersonRef(slug, sanitize(context.person_name(slug))) for slug in proposal.people),
        guess=guess and Guess(guess.person, sanitize(guess.why)),
        contexts=tuple(
            Context(sanitize(passage.text), sanitize(passage.site), passage.url) for passage in proposal.contexts
        ),
    )
