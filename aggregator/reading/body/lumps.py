"""Removes a *lump*: a block that repeats the story's paragraphs without markup, as for a tool that reads them aloud."""

from collections.abc import Sequence

from aggregator.reading.body.pruning import MAX_LABEL_WORDS
from aggregator.reading.markup.blocks import Block, count_words

MIN_REPEATED_PARAGRAPHS = 2
MIN_REPEATED_SHARE = 0.6  # of a lump's characters; pull quotes repeat less of their paragraph


def remove_lump(blocks: Sequence[Block]) -> Sequence[Block]:
    """Remove the longest block if it is a lump. Sentences that only the lump has keep their place in the story."""
    lump = max(blocks, key=lambda block: len(block.text), default=None)
    if lump is None:
        return blocks
    others = [block for block in blocks if block is not lump]
    repeated = {block.text for block in others if block.words > MAX_LABEL_WORDS and block.text in lump.text}
    repeated.discard(lump.text)
    paragraphs = {block.text for block in others if block.text in repeated and not _may_be_extract(block, lump)}
    if len(paragraphs) < MIN_REPEATED_PARAGRAPHS or sum(map(len, repeated)) < MIN_REPEATED_SHARE * len(lump.text):
        return blocks

    remaining: list[Block] = []
    rest = lump.text
    for block in others:
        if block.text in repeated and block.text in rest:
            skipped, _, rest = rest.partition(block.text)
            remaining += _as_paragraph(skipped.strip(), lump)
        else:  # a short line, such as a heading, may also be a phrase further on
            rest = rest.lstrip().removeprefix(block.text)
        remaining.append(block)
    return remaining + _as_paragraph(rest.strip(), lump)


def _as_paragraph(text: str, lump: Block) -> list[Block]:
    """Return a block for a part of the lump, unless that part is empty."""
    return [Block(text, count_words(text), 0.0, lump.node)] if text else []


def _may_be_extract(block: Block, lump: Block) -> bool:
    """Return whether the markup suggests that a block repeats part of a paragraph, as a pull quote or a key point."""
    own_nodes = set(block.node.path()) - set(lump.node.path())
    return any(node.tag in ("blockquote", "li") for node in own_nodes)
