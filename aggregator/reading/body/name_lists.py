"""Finds the names in a story's lists that link to a page about that person, and would be dropped as mere links."""

from collections import defaultdict
from collections.abc import Sequence

from aggregator.reading.body.other_stories import MIN_PROSE_WORDS, READ_MORE, TEASER_LINK_DENSITY
from aggregator.reading.byline.name_kinds import PARTICLES, has_given_name, is_common_words, is_person
from aggregator.reading.markup.blocks import Block, DomNode, ends_sentence
from aggregator.reading.markup.names import HEADINGS
from aggregator.text.boilerplate import END_OF_STORY, TEASER_LINK, UI_LABEL

MAX_NAME_WORDS = 4  # a longer link is a headline
MIN_ANNOUNCEMENT_WORDS = 3  # as in "The guests were:"; fewer are a label such as "People:"
MAX_LINKED_SHARE = 0.5  # of the items; a list with more may be a menu, in which only the current page is no link


def find_linked_names(blocks: Sequence[Block]) -> list[Block]:
    """Return the items with a linked name in the lists that are part of a text, unlike menus, tags and teasers."""
    indexes_by_list: defaultdict[DomNode, list[int]] = defaultdict(list)
    for index, block in enumerate(blocks):
        item = block.node if block.node.tag == "li" else block.node.parent
        if item and item.tag == "li" and item.parent and item.block_count == 1:
            indexes_by_list[item.parent].append(index)
    names: list[Block] = []
    for box, indexes in indexes_by_list.items():
        items = [blocks[index] for index in indexes]
        preceding = blocks[max(0, indexes[0] - 2) : indexes[0]]
        if box.link_words and _follows_paragraph(box, preceding) and _is_own_list(items, preceding[-1]):
            names += (item for item in items if item.link_density and _links_only_names(item))
    return names


def _follows_paragraph(box: DomNode, preceding: Sequence[Block]) -> bool:
    """Return whether a list follows a paragraph of its own box, perhaps with a subheading between them."""
    for block in reversed(preceding):
        is_beside_list = box.parent in (block.node, block.node.parent)
        if not is_beside_list or block.link_density > TEASER_LINK_DENSITY or _is_label_of_links(block.text):
            return False
        is_long = block.words >= MIN_PROSE_WORDS and block.node.tag not in HEADINGS
        if is_long and (ends_sentence(block.text) or block.text.endswith(":")):
            return True
    return False


def _is_label_of_links(text: str) -> bool:
    return any(pattern.match(text) for pattern in (READ_MORE, TEASER_LINK, UI_LABEL, END_OF_STORY))


def _links_only_names(item: Block) -> bool:
    """Return whether each link of an item is a few capitalised words, and leads to another page."""
    for link in item.node.element.iter("a"):
        words = link.text_content().split()
        has_capitals = all(not word[0].islower() or word in PARTICLES for word in words)
        if len(words) > MAX_NAME_WORDS or not has_capitals or link.get("href", "").startswith("#"):
            return False
    return True


def _is_own_list(items: Sequence[Block], previous: Block) -> bool:
    """Return whether a list is mostly text, or names people. Links alone, which may be tags, must be announced."""
    bare_links = [item for item in items if item.link_density > TEASER_LINK_DENSITY]
    if len(bare_links) <= MAX_LINKED_SHARE * len(items):
        return len(items) > 1
    people = [item for item in bare_links if is_person(item.text) and not is_common_words(item.text)]
    are_people = 2 * len(people) > len(bare_links) and any(has_given_name(item.text) for item in people)
    is_announced = previous.text.endswith(":") and previous.words >= MIN_ANNOUNCEMENT_WORDS
    return are_people and (len(bare_links) < len(items) or is_announced)
