"""Finds the text that clearly belongs to a page's headline, and the teasers that stand outside its box.

Beside a post of a few sentences, the excerpts of other posts have most of the page's words, and would win.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import dropwhile, takewhile

from aggregator.happenings.promotions import discloses_commission
from aggregator.people.boilerplate import AGENCY_CREDIT, PHOTO_CREDIT
from aggregator.reading.body.next_story import LIST_HEADLINE
from aggregator.reading.body.other_stories import (
    MAX_SUMMARY_WORDS,
    MIN_PROSE_WORDS,
    READ_MORE,
    TEASER_LINK_DENSITY,
    is_linked_heading,
    leads_to_story,
)
from aggregator.reading.markup.blocks import Block, DomNode, ends_sentence
from aggregator.reading.markup.element_names import (
    boilerplate_name,
    is_marked_as_sidebar,
    is_marked_as_standfirst,
    is_marked_as_story,
)
from aggregator.utils.urls import leads_off_site

MIN_TEASERS = 2  # a single link above a paragraph may be a "read also" in the story
CARD_TAGS = frozenset({"article", "li"})  # of which a row holds one teaser each, however long that is
CROSS_REFERENCE = re.compile(r"(?:read (?:more|also|next)|see also|related)\s*[:–—-]\s*\w", re.I)  # inside a story
POST_CLASS = re.compile(r"(?:entry|post)-content")  # in WordPress's themes, many of which have no <article>


@dataclass(frozen=True, slots=True)
class OwnText:
    """Where the text that belongs to a headline stands.

    post: the headline's <article>, or else the box that is marked as its content. first: its first paragraph.
    """

    post: DomNode
    first: Block


def find_own_text(blocks: Sequence[Block], headline: DomNode) -> OwnText | None:
    """Return the text of the headline's post. None if it has only a standfirst, or if the markup shows no post."""
    headline_path = set(headline.path())
    article = next((node for node in headline.path() if node.tag == "article"), None)
    for block in dropwhile(lambda block: headline not in block.node.path(), blocks):
        boxes = list(takewhile(lambda node: node not in headline_path, block.node.path()))
        is_text = _is_sentence(block) or (_may_be_whole_post(block) and any(map(_is_post_content, boxes)))
        if not is_text or headline in block.node.path() or _is_side_note(block):
            continue
        is_in_header = any(node.tag == "header" for node in block.node.path())
        if is_in_header or any(map(_is_no_text, boxes)):
            continue
        post = article or next((box for box in reversed(boxes) if _is_post_content(box)), None)
        return OwnText(post, block) if post and post in block.node.path() else None
    return None


def _is_sentence(block: Block) -> bool:
    """Return whether a block is prose that ends as a sentence does."""
    return _is_prose(block) and ends_sentence(block.text)


def may_introduce_list(own_text: OwnText, headline: str) -> bool:
    """Return whether a post may go on outside its box: its headline announces a list, or it has no content box."""
    return LIST_HEADLINE.search(headline) is not None or not any(map(_is_post_content, own_text.first.node.path()))


def find_teasers(outside: Sequence[Block], kept: set[DomNode], url: str = "", may_be_list: bool = True) -> set[DomNode]:
    """Return the boxes that consist of teasers, each a link to another story with its excerpt.

    outside: the blocks outside the post. kept: the nodes around the post and its headline. url: the page's.
    may_be_list: whether the post may introduce a list. A box that links to another site or has several paragraphs is
    then an item of it, unless its markup says that it is another story.
    """
    contents: defaultdict[DomNode, list[Block]] = defaultdict(list)
    for block in outside:
        for node in takewhile(lambda node: node not in kept, block.node.path()):
            contents[node].append(block)
    link_counts: Counter[DomNode] = Counter()
    off_site: set[DomNode] = set()
    for link in filter(_is_teaser_link, outside):
        boxes = (node for node in link.node.path() if node in contents)
        box = next((box for box in boxes if any(map(_is_prose, contents[box]))), None)
        if box:
            link_counts[box] += 1
            if _links_off_site(link, url):
                off_site.add(box)
    rows = Counter((box.parent, box.tag) for box in link_counts if box.tag in CARD_TAGS)
    teasers = {box for box in link_counts if rows[box.parent, box.tag] >= MIN_TEASERS}
    teasers |= {box for box, count in link_counts.items() if box.words <= MAX_SUMMARY_WORDS * count}
    like_items = {box for box in teasers if box in off_site or sum(map(_is_sentence, contents[box])) > link_counts[box]}
    if may_be_list:
        teasers -= {box for box in like_items if not _is_marked_as_other_story(box, kept)}
    teasers = {box for box in teasers if _is_led_by_link(contents[box]) and not _is_in_story_box(box, kept)}
    if sum(link_counts[box] for box in teasers) >= MIN_TEASERS:
        return teasers
    return {box for box in teasers - like_items if _is_marked_as_other_story(box, kept)}


