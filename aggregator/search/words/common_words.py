"""The most common words of recent stories. A misspelt word is compared with them before the whole vocabulary.

The list is in the key-value store, so it is the same on every backend. It has one entry for each first letter, and a
search reads only the entry that it needs.
"""

import logging
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime, timedelta
from itertools import islice

from rapidfuzz.distance import OSA

from aggregator.errors import AggregatorError
from aggregator.index import Index
from aggregator.index.query import states
from aggregator.index.query.analysis import (
    MIN_FUZZY_CHARS,
    allowed_edits,
    fuzzy_matches,
    prepare_text,
    stem,
    word_analyzer,
    words,
)
from aggregator.index.query.nodes import Between, Everything, Exact, Not, all_of
from aggregator.utils.store.entries import MAX_VALUE_BYTES
from aggregator.utils.store.table import EntryTable

log = logging.getLogger(__name__)
KIND = "common-words"
COMMON_WORDS = EntryTable[str].of_field(KIND, "words")  # by first letter, separated by spaces
_UPDATE_DAY = EntryTable[str].of_field(KIND, "day")
_LAST_UPDATE = "last-update"  # the key of the only entry that holds no words
MAX_WORDS = 50_000
MIN_STORIES_PER_WORD = 2  # a word that only one story has may be misspelt itself
MIN_STORIES = 5_000  # in the last MAX_SAMPLE_DAYS; with fewer, no list is made
SAMPLE_STORIES, MAX_SAMPLE_DAYS = 20_000, 365
MAX_CORRECTIONS = 3
_MAX_LIST_BYTES = MAX_VALUE_BYTES - 100  # leaves room for the JSON around the words


def find_corrections(index: Index, text: str) -> Sequence[str]:
    """Return the common words that are closest in spelling to a word, the most common first.

    The result is empty if none is close enough.
    """
    terms, edits = words(text), allowed_edits(text)
    if len(terms) != 1 or not edits:
        return ()
    word = terms[0].text
    common_words = COMMON_WORDS.get(index, word[0])
    if common_words is None:
        return ()
    distances = {
        similar: OSA.distance(word, similar)
        for similar in fuzzy_matches(word, common_words.split(), edits)
        if similar != word
    }
    smallest = min(distances.values(), default=0)
    return [similar for similar, distance in distances.items() if distance == smallest][:MAX_CORRECTIONS]


def update_common_words(index: Index, now: datetime) -> None:
    """Count the words of the newest stories, at most once a day. Call it after adding stories.

    A small index gets no list, because its whole vocabulary is quick to compare. A failure is only logged.
    """
    today = now.date().isoformat()
    try:
        last_update = _UPDATE_DAY.get_versioned(index, _LAST_UPDATE)
        if last_update and last_update.record == today:
            return
        start, stories = _choose_sample(index, now)
        if last_update is None and stories < MIN_STORIES:
            return
        if _UPDATE_DAY.put_if_unchanged(index, _LAST_UPDATE, today, last_update):  # only one process succeeds
            _store_list(index, islice(_rank_words(_count_words(index, start)), MAX_WORDS))
    except AggregatorError as error:
        log.warning("could not update the list of common words; searches work without it: %s", error)


def _choose_sample(index: Index, now: datetime) -> tuple[datetime, int]:
    """Return the start of the shortest run of recent days with SAMPLE_STORIES stories, and how many it has."""
    boundaries = [now - timedelta(days=days) for days in range(MAX_SAMPLE_DAYS, -1, -1)]
    stories = 0
    for days, count in enumerate(reversed(index.timeline(Everything(), boundaries)), start=1):
        stories += count
        if stories >= SAMPLE_STORIES:
            return now - timedelta(days=days), stories
    return boundaries[0], stories


def _count_words(index: Index, start: datetime) -> Counter[str]:
    """Count, for each word, the stories since *start* that have it. Duplicates don't count."""
    counts: Counter[str] = Counter()
    for story in index.scan_fields(all_of(Between(start), Not(Exact("is", states.COPY))), ("title", "body")):
        counts.update(set(word_analyzer().analyze(prepare_text(f"{story['title']} {story['body']}"))))
    return counts


def _rank_words(counts: Counter[str]) -> Iterator[str]:
    """Yield the words that can serve as spelling corrections, the most common first. Numbers and stop words cannot."""
    for word, stories in sorted(counts.items(), key=lambda pair: (-pair[1], pair[0])):
        if stories >= MIN_STORIES_PER_WORD and len(word) >= MIN_FUZZY_CHARS - 1 and stem(word).isalpha():
            yield word


def _store_list(index: Index, ranked: Iterable[str]) -> None:
    by_initial: dict[str, list[str]] = defaultdict(list)
    for word in ranked:
        by_initial[word[0]].append(word)
    for initial, with_initial in by_initial.items():
        _store_entry(index, initial, with_initial)
    for entry in COMMON_WORDS.read_versioned(index):
        if entry.key != _LAST_UPDATE and entry.key not in by_initial:
            COMMON_WORDS.delete_if_unchanged(index, entry)


def _store_entry(index: Index, initial: str, ranked: Sequence[str]) -> None:
    """Store the ranked words for one initial letter in the key-value store, leaving out those that don't fit."""
    encoded = f"{' '.join(ranked)} ".encode()
    text = encoded[:_MAX_LIST_BYTES].rpartition(b" ")[0].decode()
    COMMON_WORDS.put(index, initial, text)
