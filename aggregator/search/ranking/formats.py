"""Recognises a site's recurring formats, such as a daily quiz or birthday galleries, from its own headlines."""

import re
from collections import defaultdict
from collections.abc import Sequence
from datetime import timedelta
from functools import lru_cache
from itertools import pairwise

from aggregator.clusters.words import CACHE_SIZE
from aggregator.happenings.news import title_mentions
from aggregator.index import Index, Search
from aggregator.index.query.nodes import Between, Exact, Node, Phrase, all_of, any_of
from aggregator.model import Story
from aggregator.search.headlines.wording import MAX_CHARS

LOOKBACK = timedelta(weeks=5)  # long enough for a weekly column
MIN_DAYS = 4
MIN_EDGE_SHARE = 0.4  # a topic such as "White House" stands anywhere in a headline, and a format keeps its place
MAX_HAPPENING_SHARE = 0.1  # "dead at 80" recurs too
MAX_COMPARED = 300  # the newest headlines with one of the phrases
NUMBER = "0"  # stands for any number
_WORD = re.compile(r"\w+(?:'\w+)?")

WordPair = tuple[str, str]


def find_formats(index: Index, stories: Sequence[Story]) -> set[str]:
    """Return the ids of those stories that belong to a recurring format, such as a daily quiz.

    A format is a pair of words, not a name, with which one site begins or ends headlines on many days, and under
    which hardly anything happens. A story that has a happening never belongs to one. This takes one query.
    """
    edges = {story.id: _edges(story) for story in stories if not story.happenings}
    stories = [story for story in stories if edges.get(story.id)]
    if not stories:
        return set()
    pairs_by_site: dict[str, set[WordPair]] = defaultdict(set)
    for story in stories:
        pairs_by_site[story.site] |= edges[story.id]
    times = [story.time for story in stories]
    period = Between(min(times) - LOOKBACK, max(times) + timedelta(days=1))
    similar = any_of(_match_pairs(site, pairs) for site, pairs in pairs_by_site.items())
    uses: dict[tuple[str, WordPair], list[Story]] = defaultdict(list)
    for hit in index.search(Search(all_of(period, similar), "newest", MAX_COMPARED, headlines_only=True)).hits:
        for pair in pairs_by_site[hit.story.site].intersection(_word_pairs(hit.story.title)):
            uses[hit.story.site, pair].append(hit.story)
    return {story.id for story in stories if any(_is_format(pair, uses[story.site, pair]) for pair in edges[story.id])}


def _is_format(pair: WordPair, uses: Sequence[Story]) -> bool:
    """Return whether a word pair marks a recurring format: it begins or ends a site's headlines on many days.

    It must seldom stand elsewhere in a headline, and few of those stories may have a happening.
    uses: the stories of one site whose headline has the pair anywhere.
    """
    at_edge = [story for story in uses if pair in _outer_pairs(story.title)]
    return (
        len({story.time.date() for story in at_edge}) >= MIN_DAYS
        and len(at_edge) >= MIN_EDGE_SHARE * len(uses)
        and sum(bool(story.happenings) for story in at_edge) <= MAX_HAPPENING_SHARE * len(at_edge)
    )


def _match_pairs(site: str, pairs: set[WordPair]) -> Node:
    texts = {" ".join(word for word in pair if word != NUMBER) for pair in pairs}
    return all_of(Exact("site", site), any_of(Phrase(text, field="title") for text in sorted(texts)))


def _edges(story: Story) -> set[WordPair]:
    """Return the first two and the last two words of the headline, leaving out a pair with part of a name."""
    names = (*(mention.text for mention in title_mentions(story)), *(person.name for person in story.names))
    name_words = set(_words(" ".join(names)))
    return {pair for pair in _outer_pairs(story.title) if name_words.isdisjoint(pair) and pair != (NUMBER, NUMBER)}


def _outer_pairs(title: str) -> tuple[WordPair, ...]:
    pairs = _word_pairs(title)
    return (*pairs[:1], *pairs[-1:])


@lru_cache(maxsize=CACHE_SIZE)
def _word_pairs(title: str) -> tuple[WordPair, ...]:
    return tuple(pairwise(_words(title)))


def _words(text: str) -> list[str]:
    words = _WORD.findall(text[:MAX_CHARS].lower().replace("’", "'"))
    return [NUMBER if word[0].isdigit() else word.removesuffix("'s") for word in words]