def _may_be_whole_post(block: Block) -> bool:
    """Return whether a paragraph is neither a label nor an introduction, after which the story goes on elsewhere."""
    if block.node.tag != "p" or block.link_density > TEASER_LINK_DENSITY or block.text.endswith(":"):
        return False
    return ends_sentence(block.text) or block.words >= MIN_PROSE_WORDS


def _is_side_note(block: Block) -> bool:
    """Return whether a line is the credit of a picture, or says that links earn a commission."""
    may_be_post = _is_sentence(block) and ":" not in block.text  # such as "Photos from the pier show her with a dog."
    is_credit = PHOTO_CREDIT.match(block.text) or AGENCY_CREDIT.search(block.text)
    return (bool(is_credit) and not may_be_post) or discloses_commission(block.text)


def _is_post_content(node: DomNode) -> bool:
    return POST_CLASS.search(node.element.get("class", "")) is not None


def _is_no_text(node: DomNode) -> bool:
    is_front_matter = node.tag == "figure" or is_marked_as_standfirst(node.element)
    return is_front_matter or bool(boilerplate_name(node.element))


def _is_teaser_link(block: Block) -> bool:
    if CROSS_REFERENCE.match(block.text):
        return False
    return (is_linked_heading(block) or leads_to_story(block)) and not _links_to_parts(block)


def _links_to_parts(block: Block) -> bool:
    """Return whether a block links only to parts of a page, as the entries of a live blog do."""
    targets = _list_targets(block)
    return bool(targets) and all("#" in target or target.startswith("?") for target in targets)


def _links_off_site(block: Block, url: str) -> bool:
    """Return whether a block links to another site, as the items of a list of shops or shows do."""
    return any(leads_off_site(url, target) for target in _list_targets(block))


def _list_targets(block: Block) -> list[str]:
    """Return the addresses of the links in a block, or else that of the link around it."""
    element = block.node.element
    links = list(element.iter("a")) or list(element.iterancestors("a"))
    return [link.get("href", "") for link in links]


def _is_prose(block: Block) -> bool:
    """Return whether a block is neither a label nor a link."""
    return block.words >= MIN_PROSE_WORDS and block.link_density <= TEASER_LINK_DENSITY


def _is_led_by_link(blocks: Sequence[Block]) -> bool:
    """Return whether the prose of a box follows a link, or ends with "Read more"."""
    before_link = takewhile(lambda block: not _is_teaser_link(block), blocks)
    ends_with_link = _is_teaser_link(blocks[-1]) and READ_MORE.match(blocks[-1].text) is not None
    return ends_with_link or not any(map(_is_sentence, before_link))


def _is_marked_as_other_story(teaser: DomNode, kept: set[DomNode]) -> bool:
    """Return whether a teaser is an <article> of its own, or is in a box with a name such as "related"."""
    boxes = takewhile(lambda node: node not in kept, teaser.path())
    return any(box.tag == "article" or is_marked_as_sidebar(box.element) for box in boxes)


def _is_in_story_box(teaser: DomNode, kept: set[DomNode]) -> bool:
    """Return whether a teaser is in a box such as "article-body", where it may be an item of a list story."""
    boxes = takewhile(lambda node: node not in kept, teaser.path())
    return any(box.tag != "article" and is_marked_as_story(box.element) for box in boxes)
