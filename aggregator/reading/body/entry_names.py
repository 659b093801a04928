"""Finds the bold, linked names above a story's paragraphs, which would be dropped as mere links."""

import re
from collections.abc import Container, Sequence

from lxml import html

from aggregator.people.spelling import fold
from aggregator.reading.body.name_lists import MAX_NAME_WORDS, is_label_of_links
from aggregator.reading.body.other_stories import MIN_PROSE_WORDS, READ_MORE, TEASER_LINK_DENSITY
from aggregator.reading.byline.name_kinds import is_common_words, is_person, shipped_vocabulary
from aggregator.reading.markup.blocks import Block, ends_sentence
from aggregator.utils.printable import comparison_key

MAX_LINE_WORDS = 2 * MAX_NAME_WORDS + 2  # a couple, with a number
MAX_DOUBTFUL_WORDS = 3  # of a name with ordinary words; more are a headline
MAX_PARAGRAPH_LINES = 200  # a box with more is searched for no names, which would take quadratic time
_BOLD_TAGS = ("b", "strong")
_NUMBER = re.compile(r"^#?\d{1,3}[.):]?\s+")
_NO_OTHER_WORDS = re.compile(r"[\W\d]*(?:and[\W\d]*)?")  # what may stand beside the names: a number, an age, "and"
_CUT_OFF = re.compile(r"(?:…|\.\.\.)\W*$")


def find_entry_names(blocks: Sequence[Block], chosen: Container[int], authors: Sequence[str]) -> set[int]:
    """Return the indexes of the lines that only name the person whom the next paragraph is about.

    chosen: the indexes of the body. A name counts only if its paragraph is there already, so it brings in no teaser.
    authors: their names don't count, because cleaning would take such a line for the end of the story.
    """
    author_keys = set(map(comparison_key, authors))
    candidates = {}
    for index in range(len(blocks) - 1):
        if not blocks[index].link_density or index + 1 not in chosen or not _opens_entry(blocks, index):
            continue
        names = _read_bold_links(blocks[index])
        if names and author_keys.isdisjoint(map(comparison_key, names)) and not any(map(is_label_of_links, names)):
            candidates[index] = names
    certain = {index for index, names in candidates.items() if all(map(_is_certainly_name, names))}
    if 2 * len(certain) <= len(candidates):
        return certain
    # In a list of people, "Pink" and "Millie Bobby Brown" are names too.
    return certain | {index for index, names in candidates.items() if all(map(_may_be_name, names))}


def _opens_entry(blocks: Sequence[Block], index: int) -> bool:
    """Return whether a short line stands above a whole paragraph, and not above the excerpt of another story."""
    line, paragraph = blocks[index], blocks[index + 1]
    if line.words > MAX_LINE_WORDS or line.node.block_count > MAX_PARAGRAPH_LINES:
        return False
    is_prose = paragraph.words >= MIN_PROSE_WORDS and paragraph.link_density <= TEASER_LINK_DENSITY
    if not is_prose or not ends_sentence(paragraph.text) or _CUT_OFF.search(paragraph.text[-10:]):
        return False
    has_label = index > 0 and is_label_of_links(blocks[index - 1].text)
    has_read_more = any(READ_MORE.fullmatch(block.text.rstrip(" .…»›→>")) for block in blocks[index + 2 : index + 3])
    return not has_label and not has_read_more


def _read_bold_links(line: Block) -> list[str]:
    """Return the texts of a line's bold links, without a number. The list is empty if the line says anything else."""
    names = []
    rest = line.text
    for link in filter(_is_bold_link, line.node.element.iter("a")):
        name = _NUMBER.sub("", " ".join(link.text_content().split())).rstrip(":")
        if name and name in rest:
            names.append(name)
            rest = rest.replace(name, " ", 1)
    return names if _NO_OTHER_WORDS.fullmatch(rest) else []


def _is_bold_link(link: html.HtmlElement) -> bool:
    """Return whether an <a> is set in bold, and leads to another page."""
    bold_elements = [*link.iterancestors(*_BOLD_TAGS), *link.iter(*_BOLD_TAGS)]
    return bool(bold_elements) and not link.get("href", "#").startswith("#")


def _is_certainly_name(text: str) -> bool:
    """Return whether a text is a name, unlike a label or a short headline such as "Ida Falk Quits"."""
    words = fold.key(text).split()
    if len(words) == 1:
        return text[0].isupper() and not is_common_words(text)
    has_further_words = any(map(shipped_vocabulary().is_ordinary, text.lower().split()[2:]))
    return is_person(text) and not is_common_words(text) and not has_further_words


def _may_be_name(text: str) -> bool:
    words = text.split()
    is_capitalised = words[0][0].isupper() and words[-1][0].isupper()
    return is_capitalised and len(words) <= MAX_DOUBTFUL_WORDS
