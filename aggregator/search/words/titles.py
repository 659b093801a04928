"""Finds out whether headlines print typed words as a phrase, such as the title of a show. It keeps no list."""

import re
from collections import Counter
from dataclasses import dataclass, replace
from typing import Literal

from aggregator.index import Index, Search
from aggregator.index.highlight import END, START, highlight
from aggregator.index.query.abbreviations import list_words_with_other_form
from aggregator.index.query.analysis import stems, words
from aggregator.index.query.nodes import Phrase
from aggregator.index.query.spellings import MAX_PHRASE_WORDS
from aggregator.model import Story

COMPARED_HEADLINES = 10  # the newest
_MATCH = re.compile(rf"{START}[^{END}]*{END}(?:\W*?{START}[^{END}]*{END})*")
_OPENING_QUOTES = tuple("'‘\"“«")
_CLOSING_QUOTE = re.compile(r"[,.!?]?['’\"”»]")
_LOWER_CASE_WORD = re.compile(r"(?<!\S)[a-z]{5,}")  # shorter ones may be lower case in Title Case too


@dataclass(frozen=True, slots=True)
class PrintedPhrase:
    """text: as it was typed. is_title: headlines print it as a name more often than as ordinary words."""

    text: str
    is_title: bool


def find_phrase(index: Index, text: str) -> PrintedPhrase | None:
    """Look for the words as a phrase in headlines, and return it with whether they print it as a title.

    The result is None if no headline has these words in this order, and for a single word that headlines print in
    lower case.
    """
    if not 0 < len(words(text)) <= MAX_PHRASE_WORDS:
        return None
    phrase = Phrase(text, field="title", is_exact=True)
    hits = index.search(Search(phrase, "newest", COMPARED_HEADLINES, headlines_only=True)).hits
    # A title narrows the search. Headlines with only the other form, such as "Saint" for "St", must not cause that.
    as_typed = list_words_with_other_form(term.text for term in words(text))
    hits = tuple(hit for hit in hits if as_typed.issubset(term.text for term in words(hit.story.title)))
    uses = Counter(_classify_use(hit.story, phrase) for hit in hits)
    if not hits or (len(words(text)) == 1 and uses["words"] > uses["name"]):
        return None
    return PrintedPhrase(" ".join(text.split()), uses["name"] > uses["words"])


def is_title_case(headline: str) -> bool:
    """Return whether a headline capitalises its ordinary words too."""
    return not _LOWER_CASE_WORD.search(headline)


def _classify_use(story: Story, phrase: Phrase) -> Literal["name", "words", "unknown"]:
    """Return whether a story's headline prints the phrase as a "name" or as ordinary "words", or else "unknown".

    Quotation marks around the phrase show a name, and so do capitals, except in Title Case.
    """
    title, _ = highlight(replace(story, body="", extra_text=""), phrase)
    match = _MATCH.search(title)
    if match is None:
        return "unknown"
    printed = match[0].replace(START, "").replace(END, "")
    before, after = title[: match.start()], title[match.end() :]
    if any(printed[term.start : term.end].islower() for term in stems(printed)) or printed.islower():
        return "words"
    if before.endswith(_OPENING_QUOTES) and _CLOSING_QUOTE.match(after):
        return "name"
    is_first_word = not before and len(words(printed)) == 1
    return "name" if not is_title_case(title) and not is_first_word else "unknown"
