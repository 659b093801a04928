"""The data model: what the folders of the program exchange, and what is stored."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from functools import cache
from typing import TYPE_CHECKING, Any, Literal, TypeVar

if TYPE_CHECKING:
    from msgspec.json import Decoder
    from pydantic import TypeAdapter

Role = Literal["about", "mention"]
Field = Literal["title", "body"]
Stance = Literal["denied", "confirmed"]
CopyKind = Literal["copy", "excerpt", "update"]
NoticeKind = Literal["update", "correction", "retraction"]
Precision = Literal["minute", "day"]
MediaKind = Literal["image", "video"]
ClaimStatus = Literal["rumour", "confirmed", "denied", "opinion"]
ClaimBasis = Literal["own_word", "spokesperson", "document", "witness", "seen", "insider", "outlet", "none"]
Denier = Literal["own_word", "spokesperson", "other"]
EvidenceLabel = Literal["unnamed_source", "reportedly", "denial", "on_record", "allegation"]
EditKind = Literal["silent", "updated", "corrected", "retracted"]
T = TypeVar("T")
HEADLINE = "headline"  # the kind of a story whose page could not be read
EVIDENCE_HEADINGS: Mapping[EvidenceLabel, str] = {
    "unnamed_source": "Unnamed source",
    "reportedly": "Reportedly",
    "denial": "Denial reported",
    "on_record": "On the record",
    "allegation": "Allegation",
}
NOT_OF_THE_PAGE = (None, "feed", "url")  # sources of a publication that stays the same whatever the page shows


@dataclass(frozen=True, slots=True)
class Headline:
    """What a feed or a news sitemap says of a story. summary: plain text or HTML. image: its URL."""

    title: str
    summary: str = ""
    published: datetime | None = None
    authors: tuple[str, ...] = ()
    section: str = ""
    image: str = ""
    language: str = ""


@dataclass(frozen=True, slots=True)
class Page:
    """The bytes at a URL, from one fetch.

    url: after redirects.
    requested: the URL that was discovered; empty if it is the same.
    headers: names in lower case; a repeated header has its last value.
    listed: when the story was published, by the feed or sitemap; None if that does not say.
    headline: everything else that the feed or sitemap says; None if the page was found without one.
    """

    url: str
    body: bytes
    site: str
    fetched: datetime
    status: int = 200
    headers: Mapping[str, str] = field(default_factory=dict)
    requested: str = ""
    listed: datetime | None = None
    headline: Headline | None = None


@dataclass(frozen=True, slots=True)
class Person:
    """A celebrity.

    id: never changes ("kim-kardashian"). aliases: other spellings and nicknames, without the main name. qid: the
    Wikidata item, if known.
    """

    id: str
    name: str
    aliases: tuple[str, ...] = ()
    occupations: tuple[str, ...] = ()
    born: int | None = None
    qid: str | None = None


@dataclass(frozen=True, slots=True)
class Mention:
    """An alias of a person at [start, end) in the title or the body of a story.

    rule: how the person was recognised ("full name", "surname in story", ...). confidence: 0..1.
    """

    person: str
    field: Field
    start: int
    end: int
    text: str
    rule: str
    confidence: float


@dataclass(frozen=True, slots=True)
class TaggedPerson:
    """A person whom a story names. salience: how much the story is about the person, 0..1."""

    id: str
    name: str
    role: Role
    salience: float
    qid: str | None = None


@dataclass(frozen=True, slots=True)
class UnlinkedName:
    """A person whom a story names, but the gazetteer does not know.

    name: as printed. role, salience: as in `TaggedPerson`.
    """

    name: str
    role: Role
    salience: float


@dataclass(frozen=True, slots=True)
class Span:
    """The characters [start, end) of a text."""

    start: int
    end: int


@dataclass(frozen=True, slots=True)
class Attribution:
    """An outlet that a story credits for a claim, a quotation or a post. It is named at [start, end) of the title or
    body.

    outlet: its main name. outlet_id: its id; None if it is not in the table of outlets. text: the name as printed.
    kind: through whom it speaks, one of named_person, insider, representative, document, social_post and outlet_itself.
    cue: the words that credit it. claim: the place of the credited claim in the same field; None if it cannot be found.
    self_credit: the outlet publishes this story itself. stance: what the story says became of the claim, if anything.
    """

    outlet: str
    kind: str
    start: int
    end: int
    text: str
    field: Field = "body"
    outlet_id: str | None = None
    cue: str = ""
    claim: Span | None = None
    self_credit: bool = False
    stance: Stance | None = None


@dataclass(frozen=True, slots=True)
class Evidence:
    """A label for the main claim of a story, with the sentence that justifies it. Neither is shown without the other.

    sentence: exactly as it appears in the title or the body, which `field` names. speaker: who is quoted or denies, in
    the words of the sentence; empty if the sentence names nobody.
    """

    label: EvidenceLabel
    sentence: str
    field: Field = "body"
    speaker: str = ""

    @property
    def heading(self) -> str:
        """The label as readers see it."""
        return EVIDENCE_HEADINGS[self.label]


@dataclass(frozen=True, slots=True)
class Claim:
    """The `Evidence` of a story in the fields that filters, exports and the API use. Pages never print these values.

    status: None without evidence, and for an allegation. basis: the kind of source that the sentence gives. denied: who
    disputes the claim; None if nobody does. evidence, denial: where the sentence is in the body; None if it is the
    title.
    """

    status: ClaimStatus | None
    basis: ClaimBasis
    denied: Denier | None = None
    evidence: Span | None = None
    denial: Span | None = None


@dataclass(frozen=True, slots=True)
class Profile:
    """The most telling terms of a story, by which stories on the same event are found.

    terms: the base form of each word with its weight. The heaviest is first, and together the weights are a vector of
    length 1. names: the terms that are names or numbers, in the same order. people: the terms that are parts of the
    names of known people. lookup: the heaviest terms. `aggregator/clusters/profile.py` limits the number of each.
    subjects: those of `people` that stand in the title.
    """

    terms: Mapping[str, float]
    names: tuple[str, ...]
    people: tuple[str, ...]
    lookup: tuple[str, ...]
    subjects: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Revision:
    """An earlier text of a story, as it was fetched. number: the first text has 1."""

    number: int
    fetched: datetime
    title: str
    body: str
    text_hash: str


@dataclass(frozen=True, slots=True)
class Notice:
    """A sentence of a page about a change of its own text."""

    kind: NoticeKind
    text: str


@dataclass(frozen=True, slots=True)
class Edit:
    """The change from one text of a story to the next.

    number: that of the later text. at: when the later text was first fetched. kind: `silent` if the page has no new
    notice about it. share: the part of all words that only one of the texts has, 0..1. is_minor: only a few words
    changed, and no name, number or word of the title.
    """

    number: int
    at: datetime
    kind: EditKind
    share: float
    is_minor: bool


@dataclass(frozen=True, slots=True)
class Fetch:
    """A fetch that gave a story: its time, the hash of the text, and the notices on the page."""

    at: datetime
    text_hash: str
    notices: tuple[Notice, ...] = ()


@dataclass(frozen=True, slots=True)
class Absence:
    """A fetch that found a story gone from its URL. reason: one of `aggregator.index.texts.removal.REASONS`."""

    at: datetime
    reason: str


@dataclass(frozen=True, slots=True)
class Media:
    """A picture or a video in a story. caption, credit: as printed beside it; empty if there is none."""

    kind: MediaKind
    url: str
    caption: str = ""
    credit: str = ""


@dataclass(frozen=True, slots=True)
class Story:
    """Everything that was read from one page.

    id: a hash of the canonical URL under which it was first stored.
    kind: "story", "live", "gallery" and so on. It is "headline" if the page could not be read, and the story has only
        what a feed or sitemap says.
    body: paragraphs with a blank line between them.
    published_source: where the date was found, such as "json-ld", "meta", "text" or "feed".
    published_confidence: 0..1.
    published_precision: "day" if only the day is known; the time is then midnight in UTC. None in stories of earlier
        versions.
    published_offset: minutes by which the publisher's clock is ahead of UTC; None if that is not known.
    fetched: the last fetch that gave this text or metadata.
    first_seen: the earliest fetch.
    text_hash: of the folded words of title and body; the same text has the same hash at any address.
    keys: change with the words of the body; empty if the text is too short to count as a copy.
    duplicate_of: the id of the story with nearly the same text that was seen first; None if that is this one.
    duplicate_kind: whether this is a copy of it, an excerpt or an update.
    profile: finds stories on the same event; None before it is made.
    cluster: the id of the stories on the same event, which is that of the first one.
    joined: why the story is in its cluster; empty if it was the first.
    revision: the number of this text.
    revised: the first fetch that gave this text; None only before it is stored.
    revisions: the earlier texts, the oldest first.
    fetches: all that gave this story, the oldest first.
    names: people who are not in the gazetteer, the most salient first.
    notices: what the page says about changes of its text.
    edits: the changes between the texts that are stored.
    media: in the order of the page.
    author_urls: the authors' own pages at the outlet.
    publisher: the name that the page gives.
    is_free: False if the page says that it is behind a paywall, None if it says nothing.
    main_claim: `evidence` as status and basis; None if the story was not analysed.
    evidence: the label of the main claim and its sentence; None for most stories.
    extra_text: embedded posts and gallery captions that are not in the body, as paragraphs. It is searched and tagged.
    body_doubt: how the second opinion disagreed with trafilatura about the body; empty if they agreed.
    original_url: the page on another site that the canonical link names, in canonical form; empty if there is none.
    absences: fetches that found the story gone, the oldest first.
    removed: when it was first found gone; None while it is there.
    """

    id: str
    url: str
    canonical_url: str
    site: str
    fetched: datetime
    first_seen: datetime
    title: str = ""
    authors: tuple[str, ...] = ()
    byline: str | None = None
    published: datetime | None = None
    published_source: str | None = None
    published_confidence: float = 0.0
    published_precision: Precision | None = None
    updated: datetime | None = None
    body: str = ""
    language: str | None = None
    section: str | None = None
    image: str | None = None
    kind: str = "story"
    people: tuple[TaggedPerson, ...] = ()
    mentions: tuple[Mention, ...] = ()
    attributions: tuple[Attribution, ...] = ()
    text_hash: str = ""
    keys: tuple[int, ...] = ()
    profile: Profile | None = None
    duplicate_of: str | None = None
    duplicate_kind: CopyKind | None = None
    cluster: str | None = None
    joined: str = ""
    revision: int = 1
    revised: datetime | None = None
    revisions: tuple[Revision, ...] = ()
    fetches: tuple[Fetch, ...] = ()
    names: tuple[UnlinkedName, ...] = ()
    notices: tuple[Notice, ...] = ()
    edits: tuple[Edit, ...] = ()
    absences: tuple[Absence, ...] = ()
    removed: datetime | None = None
    media: tuple[Media, ...] = ()
    author_urls: Mapping[str, str] = field(default_factory=dict)
    published_offset: int | None = None
    publisher: str | None = None
    is_free: bool | None = None
    main_claim: Claim | None = None
    evidence: Evidence | None = None
    extra_text: str = ""
    body_doubt: str = ""
    original_url: str = ""


@dataclass(frozen=True, slots=True)
class Citation:
    """The evidence of one story, with what is needed to credit it.

    story: its id. at: when it was published, or first seen if that is not known.
    """

    evidence: Evidence
    story: str
    site: str
    url: str
    at: datetime


@dataclass(frozen=True, slots=True)
class Turn:
    """On whose word an event rested from a moment on.

    at: when the first story said so. story: the id of the story whose text shows it best. site: its outlet. source: the
    outlet or platform that this story has it from; empty if it is its own. is_alone: only one outlet says so, and the
    others say something else. sites: how many outlets say so. origins: from how many outlets these have it.
    hours_after: since the event was first told of.
    """

    status: ClaimStatus
    basis: ClaimBasis
    at: datetime
    story: str
    site: str
    source: str = ""
    denied: Denier | None = None
    is_alone: bool = False
    sites: int = 1
    origins: int = 1
    hours_after: float = 0.0
    label: EvidenceLabel | None = None
    sentence: str = ""
    speaker: str = ""


@dataclass(frozen=True, slots=True)
class Cluster:
    """The stories of different sites about one event.

    id: that of the first story. headline: the title of the most central story. headline_id: the id of that story.
    people: the most salient first. outlets: in the order in which they told of the event. first_seen, last_seen: when
    the first and the last story were published, or first seen if that is not known. span_hours: the time between these.
    heat: how hot the event is at the time of the question; one outlet that tells of it now counts 1, and half as much
    after each half-life. turns: on whose word the event rests, and rested before, the latest first; empty if no story
    says so clearly. first: the name of the outlet that had it first, by the evidence; empty if that is open.
    citation: the latest denial if there is one, otherwise the evidence of the story with the headline.
    """

    id: str
    headline: str
    headline_id: str
    people: tuple[TaggedPerson, ...]
    outlets: tuple[str, ...]
    first_seen: datetime
    last_seen: datetime
    span_hours: float
    size: int
    heat: float
    turns: tuple[Turn, ...] = ()
    first: str = ""
    citation: Citation | None = None


@dataclass(frozen=True, slots=True)
class PageRecord:
    """What the page log knows of a URL, which may be that of a page, a feed, a sitemap or a listing.

    url: canonical; the key of the record. address: the URL to request, if it differs from `url`; else empty. story: the
    id of the story at this URL; None if there was none. content_hash: that of the last response. next_due: when it may
    be requested again; None if it is dead. failures: how many in a row. dead: why it is not requested again; None while
    it lives. outcome: "new", "changed", "unchanged", "quarantined" or the reason of a drop. absences: fetches that
    found the story gone, the oldest first.
    """

    url: str
    site: str
    first_seen: datetime
    checked: datetime | None = None
    story: str | None = None
    etag: str | None = None
    last_modified: str | None = None
    content_hash: str | None = None
    published: datetime | None = None
    listed: datetime | None = None
    failures: int = 0
    next_due: datetime | None = None
    dead: str | None = None
    outcome: str | None = None
    address: str = ""
    absences: tuple[Absence, ...] = ()


_ADAPTERS: dict[type[Any], "TypeAdapter[Any]"] = {}  # building an adapter takes milliseconds, using it microseconds


def _adapter(kind: type[Any]) -> "TypeAdapter[Any]":
    from pydantic import TypeAdapter  # takes longer to import than most work that does not need it

    if kind not in _ADAPTERS:
        _ADAPTERS[kind] = TypeAdapter(kind)
    return _ADAPTERS[kind]


def to_dict(thing: Any) -> dict[str, Any]:
    """A dataclass as JSON values. Datetimes are in ISO 8601, with "Z" for UTC."""
    fields: dict[str, Any] = _adapter(type(thing)).dump_python(thing, mode="json")
    return fields


def to_json(thing: Any) -> str:
    """The JSON object of `to_dict`, in a quarter of the time. Raises ValueError if a text has a lone surrogate."""
    return _adapter(type(thing)).dump_json(thing).decode()


def from_dict(kind: type[T], fields: Mapping[str, Any]) -> T:
    """The dataclass that `to_dict` turned into these fields. Unknown fields are ignored.

    Raises pydantic.ValidationError, which is a ValueError, if a field is missing or of the wrong type.
    """
    thing: T = _adapter(kind).validate_python(dict(fields))
    return thing


def from_json(kind: type[T], objects: Iterable[str | bytes]) -> list[T]:
    """The same for JSON objects that `to_json` wrote, in a third of the time. Raises ValueError."""
    read: Callable[[str | bytes], T] = _decoder(kind).decode  # type: ignore[arg-type]  # classes are hashable
    return [*map(read, objects)]


def from_stored(kind: type[T], fields: Mapping[str, Any]) -> T:
    """The same for fields that `to_dict` wrote, in half the time of `from_dict`. Raises ValueError."""
    from msgspec import convert

    return convert(fields, kind, strict=False)


@cache
def _decoder(kind: type[Any]) -> "Decoder[Any]":
    from msgspec.json import Decoder

    return Decoder(kind, strict=False)
