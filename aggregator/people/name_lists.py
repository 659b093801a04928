"""Finds the lists of people in a body: winners, nominees, guests or a cast.

Their lines have capitals and no full stop, as the headlines of other stories do. But a headline makes a sentence of a
name, while a list has it alone, or sets it off from a work or a part.
"""

import re
from bisect import bisect_right
from collections.abc import Callable, Iterator, Sequence
from functools import lru_cache
from itertools import groupby

from aggregator.people.english import FUNCTION_WORDS, KINSHIP, PARTICLES, PERSON_VERBS, POSSESSIVES, SPEECH_OPENINGS
from aggregator.people.spelling.fold import key
from aggregator.people.spelling.vocabulary import is_dictionary_word, load_vocabulary

MIN_ENTRIES = 3
MAX_LINE_CHARS = 300
MIN_PARAGRAPH_WORDS = 12  # a shorter sentence may be a note within a list
MAX_NAME_WORDS = 4
MAX_LABEL_WORDS = 4  # before a name, unless a colon ends them: "Best actor in drama – Al Fenn"
MIN_CLAUSE_WORDS = 3  # fewer are a title or a part: "Her Ferry", "Mother Superior"
MAX_OTHER_WORDS = 9  # of an entry, besides its names and quoted titles
MAX_PLAIN_ITEM_WORDS = 5  # a longer line in which nothing is set off may be a teaser amid the list

_WORK = "\0"  # stands for a title in quotation marks
_LINE = re.compile(r"[^\n]+")
_SENTENCE_END = re.compile(r"[.!?…][\"”’')\]]{0,2}$")
_MARKER = re.compile(r"^(?:\d{1,3}[.):]|#\d{1,3}|[-•*–]) ")
_QUOTED = re.compile(r"[“\"][^“”\"]{1,150}[”\"]|(?<!\w)[‘'][^“”\"‘]{1,150}?[’'](?!\w)")
_SEPARATOR = re.compile(rf"(?<={_WORK}),? by |[,;:|()\[\]–—]| (?:--?|/|as|for) | (?:in )?(?={_WORK}$)")
_JOINT = re.compile(r" (?:&|\+|and|with|feat\.|featuring) ")
_NAME_WORD = re.compile(r"[\w.'’!$-]+(?<!['’]s)")
_HEADLINE_VERBS = PERSON_VERBS | {"dead", "dies"}
_QUOTATION_AFTER_COLON = re.compile(r": [“\"‘'](\w+)")
_AGE = re.compile(r"(?:, |\()\d\d[,)]")

Span = tuple[int, int]


@lru_cache(maxsize=2)  # the asides and the roles of a story both ask for them
def find_list_lines(body: str) -> tuple[Span, ...]:
    """Return the start and the end of each line that belongs to a list of people, in text order."""
    lines = (line for line in _LINE.finditer(body) if not line[0].isspace())
    runs = (list(run) for is_short, run in groupby(lines, lambda line: _is_short(line[0])) if is_short)
    return tuple(line.span() for run in runs for line in _select_items(run))


def is_in_list(offset: int, list_lines: Sequence[Span]) -> bool:
    """Return whether an offset of the body is in one of the lines that `find_list_lines` has returned."""
    index = bisect_right(list_lines, offset, key=lambda line: line[0]) - 1
    return index >= 0 and offset < list_lines[index][1]


def _is_short(line: str) -> bool:
    is_paragraph = line.count(" ") + 1 >= MIN_PARAGRAPH_WORDS and _SENTENCE_END.search(line.rstrip()[-3:])
    return len(line) <= MAX_LINE_CHARS and not is_paragraph


def _select_items(run: Sequence[re.Match[str]]) -> Iterator[re.Match[str]]:
    """Yield the lines that set a name off, and the other items between them, if enough of them are plainly entries."""
    if len(run) < MIN_ENTRIES:
        return
    entries = [index for index, line in enumerate(run) if _is_entry(line[0])]
    headline_count = sum(_may_be_headline(run[index][0]) for index in entries)
    if len(entries) < MIN_ENTRIES or 2 * headline_count > len(entries):  # one or two titles may sound like headlines
        return
    for index, line in enumerate(run):
        text = _mask_works(line[0])
        may_be_item = _SEPARATOR.search(text) or len(text.split()) <= MAX_PLAIN_ITEM_WORDS
        if (may_be_item and entries[0] <= index <= entries[-1]) or _list_parts_beside_name(line[0]) is not None:
            yield line


def _mask_works(line: str) -> str:
    """Return the line without its bullet or number, and with `_WORK` for each quoted title.

    "Al Fenn in The Tarn" becomes "Al Fenn, The Tarn". Anywhere else, "in" sets nothing off.
    """
    text = _MARKER.sub("", line.strip())
    name, _, work = text.partition(" in ")
    if work[:1].isupper() and _has_capitals_of_title(work) and _is_full_name(name.split()):
        text = f"{name}, {work}"
    return _QUOTED.sub(_mask_quotation, text)


def _mask_quotation(quotation: re.Match[str]) -> str:
    """Return `_WORK` for a title, with the comma that may end it. Somebody's words, which have no capitals, stay."""
    if not _has_capitals_of_title(quotation[0][1:-1]):
        return quotation[0]
    return f"{_WORK}," if quotation[0][-2] == "," else _WORK


