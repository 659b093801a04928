"""Finds likely mistakes in the query of a new watch. Later they would go unnoticed, because no alert would come."""

from collections.abc import Callable, Iterator
from datetime import datetime
from difflib import get_close_matches

from aggregator.index import Index, Search
from aggregator.index.query.nodes import Exact, Node, Words, wanted_leaves, wanted_values
from aggregator.index.query.parser import ParsedQuery
from aggregator.people import Gazetteer
from aggregator.search.interpretation.attempts import has_words
from aggregator.search.interpretation.interpreting import interpret_query
from aggregator.search.names.name_recognition import NameRecogniser
from aggregator.search.names.name_titles import is_title
from aggregator.search.names.untagged import list_counters
from aggregator.search.words.titles import find_phrase
from aggregator.watch.query.parsing import WatchQuery


def query_warnings(index: Index, query: WatchQuery, gazetteer: Callable[[], Gazetteer], now: datetime) -> Iterator[str]:
    """Yield warnings about likely mistakes in the query of a new watch.

    They cover ambiguous and misspelt names, lists of names, unquoted titles, and unknown words and sites.
    """
    yield from (chip.namesakes for chip in query.chips if chip.is_used and chip.namesakes)
    if _is_list_of_names(query):
        yield "a story must name all of these people; for news about any of them, write OR between the names."
    if index.sites():
        yield from _title_warnings(index, query, gazetteer)
        yield from _word_warnings(index, query, gazetteer, now)
        yield from _site_warnings(index, query)
        yield from _untagged_warnings(index, query, gazetteer)


def _title_warnings(index: Index, query: WatchQuery, gazetteer: Callable[[], Gazetteer]) -> Iterator[str]:
    """Yield a warning to use quotes if the query's words look like a title, such as that of a show.

    A search recognises an unknown title by today's headlines. A watch doesn't, so that its meaning never changes.
    """
    words = query.text.split()
    if not isinstance(query.parsed, Words) or len(words) < 2 or query.synonyms:  # quotes would lose those
        return
    names = NameRecogniser(gazetteer())
    if any(name.end - name.start > 1 for name in (*names.find_names(words), *names.find_works(words))):
        return
    if (phrase := find_phrase(index, query.text)) and phrase.is_title:
        yield f'these words match anywhere in a story; to follow the title, put it in quotes: "{phrase.text}".'


def _is_list_of_names(query: WatchQuery) -> bool:
    """Return whether the query has several names with commas between them, which mean AND."""
    names = [chip for chip in query.chips if chip.is_used]
    return len(names) > 1 and "," in query.text and isinstance(query.parsed, Words)


def _word_warnings(index: Index, query: WatchQuery, gazetteer: Callable[[], Gazetteer], now: datetime) -> Iterator[str]:
    name_words = {*chip.text.split() for chip in query.chips if chip.is_used}
    known_words = name_words | {*use.text.split() for use in query.synonyms}
    other_words = [word for word in _required_words(query.parsed) if word not in known_words and not is_title(word)]
    unmatched = [word for word in other_words if not _has_matches(index, Words(word))]

    def is_in_index(*words: str) -> bool:
        return len(words) == 1 and set(words[0].split()).isdisjoint(unmatched)

    misspelt: set[str] = set()
    if unmatched and has_words(query.parsed):
        for chip in interpret_query(ParsedQuery(query.parsed), NameRecogniser(gazetteer()), now, (), is_in_index).names:
            if chip.meant:
                yield f"{chip.text!r} is not a known name; did you mean {chip.meant}?"
                misspelt.update(chip.text.split())
    for word in unmatched:
        if word not in misspelt:
            yield f"no story contains {word!r} yet; check the spelling."


def _site_warnings(index: Index, query: WatchQuery) -> Iterator[str]:
    for site in wanted_values(query.parsed, "site"):
        if _has_matches(index, Exact("site", site)):
            continue
        suggestions = get_close_matches(site, index.sites(), 1)
        ending = f"; did you mean {suggestions[0]}?" if suggestions else "."
        yield f"there is no story from the site {site!r} yet{ending}"


def _untagged_warnings(index: Index, query: WatchQuery, gazetteer: Callable[[], Gazetteer]) -> Iterator[str]:
    for count in list_counters(index, gazetteer, query.parsed, query.node):
        if headlines := count():
            yield f"{headlines.summary} This watch misses such headlines; search for {headlines.query} to check."


def _has_matches(index: Index, node: Node) -> bool:
    return index.search(Search(node, limit=0, deduplicated=False)).total > 0


def _required_words(node: Node) -> Iterator[str]:
    """Yield the words that a query looks for, without those that it excludes."""
    return (word for leaf in wanted_leaves(node) if isinstance(leaf, Words) for word in leaf.text.split())
