"""Parses what a user typed: a URL, a headline, or words that may name a time, an outlet, a language or an author."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from aggregator.clusters.threads.records import current_thread_id
from aggregator.index import Index, Search
from aggregator.index.query.analysis import split_words, stems
from aggregator.index.query.fields import FIELDS, Lookup
from aggregator.index.query.nodes import (
    And,
    Constant,
    Exact,
    Node,
    Phrase,
    Preferring,
    Words,
    all_of,
    any_of,
    conditions,
    map_children,
)
from aggregator.index.query.normalize import MAX_KEYWORD_QUERY_WORDS, QUOTES
from aggregator.index.query.parser import MAX_QUERY_CHARS, MAX_TERMS, ParsedQuery, parse
from aggregator.index.query.rosters import quote_roster_names
from aggregator.people.english import FUNCTION_WORDS
from aggregator.search.interpretation.urls import parse_url_query
from aggregator.search.names.name_recognition import NameRecogniser
from aggregator.search.sites import normalise_name
from aggregator.search.words.instructions import asks_for_everything
from aggregator.search.words.times import When, note_ambiguous_date, split_time
from aggregator.search.words.titles import PrintedPhrase, find_phrase
from aggregator.search.words.topics import find_synonyms
from aggregator.utils.languages import language_code

MIN_HEADLINE_WORDS = 5  # a shorter query is not treated as a pasted headline
MIN_SENTENCE_WORDS = 8  # a story may print a shorter query by chance: "zora quill was seen on friday"
MIN_WORDS_BEFORE_STOP = 4  # but nobody types a full stop after a query
SENTENCE_NOTE = "A story prints this sentence, so all of it was searched for as plain words."
PASTED_HEADLINE_SCORE = 40.0  # added to the score of the story with this headline; more than any words give
MAX_COMPARED_HEADLINES = 5
MAX_NAME_WORDS = 4
_EITHER = re.compile(r"\beither (?=.+ or )", re.IGNORECASE)
_ALTERNATIVE_SEPARATOR = re.compile(r",? or |, (?=.* or )")
_TAB_TITLE_SUFFIX = re.compile(r"\s[|–—·-]\s[^|–—·]+$")  # what the title of a browser's tab has after the headline
_GROUPING = re.compile(r"[\"“”„«»():]|\b(?:AND|OR|NOT)\b")
_FIELD = re.compile(rf"\b(?:{'|'.join(FIELDS)}):\S", re.IGNORECASE)
_SYNTAX = re.compile(r'["()*~^|]|:\S|(?<!\S)[-+!–−]\S|\b(?:AND|OR|NOT)\b')
_ONE_PHRASE = re.compile(r'\s*"[^"]*"\s*')
_FULL_STOP = re.compile(r"""[.!]["'’)]*$""")
_BY = re.compile(r"^by ", re.IGNORECASE)
_NOT = re.compile(r"(?<=\w) not (?=\w)")
_LANGUAGE = re.compile(r"(.+) (?:in|en|auf) (\w+)", re.IGNORECASE)
_OUTLET_PREPOSITIONS = frozenset(("on", "at", "in", "from", "by"))  # words that may stand before the name of an outlet


@dataclass(frozen=True, slots=True)
class TypedQuery:
    """A parsed query.

    headline: matches the stories with this headline or sentence, if the user pasted one.
    phrase: how headlines print its words.
    """

    parsed: ParsedQuery
    headline: Phrase | None = None
    phrase: PrintedPhrase | None = None

    def with_phrase(self, phrase: PrintedPhrase | None) -> TypedQuery:
        """Return a copy of the query with this phrase attached.

        If the phrase is a title, the query becomes its plain words, even if they look like a time.
        """
        if phrase and phrase.is_title:
            return TypedQuery(ParsedQuery(Words(" ".join(split_words(phrase.text)))), phrase=phrase)
        return replace(self, phrase=phrase)

    def ranked(self, node: Node) -> Node:
        """Return the node with a bonus for the story whose headline was pasted, if one was."""
        return Preferring(node, (Constant(self.headline, PASTED_HEADLINE_SCORE),)) if self.headline else node


def parse_user_query(text: str, index: Index, lookup: Lookup, *, is_literal: bool = False) -> TypedQuery:
    """Parse a query. A stored headline or sentence is plain words, even if some look like operators or times."""
    if url_query := parse_url_query(text, index):
        return TypedQuery(url_query)
    for pasted in dict.fromkeys((text[:MAX_QUERY_CHARS], _TAB_TITLE_SUFFIX.sub("", text[:MAX_QUERY_CHARS]))):
        tokens = split_words(pasted)
        headline = Phrase(" ".join(tokens), field="title")
        may_be_headline = len(tokens) >= MIN_HEADLINE_WORDS and not _FIELD.search(pasted)
        may_be_headline &= not _ONE_PHRASE.fullmatch(pasted.translate(QUOTES))
        if may_be_headline and _is_stored_headline(headline, index) and not _find_byline(pasted, lookup):
            return TypedQuery(ParsedQuery(Words(headline.text)), headline)
    text = quote_roster_names(text, lookup)
    parsed = parse(text, lookup) if is_literal else parse_with_time(text, lookup, _parse_byline_or_words)
    if sentence := _find_stored_sentence(text[:MAX_QUERY_CHARS], parsed, index):
        return TypedQuery(ParsedQuery(Words(sentence.text), (SENTENCE_NOTE,)), sentence)
    return TypedQuery(replace(parsed, node=follow_merges(parsed.node, index)))


