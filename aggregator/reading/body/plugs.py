"""Removes the sentence with which an outlet closes a story to advertise itself. The rest of its paragraph stays."""

import re
from collections.abc import Container, Sequence

from aggregator.people.boilerplate import INVERTED_PLUG, NEWS_CLAUSE, PLUG, PLUG_PLACE_WORD, PLUG_VERB
from aggregator.reading.markup.blocks import count_words
from aggregator.utils.sentences import sentence_spans

CLOSING_LINES = 3  # a credit or a link may follow the plug
MAX_PLUG_WORDS = 30
# A number, or the punctuation before a further clause. A comma in a list such as "stage, screen and pier" is neither.
DETAIL = re.compile(r"[\d;:(–—]| --? |,(?! (?:and|or) | (?:[\w-]+ )?[\w-]+(?:,| and | or | & ))")
QUOTE_START = re.compile(r"""(?<!\S)["“„«‘']""")
QUOTE_END = re.compile(r"""(?<=\S)["”»’'](?!\w)""")


def remove_plugs(lines: Sequence[str], quotations: Container[str] = ()) -> list[str]:
    """Return the lines without the plugs in the last ones.

    quotations: the lines that the page marks as quoted. They stay, as does a line after a colon.
    """
    body = list(lines)
    for index in range(max(0, len(lines) - CLOSING_LINES), len(lines)):
        is_quoted = lines[index] in quotations or (index > 0 and lines[index - 1].endswith(":"))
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
    """Return whether a sentence asks the reader to come back, and says nothing else."""
    if count_words(sentence) > MAX_PLUG_WORDS:
        return False
    match = PLUG.match(sentence) or INVERTED_PLUG.match(sentence)
    if match is None:
        return False
    verb, place, topic = match["verb"], match["place"].split(), match["topic"]
    is_title = verb.istitle() and not sentence.istitle()  # of a song or a show
    if is_title or not all(not word.islower() or PLUG_PLACE_WORD.fullmatch(word) for word in place):
        return False
    if DETAIL.search(topic) or NEWS_CLAUSE.search(topic.lower()):
        return False
    names_outlet = not all(map(str.islower, place))
    return names_outlet or topic.islower()  # an outlet lists its subjects; otherwise a name may be news


def _find_last(pattern: re.Pattern[str], text: str) -> int:
    return max((match.start() for match in pattern.finditer(text)), default=-1)
