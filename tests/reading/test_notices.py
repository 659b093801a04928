"""Notices of corrections, updates and retractions."""

import pytest

from aggregator.model import Notice, NoticeKind
from aggregator.reading.notices import MAX_NOTICE_CHARS, MAX_NOTICES, find_notices

NOTICES: tuple[tuple[NoticeKind, str], ...] = (
    ("correction", "Correction: The bakery opened on Friday, not on Thursday."),
    ("correction", "CORRECTION (Nov. 24, 2026): It was Friday."),
    ("correction", "Correction, Nov. 24, 2026: It was Friday."),
    ("correction", "Clarification: The house is rented."),
    ("correction", "Editor’s note: This story was corrected to say that she sang twice."),
    ("correction", "An earlier version of this article said that she was 30."),
    ("correction", "This story originally misspelled the name of the baker."),
    ("correction", "This article has been amended to remove a quotation."),
    ("correction", "We regret the error."),
    ("correction", "Fe de errores: era viernes."),
    ("correction", "Una versión anterior de este artículo decía jueves."),
    ("correction", "Korrektur: Es war Freitag."),
    ("correction", "In einer früheren Version dieses Artikels hieß es, es sei Donnerstag gewesen."),
    ("correction", "Une version antérieure de cet article parlait de jeudi."),
    ("update", "Update: She has answered."),
    ("update", "UPDATED 5:12 p.m. ET: She has answered."),
    ("update", "Update, Nov. 24: She has answered."),
    ("update", "Updated Nov 24, 2026 at 5:12 pm"),
    ("update", "This story has been updated with a comment."),
    ("update", "This is a developing story. This story is being updated."),
    ("update", "Actualización: respondió el viernes."),
    ("update", "Dieser Artikel wurde aktualisiert."),
    ("update", "Mise à jour : elle a répondu."),
    ("retraction", "This article has been retracted."),
    ("retraction", "Retraction: We were wrong."),
    ("retraction", "We have retracted this story, as its source cannot be found."),
)
NON_NOTICES = (
    "Editor's note: This story discusses grief.",
    "An earlier version of the song was sadder.",
    "Correction facilities are full: a list",
    "Corrections officer Ida Umber sings.",
    "Update on the tour: all dates are out",
    "Updates: here",
    "The update: it is out.",
    "The magazine retracted the story.",
    "“This story is updated by life,” she said.",
    "She updated her wardrobe in 2026.",
    "Updated 3 hours ago",
    "Actualizado hace 3 horas",
    "",
)


@pytest.mark.parametrize(("kind", "line"), NOTICES)
def test_a_notice_is_found_with_its_kind(kind: NoticeKind, line: str) -> None:
    assert find_notices(["She sang.", f"  {line} "]) == (Notice(kind, line),)


@pytest.mark.parametrize("line", NON_NOTICES)
def test_a_line_that_only_resembles_a_notice_is_ignored(line: str) -> None:
    assert find_notices([line]) == ()


def test_notices_are_deduplicated_and_limited_in_number() -> None:
    assert len(find_notices(["Correction: It was Friday."] * 3)) == 1
    assert len(find_notices(f"Update: {number} came." for number in range(MAX_NOTICES + 5))) == MAX_NOTICES


def test_only_the_start_of_a_line_is_examined() -> None:
    (notice,) = find_notices(["Correction: " + "x" * 1_000_000])
    assert len(notice.text) == MAX_NOTICE_CHARS
    assert find_notices(["word " * MAX_NOTICE_CHARS + "This article has been retracted."]) == ()
