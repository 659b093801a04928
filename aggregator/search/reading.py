"""Reads what somebody typed into a search: an address, a headline, or words that may name a time or an outlet."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from aggregator.index import Index, Search
from aggregator.index.queries.analysis import stems, words
from aggregator.index.queries.fields import FIELDS, Lookup
from aggregator.index.queries.nodes import (
    And,
    Constant,
    Exact,
    Node,
    Phrase,
    Preferring,
    Words,
    any_of,
    both,
    conditions,
)
from aggregator.index.queries.query import MOST_CHARS, Parsed, parse
from aggregator.index.queries.typed import MOST_TYPED, QUOTES
from aggregator.search.address import at_address
from aggregator.search.sites import form
from aggregator.search.times import doubtful, parted
from aggregator.text.languages import language_code

HEADLINE = 5  # least words of a headline that somebody pasted
ITSELF = 40.0  # added to the score of the story with this headline; more than any words give
LONGEST = 4  # words of a name
_EITHER = re.compile(r"\beither (?=.+ or )", re.IGNORECASE)
_SIDE = re.compile(r",? or |, (?=.* or )")
_OUTLET = re.compile(r"\s[|–—·-]\s[^|–—·]+$")  # what the title of a browser's tab has after the headline
_GROUPING = re.compile(r"[\"“”„«»():]|\b(?:AND|OR|NOT)\b")
_PHRASE = re.compile(r"\"([^\"]+)\"")
_FIELD = re.compile(rf"\b(?:{'|'.join(FIELDS)}):\S", re.IGNORECASE)
_BY = re.compile(r"^by ", re.IGNORECASE)
_NOT = re.compile(r"(?<=\w) not (?=\w)")
_LANGUAGE = re.compile(r"(.+) (?:in|en|auf) (\w+)", re.IGNORECASE)
_BEFORE = frozenset(("on", "at", "in", "from", "by"))  # words that may stand before the name of an outlet


@dataclass(frozen=True, slots=True)
class Read:
    """A query as it was typed. headline: finds the stories that have it as their headline; None if none has."""

    parsed: Parsed
    headline: Phrase | None = None

    def ranked(self, node: Node) -> Node:
        """The node, by which a story whose headline was pasted comes first."""
        return Preferring(node, (Constant(self.headline, ITSELF),)) if self.headline else node


def read(text: str, index: Index, lookup: Lookup, *, is_literal: bool = False) -> Read:
    """The query. The words of a stored headline are only words, whatever operators or times they may be elsewhere."""
    if found := at_address(text, index):
        return Read(found)
    for pasted in dict.fromkeys((text[:MOST_CHARS], _OUTLET.sub("", text[:MOST_CHARS]))):
        spelt = [pasted[term.start : term.end] for term in words(pasted)]
        headline = Phrase(" ".join(spelt), field="title")
        if len(spelt) >= HEADLINE and not _FIELD.search(pasted) and index.search(Search(headline, limit=0)).total:
            return Read(Parsed(Words(headline.text)), headline)
    parsed = parse(text, lookup) if is_literal else timely(text, lookup, typed)
    return Read(replace(parsed, notes=(*parsed.notes, *_too_common(text))))


def _too_common(text: str) -> Iterator[str]:
    """A sentence on each phrase in quotes of which only one word is searched for, because the others are too common."""
    for phrase in _PHRASE.findall(text.translate(QUOTES)):
        spelt, stemmed = words(phrase), stems(phrase)
        if len(spelt) > 1 and len(stemmed) == 1:
            word = phrase[stemmed[0].start : stemmed[0].end]
            yield f"Of {phrase!r} only {word!r} is looked for; the other words are in every story."


def timely(text: str, lookup: Lookup, read: Callable[[str, Lookup], Parsed]) -> Parsed:
    """The query, limited to the time that its words name. read: the function that reads the other words."""
    if found := parted(text, lookup.when):
        return found.narrowed(read(found.rest, lookup))
    parsed = read(text, lookup)
    return replace(parsed, notes=(*parsed.notes, *doubtful(text, lookup.when)))


def typed(text: str, lookup: Lookup) -> Parsed:
    """The query. Several words on a side of an "or" belong together: "ferry or smoked eel" are two things.

    A single word after it belongs to the word before: "jlo divorce or breakup".
    """
    text = _excluding(_EITHER.sub("", text), lookup)
    first, *others = _SIDE.split(text.strip())
    if others and (" " not in first or all(" " in side for side in others)):
        return sided(text, lookup) or parse(text, lookup)
    return parse(text, lookup)


def _excluding(text: str, lookup: Lookup) -> str:
    """The query with a minus for "not" before a known name: "zora quill not milo vance". After "is" or "did", or in
    quotes, it is a word."""
    found = _NOT.search(text)
    if found is None or lookup.people is None or '"' in text or len(text.split()) > MOST_TYPED:
        return text
    from aggregator.people.english import FUNCTION_WORDS  # takes longer to import than most queries to read

    before, after = text[: found.start()], text[found.end() :]
    following = after.split()[:LONGEST]
    is_name = any(lookup.people(" ".join(following[:size])) for size in range(len(following), 0, -1))
    return f"{before} -{after}" if is_name and before.split()[-1].lower() not in FUNCTION_WORDS else text


def sided(text: str, lookup: Lookup) -> Parsed | None:
    """The query with all words on each side of an "or" together. None if it has other signs that group words."""
    sides = _SIDE.split(text.strip())
    if len(sides) < 2 or _GROUPING.search(text) or not all(sides):
        return None
    return parse(" or ".join(f"({side})" for side in sides), lookup)


def placed(parsed: Parsed, known: Mapping[str, Sequence[str]]) -> Parsed | None:
    """The query with the name of an outlet, at the end or the beginning of its words, as a condition.

    known: the sites by name, as `by_name` gives them. None if none has such a name.
    """
    node, others = _parted(parsed)
    if node is None:
        return None
    for name, rest in _divided(node.text.split()):
        if sites := known.get(form(name)):
            if rest and rest[-1].lower() in _BEFORE:
                rest = rest[:-1]
            parts = (*([Words(" ".join(rest))] if rest else []), any_of(Exact("site", one) for one in sites), *others)
            note = f"{name!r} was taken for the outlet; in quotes it is looked for as words."
            return replace(parsed, node=And(parts) if len(parts) > 1 else parts[0], notes=(*parsed.notes, note))
    return None


def written_in(parsed: Parsed) -> Parsed | None:
    """The query with the language at the end of its words as a condition: "ferry in spanish". None if it has none."""
    node, others = _parted(parsed)
    found = _LANGUAGE.fullmatch(node.text) if node else None
    if found is None or (code := language_code(found[2])) == found[2].lower():
        return None
    note = f"{found[2]!r} was taken for the language of the stories; in quotes it is looked for as a word."
    return replace(parsed, node=both(Words(found[1]), Exact("language", code), *others), notes=(*parsed.notes, note))


def signed(parsed: Parsed, index: Index) -> Parsed | None:
    """The query with its words as the name of an author: "by ada lind". None if nobody of that name wrote a story."""
    node, others = _parted(parsed)
    name = _BY.sub("", node.text) if node else ""
    author = Exact("author", name)
    if not name or not index.search(Search(author, limit=0)).total:
        return None
    note = f"No story has all these words, so {name!r} was taken for the author."
    return replace(parsed, node=both(author, *others), notes=(*parsed.notes, note))


def _parted(parsed: Parsed) -> tuple[Words | None, Sequence[Node]]:
    """The plain words at the beginning of a query, and its other parts. None for the words if there are none."""
    node, *others = conditions(parsed.node)
    is_plain = isinstance(node, Words) and not node.field and not parsed.has_operators
    return (node if is_plain and isinstance(node, Words) else None), others


def _divided(spelt: list[str]) -> Iterator[tuple[str, list[str]]]:
    """Words that may be the name of an outlet, the longest first, and the others."""
    for size in range(min(LONGEST, len(spelt)), 0, -1):
        yield " ".join(spelt[-size:]), spelt[:-size]
        yield " ".join(spelt[:size]), spelt[size:]