def _has_capitals_of_title(text: str) -> bool:
    """Return whether the text is in title case, with only words such as "of" and "de" in lower case."""
    return all(word in FUNCTION_WORDS or word in PARTICLES for word in text.split() if word.islower())


def _is_entry(line: str) -> bool:
    """Return whether a line is an entry in a list of people: a name alone, or set off from a work or a role.

    Examples are "Al Fenn, “Tarn”" and "Al Fenn as the cook".
    """
    other_parts = _list_parts_beside_name(line)
    if other_parts is None or any(map(_is_clause, other_parts)):
        return False
    return sum(len(part.split()) for part in other_parts) <= MAX_OTHER_WORDS


def _may_be_headline(line: str) -> bool:
    """Return whether a list entry may be a headline, as it begins with a name and then describes or quotes them."""
    first_part, *other_parts = _SEPARATOR.split(_mask_works(line))
    if not _is_full_name(first_part.split()):
        return False
    return any(_refers_to_person(part.strip()) for part in other_parts) or _quotes_speech(line)


def _list_parts_beside_name(line: str) -> list[str] | None:
    """Return the parts of a line that are no names. None if no name is set off, or only as a headline does it."""
    text = _mask_works(line)
    parts = [part.strip() for part in _SEPARATOR.split(text) if part.strip()]
    # Beside a title or after a bullet, a band's name or a single name will do.
    has_other_sign = _WORK in parts or (len(parts) == 1 and _MARKER.match(line.strip()) is not None)
    is_name = _has_shape_of_name if has_other_sign else _is_full_name
    others = [part for part in parts if not _has_only_names(part, is_name)]
    if len(others) == len(parts) or _AGE.search(text):
        return None
    if parts[0] not in others:
        return None if _continues_as_headline(text, parts) else others
    is_category = text.startswith(f"{parts[0]}: {parts[1]}") and parts[1] not in others and text[0].isalpha()
    is_label = is_category or len(parts[0].split()) <= MAX_LABEL_WORDS
    is_title = _has_capitals_of_title(parts[0]) and len(others) == 1
    return others if is_label or is_title else None


def _continues_as_headline(text: str, parts: Sequence[str]) -> bool:
    """Return whether a name at the start continues as a headline: "Al Fenn: I Quit", "Al Fenn, Tarn Star, Dies"."""
    if text.startswith(f"{parts[0]}:") and _is_full_name(parts[0].split()):
        return parts[1:2] != [_WORK]
    return any(key(part.split()[0]) in _HEADLINE_VERBS for part in parts[2:])


def _is_clause(part: str) -> bool:
    """Return whether a part of a line is a clause, and not just a name or a title.

    It is if it has a verb or asks a question, or if its words go on after a name or a quoted title.
    """
    words = part.split()
    if not _HEADLINE_VERBS.isdisjoint(words) or part.endswith("?"):
        return True
    if _WORK in part and len(words) > 2:  # one more word may be a mark: “Tarn” WINNER
        return True
    return load_vocabulary().is_given(key(words[0])) and _is_full_name(words[:2])


def _refers_to_person(part: str) -> bool:
    """Return whether capitalised words are about the person or a relative: "Inside Her Barn", "Wife Seen On Yacht"."""
    words = key(part).split()
    if len(words) < MIN_CLAUSE_WORDS or not part[0].isupper() or not _has_capitals_of_title(part):
        return False
    return words[0] in KINSHIP or not POSSESSIVES.isdisjoint(words)


def _quotes_speech(line: str) -> bool:
    """Return whether a colon introduces what somebody said rather than a title, as in: Al Fenn: “I Was Afraid”."""
    quotation = _QUOTATION_AFTER_COLON.search(line)
    return quotation is not None and key(quotation[1]) in SPEECH_OPENINGS


def _has_only_names(part: str, is_name: Callable[[Sequence[str]], bool]) -> bool:
    """Return whether a part of a line is one name, or several joined ones, of which some may be one word or bands."""
    names = [name.split() for name in _JOINT.split(part)]
    return all(map(_has_shape_of_name, names)) and any(map(is_name, names))


def _is_full_name(words: Sequence[str]) -> bool:
    """Return whether the words are a person's first name and surname, unlike "Best Picture"."""
    if len(words) < 2 or not _has_shape_of_name(words):
        return False
    first_word, last_word = key(words[0]), key(words[-1])
    if load_vocabulary().may_be_given(first_word) or not PARTICLES.isdisjoint(words):
        return True
    return not is_dictionary_word(last_word) or (len(words) == 2 and not is_dictionary_word(first_word))


def _has_shape_of_name(words: Sequence[str]) -> bool:
    """Return whether the words look like a name, being a few capitalised words without a possessive.

    After the first word, there must be no verb and no word such as "Is".
    """
    if not 0 < len(words) <= MAX_NAME_WORDS:
        return False
    if not all(_NAME_WORD.fullmatch(word) and (word[0].isupper() or word in PARTICLES) for word in words):
        return False
    later_words = (key(word) for word in words[1:] if len(word.rstrip(".")) > 1)
    return not any(word in FUNCTION_WORDS or word in _HEADLINE_VERBS for word in later_words)
