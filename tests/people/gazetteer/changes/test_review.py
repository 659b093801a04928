from datetime import UTC, datetime

import pytest

from aggregator.people.gazetteer.changes.operations import Add, AddAlias, Operation, Reject, Retire, Undo
from aggregator.people.gazetteer.changes.record import JournalContents, JournalEntry
from aggregator.people.gazetteer.changes.review import Review

NOW = datetime(2026, 11, 1, 12, tzinfo=UTC)
IDA = Review("Ida Umber", "person")


def make_journal(*operations: Operation) -> JournalContents:
    return JournalContents(
        tuple(JournalEntry(number, NOW, operation) for number, operation in enumerate(operations, 1))
    )


@pytest.mark.parametrize(
    ("review", "operation"),
    [
        (IDA, Add("Ida Umber")),
        (Review("Ida Umber", "alias", "ada-umber"), AddAlias("ada-umber", "Ida Umber")),
        (Review("Ida Umber", "nobody"), Reject("Ida Umber")),
    ],
)
def test_a_review_maps_to_an_operation_and_is_found_in_the_journal(review: Review, operation: Operation) -> None:
    assert review.operation == operation
    entry = review.find_in_journal(make_journal(Reject("Else"), operation, Reject("Other")))
    assert entry
    assert entry.number == 2
    assert review.find_in_journal(make_journal(Reject("Else"))) is None


@pytest.mark.parametrize(
    "later",
    [Reject("ida umber"), AddAlias("ada-umber", "IDA UMBER"), Retire("ida-umber"), Undo(1)],
)
def test_a_superseded_review_is_not_found(later: Operation) -> None:
    assert IDA.find_in_journal(make_journal(Add("Ida Umber"), later)) is None


def test_a_review_is_found_however_the_name_is_spelled() -> None:
    assert IDA.find_in_journal(make_journal(Add("Ïda  UMBER {music}", occupations=("singer",))))
    assert Review("ida umber", "alias", "ada").find_in_journal(make_journal(AddAlias("ada", "Ida Umber {music}")))
    assert Review("Ida Umber", "alias", "bo").find_in_journal(make_journal(AddAlias("ada", "Ida Umber"))) is None
    assert Review("Ida Umber", "nobody").find_in_journal(make_journal(Add("Ida Umber"))) is None
