"""Parses an author line into names."""

import re
from collections.abc import Sequence
from functools import lru_cache

from aggregator.people.english import FUNCTION_WORDS
from aggregator.people.spelling import fold
from aggregator.reading.byline.name_kinds import (
    CJK_LETTER,
    PARTICLES,
    PLACEHOLDERS,
    WORD,
    has_given_name,
    is_common_words,
    is_company,
    is_organisation,
    is_person,
    is_placeholder,
    shipped_vocabulary,
)
from aggregator.reading.byline.prefixes import AUTHOR_LABEL, STOP_WORDS, strip_labels
from aggregator.reading.data import word_set

MAX_LINE_CHARS = 400  # a longer "byline" is a paragraph
MAX_NAME_CHARS = 60
MAX_NAME_WORDS = 6  # "Maria do Carmo de Sousa Lima"
MAX_PREFIX_WORDS = 3  # before a name: "Eine Kolumne von Ann"
NAME_SEPARATOR = re.compile(
    r"\s*(?:;|,|/|\||\n|•|·|、|\s&\s|\b(?:and|And|AND|with|und|mit|sowie|et|avec|y|e(?!\.)|i|och|og|ve|ja|és|oraz|"
    r"en(?=\s+[A-Z])|и|та|και|और)\b)\s*",
)
LAST_COMMA_FIRST = re.compile(r"((?:[a-z]+ )*[^\W\d_][\w.’'-]+), ([^\W\d_][\w.’'-]*(?: [^\W\d_][\w.’'-]*)?)")
JOBS = word_set("bylines", "jobs")
SURNAMES = word_set("surnames", "also words")
DEGREE = re.compile(r"[A-Z]+[a-z]?[A-Z]+[a-z]?$")  # "BSc", "RD"
TRAILING_INITIAL = re.compile(r"\w [A-Z]\.\s*$")  # of a second surname, as in Latin America
COLONS = frozenset(":：／")
INNER_PARTICLES = PARTICLES - {"af", "da", "de", "di", "van", "von"}  # the others also mean "by" or "of"
CJK_JOB = re.compile(r"\s*(?:기자|특파원|記者|记者|編集部|编辑)(?:\s*외.*)?$")
TURKISH_LETTERS = frozenset("İĞŞığş")


@lru_cache(maxsize=1000)  # several sources give the same line
def parse_names(line: str) -> tuple[str, ...]:
    """Return the people in an author line, in order, or its agencies and news desks if it has no people.

    Job titles, degrees, e-mail addresses, handles, dates, places and the outlet after "for" are left out.
    """
    if len(line) > MAX_LINE_CHARS:
        return ()
    if _is_simple_name(line):
        return (line,)
    names = [name for name in dict.fromkeys(_split_names(strip_labels(line)[0])) if not is_company(name)]
    if not any(map(is_person, names)):
        return () if is_company(line) else tuple(names)
    return tuple(filter(_may_be_coauthor, names)) or tuple(names)


def is_job(text: str) -> bool:
    """Return whether a text contains a job title."""
    words = [word.removesuffix("s").removesuffix("in") for word in WORD.findall(text.lower())]
    return not JOBS.isdisjoint(words) or any(word.endswith(("leiter", "sprecher")) for word in words)


def normalise_case(name: str) -> str:
    """Capitalise a name that is all upper or lower case, or whose surname is upper case."""
    first, _, rest = name.partition(" ")
    if not rest or not TURKISH_LETTERS.isdisjoint(name):  # Python doesn't know the Turkish dotless i
        return name
    has_upper_surname = len(rest) > 3 and rest.isupper() and first.istitle() and has_given_name(first)
    has_one_case = len(name) > 5 and (name.replace("Mc", "MC").isupper() or name.islower())
    if has_one_case or (has_upper_surname and not is_organisation(rest)):
        return " ".join(_capitalise(word, index) for index, word in enumerate(name.split()))
    return name


def _capitalise(word: str, index: int) -> str:
    if index > 1 and word.lower() in ("ii", "iii", "iv"):
        return word.upper()
    if index > 0 and word.lower() in PARTICLES:
        return word.lower()
    if word[:2].lower() == "mc" and len(word) > 4:
        return f"Mc{word[2:].title()}"
    return word.capitalize() if word.isalpha() else word.title()


def _split_names(authors: str) -> list[str]:
    names: list[str] = []
    in_description = False  # a person is followed by job, outlet or place, until a given name starts the next person
    for part in authors.split("|"):
        inverted = _parse_inverted(part)
        for piece in inverted or NAME_SEPARATOR.split(part):
            name = piece if inverted else _clean_name(piece)
            has_job = is_job(piece)
            starts_person = has_given_name(name) or (has_job and not is_job(name) and _may_be_given_name(name))
            describes_previous = in_description or (has_job and any(map(is_person, names)))
            if name and (starts_person or not describes_previous):
                names.append(name)
            if any(map(is_person, names)) and (has_job or is_organisation(piece) or piece.islower()):
                in_description = True
        in_description = any(map(is_person, names))
    return names


