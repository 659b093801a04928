"""Stories as JSON Lines and CSV for other programs. The fields have the same names in both."""

import csv
import io
import re
from collections.abc import Iterable, Iterator
from typing import Any

from aggregator.index.texts.marks import marks
from aggregator.model import Story, to_dict
from aggregator.reading.dates import utc_offset
from aggregator.text import jsonlines
from aggregator.text.spreadsheet import FORMULA as FORMULA
from aggregator.text.spreadsheet import cell as cell

READ = (
    "id", "url", "canonical_url", "kind", "dropped", "error", "title", "authors", "author_urls", "published",
    "published_precision", "published_source", "updated", "body", "language", "image", "media", "publisher",
    "is_free", "people", "attributions", "notices", "status", "basis", "denied", "label", "sentence", "speaker",
    "extra_text",
)  # fmt: skip
STORED = (
    "id", "url", "canonical_url", "kind", "title", "authors", "author_urls", "published", "published_precision",
    "published_source", "updated", "body", "language", "image", "media", "publisher", "is_free", "people",
    "attributions", "site", "fetched", "revision", "cluster", "duplicate_of", "duplicate_kind", "notices", "edits",
    "removed", "marks", "status", "basis", "denied", "label", "sentence", "speaker", "extra_text",
)  # fmt: skip

_CONTROL = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f]")  # terminals obey these; line feeds and tabs stay


def record(story: Story) -> dict[str, Any]:
    """A stored story as JSON values, with the fields of STORED."""
    fields = _fields(story)
    return {name: fields[name] for name in STORED}


def outcome(
    page_id: object, url: str, story: Story | None = None, *, kind: str = "", dropped: str = "", error: str = ""
) -> dict[str, Any]:
    """The outcome of one page, with the fields of READ: a story, a drop with its reason, or an error.

    story: for a dropped page, the story that it would have been. kind: for a dropped page, what it is instead.
    """
    fields = (
        _fields(story)
        if story
        else {"authors": [], "author_urls": {}, "media": [], "people": [], "attributions": [], "notices": []}
    )
    found = {name: fields.get(name) for name in READ}
    if story and story.published and story.published_offset is not None:
        found["published"] = utc_offset.told(story.published, story.published_offset).isoformat()
    return found | {
        "id": page_id,
        "url": url or found["url"],
        "kind": kind or found["kind"],
        "dropped": dropped or None,
        "error": error or None,
    }


def _fields(story: Story) -> dict[str, Any]:
    """The fields of a story, its marks, and those of its main claim.

    Names that the gazetteer does not know are among the people, without an id.
    """
    fields = to_dict(story)
    fields["marks"] = [*marks(story)]
    claim = story.main_claim
    fields |= {"status": claim and claim.status, "basis": claim and claim.basis, "denied": claim and claim.denied}
    evidence = story.evidence
    if evidence:
        fields |= {"label": evidence.label, "sentence": evidence.sentence, "speaker": evidence.speaker or None}
    else:
        fields |= {"label": None, "sentence": None, "speaker": None}
    fields["people"] += [{"id": None, **name, "qid": None} for name in fields["names"]]
    return fields


def json_lines(stories: Iterable[Story]) -> Iterator[str]:
    """One line for each story, with its line feed."""
    for story in stories:
        yield jsonlines.dump(record(story)) + "\n"


def json_list(stories: Iterable[Story]) -> Iterator[str]:
    """One JSON document: a list with a story a line."""
    before = "[\n"
    for story in stories:
        yield before + jsonlines.dump(record(story))
        before = ",\n"
    yield "[]\n" if before == "[\n" else "\n]\n"


def csv_lines(stories: Iterable[Story], separator: str = ",") -> Iterator[str]:
    """A header, then one row for each story, as in `table`."""
    yield from (_line([cell(value) for value in row], separator) for row in table(stories))


def table(stories: Iterable[Story]) -> Iterator[list[str]]:
    """The names of the columns, then the cells of each story."""
    yield [*STORED]
    for story in stories:
        yield [*cells(story).values()]


def cells(story: Story) -> dict[str, str]:
    """The fields of a story as texts.

    Lists are joined by "; ". People and credits are given by name, notices and edits by kind, media and authors' pages
    by URL.
    """
    fields = record(story)
    fields["people"] = [person["name"] for person in fields["people"]]
    fields["attributions"] = [attribution["outlet"] for attribution in fields["attributions"]]
    fields["media"] = [one["url"] for one in fields["media"]]
    fields["author_urls"] = [*fields["author_urls"].values()]
    for name in ("notices", "edits"):
        fields[name] = [change["kind"] for change in fields[name]]
    return {name: _text(value) for name, value in fields.items()}


def _text(value: Any) -> str:
    if isinstance(value, list):
        value = "; ".join(map(str, value))
    return "" if value is None else _CONTROL.sub("", str(value))


def _line(texts: Iterable[str], separator: str) -> str:
    line = io.StringIO()
    csv.writer(line, delimiter=separator, lineterminator="\r\n").writerow(texts)
    return line.getvalue()
