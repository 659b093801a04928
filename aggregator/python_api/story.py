"""Stories and lists of stories in the Python interface, and their display in notebooks."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, fields
from html import escape
from typing import Any, Final, Protocol, Self, overload

from aggregator import model
from aggregator.digest.contents.excerpt import excerpt
from aggregator.errors import BadInput
from aggregator.pipeline.exporting.exports import story_to_dict
from aggregator.search.sourcing.shown_labels import show_label
from aggregator.utils.printable import sanitize
from aggregator.utils.templates import safe_url

DATE_COLUMNS: Final = ("published", "updated", "fetched", "removed", "first_seen", "last_seen")


def _to_html(text: str) -> str:
    return escape(sanitize(text))


class Story(model.Story):
    """A story. `aggregator.model.Story` describes all fields.

    The most useful are title, body, authors, url, site, language and published (in UTC).

    people: the celebrities in the story, beginning with the one whom it is most about. Each has the role "about" or
        "mention".
    label, sentence: the label is a rough estimate that describes the outlet's sentence, and doesn't say what is true.
    shown_heading: what our pages call the label. Show it only with the sentence, and name the outlet.
    """

    __slots__ = ()

    @classmethod
    def of(cls, story: model.Story) -> Self:
        """Convert a story of the data model to this class."""
        return cls(**{field.name: getattr(story, field.name) for field in fields(story)})

    @property
    def credits(self) -> tuple[model.Attribution, ...]:
        """The outlets that the story credits for a claim, a quotation or a post."""
        return self.attributions

    @property
    def label(self) -> model.EvidenceLabel | None:
        """How the main claim is sourced, such as "unnamed_source" or "denial". None for most stories."""
        return self.evidence.label if self.evidence else None

    @property
    def shown_heading(self) -> str | None:
        """The heading that readers see above `sentence`. None if the label is too unreliable to show."""
        label = show_label(self)
        return label.heading if label else None

    @property
    def sentence(self) -> str | None:
        """The story's sentence that justifies `label`."""
        return self.evidence.sentence if self.evidence else None

    @property
    def speaker(self) -> str | None:
        """Who is quoted or denies, in the words of `sentence`. None if it names nobody."""
        return self.evidence.speaker if self.evidence and self.evidence.speaker else None

    def to_dict(self) -> dict[str, Any]:
        """Return the story as JSON values, with the fields of `aggregator export`."""
        return story_to_dict(self)

    def __repr__(self) -> str:
        return f"<Story {sanitize(self.title)!r} of {self.site or 'no site'}>"

    def _repr_html_(self) -> str:
        """Render the story as an HTML card for a notebook. The card loads nothing from the web."""
        day = f"{self.published:%Y-%m-%d}" if self.published else ""
        title = _to_html(self.title)
        byline = _to_html(" · ".join(filter(None, (self.site, day, ", ".join(self.authors)))))
        people = _to_html(", ".join(person.name for person in self.people))
        opening = _to_html(excerpt(self.body, self.title))
        return (
            '<div style="border-left: 3px solid #888; margin: .5em 0; padding-left: .8em; max-width: 44em">'
            f'<a href="{escape(safe_url(self.url))}"><b>{title}</b></a><br><small>{byline}</small>'
            f'<p style="margin: .4em 0">{opening}</p><small>{people}</small></div>'
        )


@dataclass(frozen=True, slots=True)
class Stories(Sequence[Story]):
    """The results of a search, in order. total: the number of matches, including those beyond the limit.

    notes: sentences that say how the query was understood.
    is_past: the search looks back on a long period, so `NewsIndex.caveats` also looks in later events.
    """

    found: tuple[Story, ...] = ()
    total: int = 0
    notes: tuple[str, ...] = ()
    is_past: bool = False

    def __len__(self) -> int:
        return len(self.found)

    @overload
    def __getitem__(self, index: int) -> Story: ...

    @overload
    def __getitem__(self, index: slice) -> tuple[Story, ...]: ...

    def __getitem__(self, index: int | slice) -> Story | tuple[Story, ...]:
        return self.found[index]

    def _repr_html_(self) -> str:
        cards = "".join(story._repr_html_() for story in self.found)
        return f"{cards}<small>{len(self.found):,} of {self.total:,} stories</small>"


@dataclass(frozen=True, slots=True)
class Change:
    """What a copy of the stories must do about one id.

    story: the story to store under the id, or None if the id must be deleted.
    checksum: store it with the story, and pass it to `changes` next time. It is empty for a deletion.
    """

    id: str
    story: Story | None
    checksum: str


class SupportsToDict(Protocol):
    """Anything that can be converted to JSON values."""

    def to_dict(self) -> dict[str, Any]:
        """Return the object's fields as a dict."""
        ...


def frame(things: Iterable[SupportsToDict]) -> Any:
    """Return a pandas data frame with a row for each story, event or person.

    Raises BadInput if pandas is not installed.
    """
    try:
        import pandas
    except ImportError:
        raise BadInput("a data frame needs pandas, which is not installed; run: pip install pandas") from None
    table = pandas.DataFrame([thing.to_dict() for thing in things])
    for name in DATE_COLUMNS:
        if name in table:
            table[name] = pandas.to_datetime(table[name], utc=True, format="ISO8601")
    return table
