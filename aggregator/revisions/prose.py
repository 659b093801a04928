"""Tells a change in a story's own prose from one in the teasers, captions and labels that were extracted with it."""

import re
from collections.abc import Iterable
from itertools import dropwhile, product

from aggregator.revisions.substitutes import share_of_known_words

MAX_PARAGRAPHS = 300  # the rest of a longer text counts as one
MAX_CHARS = 200_000
MIN_STATEMENT_WORDS = 6  # a shorter line may be a credit
MIN_UNPUNCTUATED_WORDS = 20  # a shorter line that is no sentence is a heading, a label or a link
RELATED_SHARE = 0.5  # of a paragraph's long words are in the rest of the story
_WORD = re.compile(r"[\u0e00-\u0eff\u3040-\u9fff]{1,2}|\w+")  # some scripts have no spaces
_SENTENCE_END = re.compile(r"(?<!\.)[.!?。！？।؟۔][\"'”’“»」)]*$")
_APPEAL_ENDS = ("!", "?", "！", "？")  # outside a quotation, as in advertisements and teasers


def changes_prose(before: str, after: str) -> bool:
    """Whether a paragraph was reworded, or statements were added or removed below the opening.

    Above it stand captions and standfirsts. Unrelated paragraphs that take each other's place are teasers.
    """
    old, new = _find_paragraphs(before), _find_paragraphs(after)
    old_text, new_text = _normalise(before), _normalise(after)
    gone = [words for words in old if words not in new_text]
    added = [words for words in new if words not in old_text]
    unchanged = [words for words in new if words in old_text]
    if not unchanged or _has_rewording(gone, new.keys() - old) or _has_rewording(added, old.keys() - new):
        return True
    if gone and added:
        is_one_inner_paragraph = len(gone) == len(added) == 1 and added[0] in [*new][1:-1]
        story = " ".join(unchanged)
        if not is_one_inner_paragraph and share_of_known_words(" ".join(gone + added), story) < RELATED_SHARE:
            return False
    return _has_statement_below_opening(old, gone) or _has_statement_below_opening(new, added)


def _find_paragraphs(text: str) -> dict[str, bool]:
    """The words of each paragraph that may be prose, and whether it is a full statement."""
    paragraphs = {}
    for line in text[:MAX_CHARS].split("\n\n", MAX_PARAGRAPHS):
        words = _normalise(line)
        if _SENTENCE_END.search(line):
            paragraphs[words] = len(words.split()) >= MIN_STATEMENT_WORDS and not line.endswith(_APPEAL_ENDS)
        elif len(words.split()) >= MIN_UNPUNCTUATED_WORDS:
            paragraphs[words] = False
    return paragraphs


def _normalise(text: str) -> str:
    return f" {' '.join(_WORD.findall(text[:MAX_CHARS]))} "


def _has_rewording(changed: Iterable[str], others: Iterable[str]) -> bool:
    pairs = product([set(words.split()) for words in changed], [set(words.split()) for words in others])
    return any(first > second or 2 * len(first & second) > len(first | second) for first, second in pairs)


def _has_statement_below_opening(paragraphs: dict[str, bool], changed: list[str]) -> bool:
    from_opening = dropwhile(lambda words: words in changed, paragraphs)
    return any(paragraphs[words] and words in changed for words in from_opening)