def find_typed_phrase(
    query: TypedQuery, text: str, index: Index, names: Callable[[], NameRecogniser]
) -> PrintedPhrase | None:
    """Return the query as a phrase that headlines print, or None if they don't.

    Only a query that consists of plain words and names nobody is looked up.
    """
    words = split_words(text[:MAX_QUERY_CHARS])
    is_words = not _SYNTAX.search(text.translate(QUOTES)) and not isinstance(query.parsed.node, Exact)
    if not is_words or len(text) > MAX_QUERY_CHARS or not stems(text) or names().has_person(words):
        return None
    phrase = find_phrase(index, text)
    if phrase is None or (phrase.is_title and not names().is_unknown_name(text)):
        return phrase
    if not isinstance(query.parsed.node, Words) or find_synonyms(text):  # a topic's other words are as good
        return None
    return replace(phrase, is_title=False)


def _parse_byline_or_words(text: str, lookup: Lookup) -> ParsedQuery:
    """Parse "by NAME" as `author:NAME` if an author has that name, and any other text as ordinary words."""
    authors = _find_byline(text[:MAX_QUERY_CHARS], lookup)
    if not 0 < len(authors) <= MAX_TERMS:
        return parse_words(text, lookup)
    note = f"Showing stories by the author {_BY.sub('', text)}. Put the words in quotes to search for them."
    return ParsedQuery(any_of(Exact("author", author) for author in authors), (note,))


def _find_byline(text: str, lookup: Lookup) -> tuple[str, ...]:
    return lookup.authors(_BY.sub("", text)) if lookup.authors and _BY.match(text) and stems(text) else ()


def _is_stored_headline(headline: Phrase, index: Index) -> bool:
    """Return whether a stored story has this headline, including any "OR" or "NOT" in it.

    A phrase ignores stop words, so "A OR B" would otherwise be taken for the headline "A and B".
    """
    operators = {word.lower() for word in headline.text.split() if word in ("OR", "NOT")}
    hits = index.search(Search(headline, limit=MAX_COMPARED_HEADLINES)).hits
    return any(operators.issubset(split_words(hit.story.title.lower())) for hit in hits)


def _find_stored_sentence(text: str, parsed: ParsedQuery, index: Index) -> Phrase | None:
    """Return the query as an exact phrase if it is a sentence that a story prints, or else None.

    This applies only if the parser has taken some of the sentence for a time or an operator.
    """
    text = text.translate(QUOTES).strip()
    tokens = split_words(text)
    min_words = MIN_WORDS_BEFORE_STOP if _FULL_STOP.search(text) else MIN_SENTENCE_WORDS
    if len(tokens) < min_words or _FIELD.search(text) or _ONE_PHRASE.fullmatch(text):
        return None
    sentence = Phrase(" ".join(tokens[:MAX_TERMS]), is_exact=True, has_spellings=False)
    if parsed.node == Words(sentence.text) or not stems(sentence.text):
        return None
    return sentence if index.search(Search(sentence, limit=0, deduplicated=False)).total else None


def follow_merges(node: Node, index: Index) -> Node:
    """Return the query with the current ids of its events and threads, so that old links and watches keep working."""
    match node:
        case Exact("thread", id):
            return Exact("thread", current_thread_id(index, id))
        case Exact("cluster", id):
            (story,) = index.get([id])
            return Exact("cluster", story.event_id if story else id)
    return map_children(node, lambda child: follow_merges(child, index))


def parse_with_time(text: str, lookup: Lookup, parse_rest: Callable[[str, Lookup], ParsedQuery]) -> ParsedQuery:
    """Parse a query, limited to the time that its words name. parse_rest: parses the other words."""
    if timed := split_time(text, lookup.when):
        return timed.narrowed(parse_rest(timed.rest, lookup), lookup.zone)
    parsed = parse_rest(text, lookup)
    return replace(parsed, notes=(*parsed.notes, *note_ambiguous_date(text, lookup.when)))


def parse_words(text: str, lookup: Lookup) -> ParsedQuery:
    """Parse a query. Several words on each side of "or" belong together: "ferry or smoked eel" are two things.

    A single word after "or" is an alternative to the word before it: "jlo divorce or breakup".
    """
    text = _replace_not(_EITHER.sub("", text), lookup)
    first, *others = _ALTERNATIVE_SEPARATOR.split(text.strip())
    if others and (not _has_several_words(first) or all(map(_has_several_words, others))):
        return parse_alternatives(text, lookup) or parse(text, lookup)
    return parse(text, lookup)


