from datetime import date

import pytest

from aggregator.people.describe import describe_identity, describe_person
from aggregator.people.gazetteer.entry import Entry


@pytest.mark.parametrize(
    ("occupations", "born", "expected"),
    [
        (("singer", "actor"), 1958, "Mara Quill, the singer born in 1958"),
        (("reality",), None, "Mara Quill, the reality TV personality"),
        (("other",), 1958, "Mara Quill, born in 1958"),
        ((), None, "Mara Quill"),
        (("band",), 1990, "Mara Quill, the band"),
        (("actor",), 2015, "Mara Quill"),
        (("lawyer", "private"), 1958, "Mara Quill"),
    ],
)
def test_a_description_has_only_the_facts_that_may_be_shown(
    occupations: tuple[str, ...], born: int | None, expected: str
) -> None:
    entry = Entry.of("mara-quill", "Mara Quill", (), occupations=occupations, born=born)
    assert describe_person(entry, date(2026, 3, 1)) == expected


@pytest.mark.parametrize(
    ("occupations", "born", "expected"),
    [
        (("singer", "actor", "dj"), 1958, "singer, actor and DJ, born 1958"),
        (("reality",), None, "reality TV personality"),
        (("other",), 1958, "born 1958"),
        (("band",), 1994, "band"),
        (("other",), None, ""),
    ],
)
def test_an_identity_has_nouns_for_people(occupations: tuple[str, ...], born: int | None, expected: str) -> None:
    assert describe_identity(occupations, born, None) == expected