def _may_be_coauthor(name: str) -> bool:
    return not (name[0].islower() or is_organisation(name) or is_common_words(name) or DEGREE.match(name))


def _may_be_given_name(text: str) -> bool:
    """Return whether the first word can be a given name, even if it is also an ordinary word."""
    return text != "" and shipped_vocabulary().may_be_given(fold.key(text.split()[0]))


def _parse_inverted(part: str) -> tuple[str, ...]:
    """Parse a text of the form "Last, First; Last, First" into "First Last" names. Any other text gives none."""
    names = []
    for entry in re.split(r"\s*(?:;|\s&\s)\s*", part.strip()):
        match = LAST_COMMA_FIRST.fullmatch(entry)
        if match is None or is_common_words(match[2]):
            return ()
        names.append(f"{match[2]} {match[1]}")
    if any(is_organisation(name) or is_job(name) for name in names):
        return ()
    return tuple(map(normalise_case, names))


def _is_simple_name(text: str) -> bool:
    """Return whether a text is just a given name and a surname. Most are, and need no further parsing."""
    first, _, last = text.partition(" ")
    if not (first.isalpha() and last.isalpha() and text.istitle() and has_given_name(text)):
        return False
    is_ordinary = shipped_vocabulary().is_ordinary(last.lower()) or last.lower() in STOP_WORDS
    return not (is_ordinary or is_organisation(last) or is_job(last))


def _clean_name(piece: str) -> str:
    """Return the name in a piece of an author line without labels and job titles, or "" if there is none."""
    if _is_simple_name(piece):
        return piece
    text = AUTHOR_LABEL.sub("", piece.strip(" \t:;,.&-–—|*\"“”'’()[]"))
    words = CJK_JOB.sub("", text).strip(" :,-").split()
    if has_given_name(piece) or not is_organisation(piece):
        words = _trim_to_name(words)
    name = " ".join(words)
    if TRAILING_INITIAL.search(piece):
        name += "."
    if len(words) > MAX_NAME_WORDS or len(name) > MAX_NAME_CHARS or is_company(piece) or is_placeholder(name):
        return ""
    return normalise_case(name)


def _trim_to_name(words: list[str]) -> list[str]:
    """Remove the words before and after a name: "Editor Ann Lee Ann writes" becomes "Ann Lee"."""
    colon = next((index for index, word in enumerate(words) if not COLONS.isdisjoint(word)), len(words))
    if 0 < colon < len(words) and (_may_be_given_name(words[0]) or CJK_LETTER.search(words[0])):
        return _trim_to_name(words[:colon])  # "Ann Lee Photo: Bo Lind"
    if words[colon + 1 :]:
        return _trim_to_name(words[colon + 1 :])
    start = _find_name_start(words)
    return words[start : _find_name_end(words, start)]


def _is_non_name_word(word: str) -> bool:
    return word.islower() or is_job(word) or shipped_vocabulary().is_ordinary(fold.key(word))


def _is_last_surname(words: Sequence[str], index: int) -> bool:
    """Return whether the word at this index is the last one and is a surname that is also a word, such as "King".

    With more words after it, such a word may begin a description instead.
    """
    word = words[index]
    return index == len(words) - 1 and not word.islower() and word.lower() in SURNAMES


def _find_name_start(words: Sequence[str]) -> int:
    """Return the index of the word at which the name starts after a prefix such as "Senior Editor", or else 0."""
    if not words or fold.key(words[0]) in shipped_vocabulary().given:
        return 0
    has_prefix = False
    for index in range(1, min(MAX_PREFIX_WORDS + 1, len(words) - 1)):
        previous = words[index - 1]
        has_prefix = has_prefix or _is_non_name_word(previous)
        if has_prefix and previous not in INNER_PARTICLES and (_may_be_given_name(words[index]) or is_job(previous)):
            return index
    return 0


def _find_name_end(words: Sequence[str], start: int) -> int:
    """Return the index at which a job title, an outlet or a bio follows the name, or else the number of words."""
    for index in range(start + 1, len(words)):
        word, previous, name = words[index], words[index - 1], " ".join(words[start:index])
        if word in PARTICLES or is_common_words(name):
            continue
        if word == words[start] or word in FUNCTION_WORDS or word.lower() in PLACEHOLDERS:
            return index
        is_complete = index > start + 1 and len(previous) > 2 and previous not in PARTICLES
        if not is_complete:
            continue
        starts_description = _is_non_name_word(word) and not _may_be_given_name(previous)
        if _is_last_surname(words, index):
            starts_description = False
        starts_outlet = is_organisation(" ".join(words[index:]))
        if any(map(is_job, words)) or (has_given_name(name) and (starts_description or starts_outlet)):
            return index
    return len(words)