def _has_several_words(text: str) -> bool:
    """Stop words don't count, so that "the hotel" is read like "hotel"."""
    return sum(1 for word in text.split() if stems(word)) > 1


def _replace_not(text: str, lookup: Lookup) -> str:
    """Replace "not" before a known name by a minus: "zora quill not milo vance".

    After "is" or "did", or in quotes, it stays a word.
    """
    match = _NOT.search(text)
    if match is None or lookup.people is None or '"' in text or len(text.split()) > MAX_KEYWORD_QUERY_WORDS:
        return text

    before, after = text[: match.start()], text[match.end() :]
    following = after.split()[:MAX_NAME_WORDS]
    is_name = any(lookup.people(" ".join(following[:size])) for size in range(len(following), 0, -1))
    return f"{before} -{after}" if is_name and before.split()[-1].lower() not in FUNCTION_WORDS else text


def parse_alternatives(text: str, lookup: Lookup) -> ParsedQuery | None:
    """Parse a query with the words on each side of "or" grouped. None if it has its own grouping."""
    sides = _ALTERNATIVE_SEPARATOR.split(text.strip())
    if len(sides) < 2 or _GROUPING.search(text) or not all(sides):
        return None
    return parse(" or ".join(f"({side})" for side in sides), lookup)


def extract_outlet(parsed: ParsedQuery, sites_by_name: Mapping[str, Sequence[str]]) -> ParsedQuery | None:
    """Turn an outlet's name at the start or end of a query into a filter, or return None if there is none.

    sites_by_name: the result of `sites.map_names_to_sites`.
    """
    node, others = _split_plain_words(parsed)
    found = _find_outlet(node.text, sites_by_name) if node else None
    if found is None:
        return None
    name, sites, rest = found
    remaining_words = [Words(rest)] if rest else []
    parts = (*remaining_words, any_of(Exact("site", site) for site in sites), *others)
    note = f"Filtered by the outlet {name}. Put it in quotes to search for the words."
    return replace(parsed, node=And(parts) if len(parts) > 1 else parts[0], notes=(*parsed.notes, note))


def remove_outlet(
    text: str, sites_by_name: Mapping[str, Sequence[str]], when: When
) -> tuple[str, Sequence[str]] | None:
    """Return a query without the outlet that it names, and the outlet's sites. A time stays in the query.

    Returns None unless the query is plain words with such a name at their start or end.
    """
    timed = split_time(text, when)
    words, time = (timed.rest, timed.expression) if timed else (text, "")
    found = None if _SYNTAX.search(words.translate(QUOTES)) else _find_outlet(words, sites_by_name)
    if found is None:
        return None
    _, sites, rest = found
    if asks_for_everything(rest):
        rest = ""
    return f"{rest} {time}".strip(), sites


def _find_outlet(text: str, sites_by_name: Mapping[str, Sequence[str]]) -> tuple[str, Sequence[str], str] | None:
    """Return the outlet's name at the start or end of the words, its sites, and the other words."""
    for name, rest in _outlet_candidates(text.split()):
        if sites := sites_by_name.get(normalise_name(name)):
            if rest and rest[-1].lower() in _OUTLET_PREPOSITIONS:
                rest = rest[:-1]
            return name, sites, " ".join(rest)
    return None


def extract_language(parsed: ParsedQuery) -> ParsedQuery | None:
    """Turn a language at the end of a query ("ferry in spanish") into a filter, or return None if there is none."""
    node, others = _split_plain_words(parsed)
    match = _LANGUAGE.fullmatch(node.text) if node else None
    if match is None or (code := language_code(match[2])) == match[2].lower():
        return None
    note = f"Filtered by the language {match[2]}. Put it in quotes to search for the word."
    return replace(parsed, node=all_of(Words(match[1]), Exact("language", code), *others), notes=(*parsed.notes, note))


def extract_author(parsed: ParsedQuery, index: Index) -> ParsedQuery | None:
    """Turn a query such as "by ada lind" into an author filter, or return None if no story has that author."""
    node, others = _split_plain_words(parsed)
    name = _BY.sub("", node.text) if node else ""
    author = Exact("author", name)
    if not name or not index.search(Search(author, limit=0)).total:
        return None
    note = f"No story has all these words. Showing stories by the author {name}."
    return replace(parsed, node=all_of(author, *others), notes=(*parsed.notes, note))


def _split_plain_words(parsed: ParsedQuery) -> tuple[Words | None, Sequence[Node]]:
    """Return the plain words at the start of a query, or None if it has none, and its other conditions."""
    node, *others = conditions(parsed.node)
    if isinstance(node, Words) and not node.field and not parsed.has_operators:
        return node, others
    return None, others


def _outlet_candidates(tokens: list[str]) -> Iterator[tuple[str, list[str]]]:
    """Yield each run of words at either end that may name an outlet, longest first, with the remaining words."""
    for size in range(min(MAX_NAME_WORDS, len(tokens)), 0, -1):
        yield " ".join(tokens[-size:]), tokens[:-size]
        yield " ".join(tokens[:size]), tokens[size:]
