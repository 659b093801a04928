"""Tells a wrapper around both the story and its teasers from a list of teasers alone."""

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import dropwhile, islice

from aggregator.reading.body.other_stories import (
    MAX_CARD_WORDS,
    MAX_SUMMARY_WORDS,
    TEASER_LINK_DENSITY,
    is_linked_heading,
)
from aggregator.reading.markup.blocks import Block, DomNode, ends_sentence

MIN_SURPLUS_WORDS = 16  # fewer may be a caption


def find_wrappers(prose: Sequence[Block]) -> set[DomNode]:
    """Return the nodes that may hold the story: they have more prose than stands between the headline and them."""
    words_inside = _count_words_inside(prose)
    wrappers = set()
    for node, words_before in _count_words_before(prose).items():
        lead_words = min(words_before, MAX_SUMMARY_WORDS)  # a long text may continue the story
        if words_inside[node] >= lead_words + MIN_SURPLUS_WORDS:
            wrappers.add(node)
    return wrappers


def _count_words_inside(blocks: Sequence[Block]) -> Counter[DomNode]:
    words: Counter[DomNode] = Counter()
    for block in blocks:
        for node in block.node.path():
            words[node] += block.words
    return words


def _count_words_before(blocks: Sequence[Block]) -> dict[DomNode, int]:
    """Return how many words of these blocks stand before each node that holds one of them."""
    words_before: dict[DomNode, int] = {}
    total_words = 0
    for block in blocks:
        for node in block.node.path():
            words_before.setdefault(node, total_words)
        total_words += block.words
    return words_before


def find_own_prose(
    blocks: Sequence[Block], headline_path: set[DomNode], card_counts: Counter[DomNode]
) -> Iterator[Block]:
    """Yield the sentences after the headline that are not the excerpts of teasers.

    card_counts: the number of linked headlines in each node.
    """
    cards = {node for node, count in card_counts.items() if count == 1 and node.words <= MAX_CARD_WORDS} - headline_path
    nodes_with_prose: set[DomNode] = set()
    for box, sentences in _split_at_teasers(blocks, headline_path):
        has_only_teasers = box is not None and card_counts[box] > 1 and box not in nodes_with_prose
        for block in _skip_excerpt(sentences, box, has_only_teasers):
            if cards.isdisjoint(block.node.path()):
                nodes_with_prose.update(block.node.path())
                yield block


def _split_at_teasers(blocks: Sequence[Block], headline_path: set[DomNode]) -> list[tuple[DomNode | None, list[Block]]]:
    """Group the sentences after the headline. Each linked heading starts a group, which comes with its parent."""
    headline_only = headline_path - {node.parent for node in headline_path}
    from_headline = dropwhile(lambda block: headline_only.isdisjoint(block.node.path()), blocks)
    sentences: list[Block] = []
    groups: list[tuple[DomNode | None, list[Block]]] = [(None, sentences)]
    for block in islice(from_headline, 1, None):
        if is_linked_heading(block):
            sentences = []
            groups.append((block.node.parent, sentences))
        if block.link_density <= TEASER_LINK_DENSITY and ends_sentence(block.text):
            sentences.append(block)
    return groups


def _skip_excerpt(sentences: list[Block], box: DomNode | None, has_only_teasers: bool) -> list[Block]:
    """Return the sentences after the excerpt of a linked heading in *box*.

    An excerpt has one paragraph. In a box that has only teasers, it also has all those beside its heading.
    """
    if has_only_teasers:
        sentences = list(dropwhile(lambda block: block.node.parent is box, sentences))
    if box and sentences and box in sentences[0].node.path():
        return sentences[1:]
    return sentences
