"""A story's title or body, with methods that inspect the words around a name."""

import re
from bisect import bisect_right
from dataclasses import dataclass
from typing import Literal

from aggregator.model import Field
from aggregator.people.asides import Aside, find_asides
from aggregator.people.matching.matcher import NameHit
from aggregator.people.spelling.fold import Folded, fold_story_text
from aggregator.people.spelling.language import Rules

Style = Literal["sentence", "title", "caps", "lower"]  # Sentence case, Title Case, ALL CAPS, no capitals

STYLE_SAMPLE_CHARS = 4_000  # the style is detected from the start of a text
MAX_GAP_CHARS = 80  # between adjacent words; the limit keeps a page full of spaces fast
MIN_LONG_WORD_CHARS = 4  # shorter words stay lower case in Title Case, so they say nothing about the style
CAPITALISED_SHARE = 0.75  # of the long words, for Title Case or ALL CAPS
NON_ENGLISH_TITLE_CASE_SHARE = 1.0  # those headlines are in sentence case, and a short one may be mostly names
MAX_HEADING_CHARS = 80

_WORD = re.compile(r"[^\W\d_][\w'’]*")
_LONG_WORD = re.compile(rf"[^\W\d_][\w'’]{{{MIN_LONG_WORD_CHARS - 1},}}")
_PUNCTUATION_BEFORE_CAPITAL = re.compile(r"[.!?:;\"“”‘•|\n–—…(\[]")
_SENTENCE_END_MARKS = tuple(".!?…\"”’')")


