"""Removes the sentence with which an outlet closes a story to advertise itself. The rest of its paragraph stays."""

import re
from collections.abc import Sequence

from aggregator.reading.markup.blocks import count_words
from aggregator.text.boilerplate import NEWS_CLAUSE, PLUG, PLUG_VERB
from aggregator.text.sentences import sentence_spans

CLOSING_LINES = 3  # a credit or a link may follow the plug
MAX_PLUG_WORDS = 30
QUOTE_START = re.compile(r"""(?<!\S)["“„«‘']""")
QUOTE_END = re.compile(r"""(?<=\S)["”»’'](?!\w)""")


def remove_plugs(lines: Sequence[str]) -> list[str]:
    """Return the lines without the plugs in the last ones. A line after a colon may be a quoted post, and stays."""
    body = list(lines)
    for index in range(max(0, len(lines) - CLOSING_LINES), len(lines)):
        is_quoted = index > 0 and lines[index - 1].endswith(":")
        may_have_plug = PLUG_VERB.search(lines[index].lower())  # few lines need to be split into sentences
        if may_have_plug and not is_quoted and not lines[index].startswith(("-", "|")):
            body[index] = _without_plugs(lines[index])
    return [line for line in body if line]


def _without_plugs(line: str) -> str:
    sentences = []
    is_in_quotation = False
    spans = sentence_spans(line)
    for span in spans:
        sentence = line[span.start : span.end]
        has_quotes = QUOTE_START.search(sentence) or QUOTE_END.search(sentence)
        if is_in_quotation or has_quotes or not _is_plug(sentence):
            sentences.append(sentence)
        if has_quotes:
            is_in_quotation = _find_last(QUOTE_START, sentence) > _find_last(QUOTE_END, sentence)
    return line if len(sentences) == len(spans) else " ".join(sentences)


def _is_plug(sentence: str) -> bool:
    text = sentence.lower()
    return count_words(text) <= MAX_PLUG_WORDS and bool(PLUG.match(text)) and not NEWS_CLAUSE.search(text)


def _find_last(pattern: re.Pattern[str], text: str) -> int:
    return max((match.start() for match in pattern.finditer(text)), default=-1)
