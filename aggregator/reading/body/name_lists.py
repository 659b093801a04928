"""Finds the names in a story's lists that link to a page about that person, and would be dropped as mere links."""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import groupby, takewhile

from aggregator.people.boilerplate import END_OF_STORY, TEASER_LINK, UI_LABEL
from aggregator.reading.body.other_stories import MIN_PROSE_WORDS, READ_MORE, TEASER_LINK_DENSITY
from aggregator.reading.byline.name_kinds import PARTICLES, has_given_name, is_common_words, is_person
from aggregator.reading.markup.blocks import Block, DomNode, ends_sentence
from aggregator.reading.markup.element_names import HEADINGS

MAX_NAME_WORDS = 4  # a longer link is a headline
MIN_ANNOUNCEMENT_WORDS = 3  # as in "The guests were:"; fewer are a label such as "People:"
MAX_LINKED_SHARE = 0.5  # of the items; a list with more may be a menu, in which only the current page is no link
MAX_LABELS = 3  # subheadings and short lines between a list and the text before it
MIN_LINES = 3  # for names that only line breaks separate
LINKING_VERB = re.compile(r"\b(?:is|are|was|were|include[sd]?)\b")  # a label of tags has none


def find_linked_names(blocks: Sequence[Block]) -> list[Block]:
    """Return the items with a linked name in the lists that are part of a text, unlike menus, tags and teasers."""
    names: list[Block] = []
    own_lists: dict[Block, set[DomNode]] = {}  # the last item of each, with the boxes that it is directly in
    lists = sorted((*_find_marked_lists(blocks), *_find_lines_of_names(blocks)), key=lambda found: found[1][0])
    if not any(box.link_words for box, _ in lists):
        return names
    for box, indexes in lists:
        items = [blocks[index] for index in indexes]
        parents = _find_parents(box)
        preceding = blocks[max(0, indexes[0] - MAX_LABELS - 1) : indexes[0]]
        if not _follows_text(parents, preceding, own_lists):
            continue
        following = blocks[indexes[-1] + 1 : indexes[-1] + MAX_LABELS + 2]
        is_amid_text = any(_is_beside(block, parents) and _is_paragraph(block) for block in following)
        if _is_own_list(items, preceding[-1], is_amid_text):
            own_lists[items[-1]] = parents
            linked = [item for item in items if item.link_density]
            nodes = set(filter(_links_only_names, {item.node for item in linked}))
            names += (item for item in linked if item.node in nodes)
    return names


def _find_marked_lists(blocks: Sequence[Block]) -> Iterator[tuple[DomNode, list[int]]]:
    """Yield each <ul> or <ol>, with the indexes of its items of one line."""
    indexes_by_list: defaultdict[DomNode, list[int]] = defaultdict(list)
    for index, block in enumerate(blocks):
        item = block.node if block.node.tag == "li" else block.node.parent
        if item and item.tag == "li" and item.parent and item.block_count == 1:
            indexes_by_list[item.parent].append(index)
    yield from indexes_by_list.items()


def _find_lines_of_names(blocks: Sequence[Block]) -> Iterator[tuple[DomNode, list[int]]]:
    """Yield each paragraph in which <br> separates names, with the indexes of its lines after any introduction."""
    for node, group in groupby(range(len(blocks)), lambda index: blocks[index].node):
        if node.tag == "p" and node.link_words and node.block_count >= MIN_LINES:
            indexes = [index for index in group if not blocks[index].text.endswith(":")]
            if len(indexes) >= MIN_LINES and _are_people([blocks[index] for index in indexes]):
                yield node, indexes


def _find_parents(box: DomNode) -> set[DomNode]:
    """Return a list's own node and the boxes that it is directly in, for which mere wrappers don't count."""
    wrappers = list(takewhile(lambda node: node.block_count == box.block_count, box.path()))
    return {box, *(node.parent for node in wrappers if node.parent)}


def _follows_text(parents: set[DomNode], preceding: Sequence[Block], own_lists: dict[Block, set[DomNode]]) -> bool:
    """Return whether a list follows a paragraph or another list of its text, perhaps with subheadings between them."""
    for block in reversed(preceding):
        if block in own_lists:
            return not parents.isdisjoint(own_lists[block])
        if not _is_beside(block, parents) or block.link_density > TEASER_LINK_DENSITY or is_label_of_links(block.text):
            return False
        if _is_paragraph(block):
            return True
    return False


def _is_beside(block: Block, parents: set[DomNode]) -> bool:
    return block.node in parents or block.node.parent in parents


def _is_paragraph(block: Block) -> bool:
    is_long = block.words >= MIN_PROSE_WORDS and block.node.tag not in HEADINGS
    return is_long and (ends_sentence(block.text) or block.text.endswith(":"))


def is_label_of_links(text: str) -> bool:
    """Return whether a line announces links to other pages, as "Related stories" does."""
    if TEASER_LINK.match(f"{text} "):  # it expects a headline after some labels, such as "More about her:"
        return True
    return any(pattern.match(text) for pattern in (READ_MORE, UI_LABEL, END_OF_STORY))


def _links_only_names(item: DomNode) -> bool:
    """Return whether each link of an item is a few capitalised words, and leads to another page."""
    for link in item.element.iter("a"):
        words = link.text_content().split()
        has_capitals = all(not word[0].islower() or word in PARTICLES for word in words)
        if len(words) > MAX_NAME_WORDS or not has_capitals or link.get("href", "").startswith("#"):
            return False
    return True


def _is_own_list(items: Sequence[Block], previous: Block, is_amid_text: bool) -> bool:
    """Return whether a list is mostly text, or names people.

    Linked names alone may be tags, so they must be announced. After the story, where tags are usual, a label won't do.
    """
    bare_links = [item for item in items if item.link_density > TEASER_LINK_DENSITY]
    if len(bare_links) <= MAX_LINKED_SHARE * len(items):
        return len(items) > 1
    has_plain_name = any(_is_name(item) for item in items if item.link_density <= TEASER_LINK_DENSITY)
    min_words = MIN_ANNOUNCEMENT_WORDS if is_amid_text or LINKING_VERB.search(previous.text) else MIN_PROSE_WORDS
    is_announced = previous.text.endswith(":") and previous.words >= min_words
    return _are_people(bare_links) and (has_plain_name or is_announced)


def _are_people(items: Sequence[Block]) -> bool:
    """Return whether most of the items are names, of which one has a known first name."""
    people = list(filter(_is_name, items))
    return 2 * len(people) > len(items) and any(has_given_name(item.text) for item in people)


def _is_name(item: Block) -> bool:
    return not item.text.endswith(":") and is_person(item.text) and not is_common_words(item.text)
