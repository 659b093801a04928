"""Finds a box that is named like boilerplate, as in "entry-content-read-more", although it holds the story.

Its share of the page's words can't show that, because a dialog or a menu may be much longer than the story.
"""

from collections import Counter, defaultdict
from collections.abc import Sequence
from itertools import dropwhile, takewhile

from aggregator.reading.body.other_stories import MAX_BOX_WORDS, MIN_PROSE_WORDS, is_teaser_box
from aggregator.reading.language import uncommon_words
from aggregator.reading.markup.blocks import Block, DomNode, ends_sentence
from aggregator.reading.markup.element_names import NEVER_STORY, boilerplate_name, is_marked_as_story

MIN_STORY_SHARE = 2 / 3  # of the prose that a post would have with the box
MIN_PARAGRAPHS = 2  # a single one may be a caption or a summary
MIN_TOPIC_WORDS = 2  # of the headline; any box may have one by chance


def find_misnamed_boxes(
    named_boxes: set[DomNode], blocks: Sequence[Block], nodes: Sequence[DomNode], headline: DomNode
) -> set[DomNode]:
    """Return those of the boxes that stand where the story's text belongs, and have most of that text."""
    headline_path = set(headline.path())
    after_headline = dropwhile(lambda block: headline not in block.node.path(), blocks)
    prose_by_box: defaultdict[DomNode, list[Block]] = defaultdict(list)
    other_words: Counter[DomNode] = Counter()  # outside these boxes, for each node around the headline
    for block in filter(_is_sentence, after_headline):
        boxes = named_boxes.intersection(block.node.path())
        if len(boxes) == 1:
            prose_by_box[boxes.pop()].append(block)
        elif not boxes:
            other_words.update(dict.fromkeys(headline_path.intersection(block.node.path()), block.words))

    misnamed = set()
    for box, prose in prose_by_box.items():
        post = next(node for node in box.path() if node in headline_path)
        words = sum(block.words for block in prose)
        has_most_prose = len(prose) >= MIN_PARAGRAPHS and words >= MIN_STORY_SHARE * (words + other_words[post])
        if not has_most_prose or not _is_in_story_box(box, post):
            continue
        if _may_be_story(box, prose, headline) and not is_teaser_box(box, blocks, nodes):
            misnamed.add(box)
    return misnamed


def _is_sentence(block: Block) -> bool:
    return block.words >= MIN_PROSE_WORDS and block.link_density < 0.5 and ends_sentence(block.text)


def _is_in_story_box(box: DomNode, post: DomNode) -> bool:
    """Return whether the box, or one between it and the headline's post, has a class such as "article-body"."""
    boxes = takewhile(lambda node: node is not post, box.path())
    return any(node.tag != "article" and is_marked_as_story(node.element) for node in boxes)


def _may_be_story(box: DomNode, prose: Sequence[Block], headline: DomNode) -> bool:
    """Return whether the prose of a box is on the headline's topic, unlike an author's bio below a short post.

    The part of a story that is for subscribers follows its opening, and need not name the topic again.
    """
    name = boilerplate_name(box.element, headline.element)
    if name == NEVER_STORY:
        return False
    if name == "subscription" and sum(block.words for block in prose) > MAX_BOX_WORDS:
        return True
    topic = uncommon_words(headline.element.text_content(), None)
    words = uncommon_words(" ".join(block.text for block in prose), None)
    return len(topic & words) >= MIN_TOPIC_WORDS