@dataclass(frozen=True, slots=True)
class StoryPassage:
    """The title or the body of a story.

    Unless stated otherwise, offsets refer to the folded text `text.words` (lower case, no accents or punctuation).

    style: how the text is capitalised, which decides whether a capital letter indicates a name.
    rules: the word lists of its language.
    asides: the parts that don't belong to the story, such as teasers and captions.
    """

    field: Field
    text: Folded
    style: Style
    rules: Rules
    asides: tuple[Aside, ...] = ()

    def aside_at(self, start: int) -> str | None:
        """Return the kind of aside that contains the offset, or None if it is in the story itself."""
        if not self.asides:
            return None
        offset, _ = self.text.span(start, start + 1)
        index = bisect_right(self.asides, offset, key=lambda aside: aside.start) - 1
        return self.asides[index].why if index >= 0 and offset < self.asides[index].end else None

    def word_before(self, start: int) -> tuple[int, int]:
        """Return the span of the word before the offset. It is empty at the start of the text."""
        words = self.text.words
        end = start - 1
        if end < 1 or words[end] != " " or words[end - 1] == " ":  # anything but a single space
            window_start = max(0, start - MAX_GAP_CHARS)
            end = window_start + len(words[window_start:start].rstrip())
        return words.rfind(" ", 0, end) + 1, end

    def word_after(self, end: int) -> tuple[int, int]:
        """Return the span of the word after the offset. It is empty at the end of the text."""
        words = self.text.words
        word_start = end + 1
        if words[end : end + 1] != " " or words[word_start : word_start + 1] in (" ", ""):
            window = words[end : end + MAX_GAP_CHARS]
            word_start = end + len(window) - len(window.lstrip())
        word_end = words.find(" ", word_start)
        return (word_start, word_end) if word_end > word_start else (end, end)

    def name_before(self, start: int) -> NameHit:
        """Return the word before the offset as a `NameHit`. A hyphenated pair ("Mary-Kate") counts as one word."""
        name_start, name_end = self.word_before(start)
        prev_start, prev_end = self.word_before(name_start)
        if self.gap(prev_end, name_start) == "-":
            name_start = prev_start
        return NameHit(name_start, name_end, self.text.words[name_start:name_end])

    def name_after(self, end: int) -> NameHit:
        """Return the word after the offset as a `NameHit`. A hyphenated pair counts as one word."""
        name_start, name_end = self.word_after(end)
        next_start, next_end = self.word_after(name_end)
        if self.gap(name_end, next_start) == "-":
            name_end = next_end
        return NameHit(name_start, name_end, self.text.words[name_start:name_end])

    def gap(self, start: int, end: int) -> str:
        """Return the original characters between a word that ends at *start* and one that starts at *end*.

        At either edge of the text the gap is a newline.
        """
        if start <= 0 or end >= len(self.text.words):
            return "\n"
        return self.text.between(start, end)

    def starts_sentence(self, start: int) -> bool:
        """Return whether the word at the offset starts a sentence, and so has a capital even if it is not a name."""
        prev_start, prev_end = self.word_before(start)
        return prev_start == prev_end or bool(_PUNCTUATION_BEFORE_CAPITAL.search(self.gap(prev_end, start)))

    def is_heading(self, start: int) -> bool:
        """Return whether the offset is in a heading or list item of the body, a short line without a full stop."""
        original = self.text.original
        offset, _ = self.text.span(start, start + 1)
        line_start = original.rfind("\n", max(0, offset - MAX_HEADING_CHARS), offset) + 1
        line_end = original.find("\n", offset, offset + MAX_HEADING_CHARS)
        line = original[line_start:line_end] if line_end >= 0 else original[line_start:]
        is_short = len(line) < MAX_HEADING_CHARS
        return self.field == "body" and is_short and not line.rstrip().endswith(_SENTENCE_END_MARKS)

    def is_name(self, hit: NameHit) -> bool:
        """Return whether the hit is not empty and starts with a capital or a digit."""
        return hit.start < hit.end and self.is_capital(hit.start)

    def hit_from_original(self, start: int, end: int) -> NameHit:
        """Convert a span of the original text to a hit in the folded text."""
        folded_start, folded_end = self.text.folded_offset(start), self.text.folded_offset(end - 1) + 1
        return NameHit(folded_start, folded_end, " ".join(self.text.words[folded_start:folded_end].split()))

    def is_capital(self, start: int) -> bool:
        """Return whether the word at the offset starts with a capital or a digit (False at the end of the text)."""
        char = self.text.original_char(start)
        return char.isupper() or char.isdigit()

    def original_after(self, end: int, max_chars: int) -> str:
        """Return the original text that follows the offset."""
        _, original_end = self.text.span(end - 1, end)
        return self.text.original[original_end : original_end + max_chars]

    def adjacent_word_before(self, start: int) -> str:
        """Return the folded word before the offset. It is empty unless only a space lies between them."""
        prev_start, prev_end = self.word_before(start)
        return self.text.words[prev_start:prev_end] if self.gap(prev_end, start) == " " else ""

    def folded_before(self, start: int, max_chars: int) -> str:
        """Return the folded text before the offset. It is empty if punctuation comes directly before it."""
        _, prev_end = self.word_before(start)
        if self.gap(prev_end, start) != " ":
            return ""
        return self.text.words[max(0, start - max_chars) : start].rstrip()

    def words_near(self, start: int, end: int, max_chars: int) -> frozenset[str]:
        """Return the folded words on either side of a span."""
        words = self.text.words
        context = words[max(0, start - max_chars) : start] + " " + words[end : end + max_chars]
        return frozenset(context.split())


def build_passage(field: Field, text: str, rules: Rules) -> StoryPassage:
    """Fold a title or body, and detect its capitalisation style and its asides."""
    title_case_share = CAPITALISED_SHARE if rules.LANGUAGE == "en" else NON_ENGLISH_TITLE_CASE_SHARE
    style = _detect_style(text[:STYLE_SAMPLE_CHARS], title_case_share)
    if field == "title":
        if rules.NOUNS_HAVE_CAPITALS and style == "sentence":
            style = "title"
        return StoryPassage(field, fold_story_text(text), style, rules)
    if style == "title":  # no one writes a body in Title Case; this is a short one that is full of names
        style = "sentence"
    asides = find_asides(text, rules) if style == "sentence" else ()
    return StoryPassage(field, fold_story_text(text), style, rules, asides)


def _detect_style(text: str, title_case_share: float) -> Style:
    long_words = _LONG_WORD.findall(text)
    if not long_words:
        return "sentence"
    capitalised = [word for word in long_words if word[0].isupper()]
    if len(capitalised) >= CAPITALISED_SHARE * len(long_words):
        if sum(word.isupper() for word in capitalised) >= CAPITALISED_SHARE * len(long_words):
            return "caps"
        if len(capitalised) >= title_case_share * len(long_words):
            return "title"
    if capitalised or any(word[0].isupper() for word in _WORD.findall(text)):
        return "sentence"
    return "lower"
