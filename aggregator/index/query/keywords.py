"""The table of the keyword fields of a story. The query language, both indexes and every interface read it."""

from collections.abc import Callable
from typing import Literal, NamedTuple

from aggregator.index.query.site_addresses import SITE_ALIASES
from aggregator.utils.languages import language_code

# A filter says when a story appeared, where, with which detail, or how it is marked. See `filter_kinds.py`.
FilterKind = Literal["time", "source", "detail", "mark"]


class KeywordField(NamedTuple):
    """A field whose values are compared as a whole. A new one needs a new schema in both indexes."""

    preposition: str  # before the value, in the description of a query
    aliases: tuple[str, ...] = ()  # the names that other programs use
    normalize: Callable[[str], str] = str  # turns a typed value into the stored one
    is_counted: bool = False  # both indexes can count its values
    is_free_text: bool = False  # outlets write it as they like, so capitals and accents don't matter
    is_single_word: bool = False  # `site:(a b)` means a OR b, and not the value "a b"
    is_single_valued: bool = False  # it is an attribute of `Story` with one value; all PLAIN_FIELDS are
    is_person: bool = False  # a typed value is the name of a person
    label: str = ""  # before a value in the chip of a filter; by default the field's name
    facet_heading: str = ""  # a counted field with a heading is a facet of the search
    filter_kind: FilterKind | None = "detail"  # None if it says whom or what a story is about


# Each of these is an attribute of `Story` that holds one string or None. Imports and exports have them too.
PLAIN_FIELDS = {
    "language": KeywordField(
        "in",
        ("lang",),
        language_code,
        is_counted=True,
        is_single_word=True,
        facet_heading="Language",
        filter_kind="source",
    ),
    "kind": KeywordField(
        "of the kind", normalize=str.lower, is_counted=True, is_single_word=True, facet_heading="Kind"
    ),
    "section": KeywordField("in the section", ("category",), is_free_text=True),
}
# Filters and facets are listed in this order. So are the filters in the key of a search that a reader follows.
KEYWORDS = {
    "celebrity": KeywordField(
        "with", ("person", "people", "who"), is_counted=True, is_person=True, facet_heading="People", filter_kind=None
    ),
    "about": KeywordField("about", is_person=True, filter_kind=None),
    "site": KeywordField(
        "at",
        SITE_ALIASES,
        str.lower,
        is_counted=True,
        is_single_word=True,
        is_single_valued=True,
        label="outlet",
        facet_heading="Outlets",
        filter_kind="source",
    ),
    "author": KeywordField("by", ("by", "writer"), is_counted=True, facet_heading="Authors"),
    "cites": KeywordField(
        "crediting", is_counted=True, label="credits", facet_heading="Credited outlets", filter_kind="mark"
    ),
    **{name: field._replace(is_single_valued=True) for name, field in PLAIN_FIELDS.items()},
    "happening": KeywordField(
        "on the topic", is_counted=True, is_single_word=True, label="topic", facet_heading="Topics", filter_kind=None
    ),
    "is": KeywordField("marked as", is_single_word=True, filter_kind="mark"),
    "name": KeywordField("with", is_counted=True, filter_kind=None),
    "cluster": KeywordField("of", is_counted=True, is_single_word=True, is_single_valued=True, filter_kind=None),
    "thread": KeywordField("of", is_counted=True, is_single_word=True, is_single_valued=True, filter_kind=None),
}
FREE_TEXT_FIELDS = frozenset(name for name, field in KEYWORDS.items() if field.is_free_text)
SINGLE_VALUED_FIELDS = tuple(name for name, field in KEYWORDS.items() if field.is_single_valued)
FACET_HEADINGS = {name: field.facet_heading for name, field in KEYWORDS.items() if field.facet_heading}
