"""Recognises questions that ask for a happening: "who broke up", "new babies", "NAME legal trouble"."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from aggregator.happenings.kinds import HAPPENINGS
from aggregator.utils.wordlists import read_sections

MAX_QUESTION_WORDS = 12
_PHRASES_FILE = Path(__file__).parent / "data" / "questions.txt"


@dataclass(frozen=True, slots=True)
class HappeningQuestion:
    """kind: the happening that is asked for.

    terms: the expression that names it in the question, such as "broke up", and the usual words for it.
    is_asked: it is worded as a question, such as "who broke up", and not as a topic, such as "new babies".
    """

    kind: str
    terms: tuple[str, ...]
    is_asked: bool = False


def find_question(words: Sequence[str], *, has_name: bool = False) -> HappeningQuestion | None:
    """Return the happening that all these words together ask for, as "who broke up" does, or None.

    has_name: the query also names somebody, whose name is not among the words.
    """
    if len(words) > MAX_QUESTION_WORDS:
        return None
    text = " ".join(re.findall(r"\w+", re.sub("['’]", "", " ".join(words).lower())))
    match = _pattern(has_name).fullmatch(text)
    if match is None or match.lastgroup is None:
        return None
    kind, _, _ = match.lastgroup.rpartition("_")
    terms = (match[match.lastgroup], *_sections()[f"{kind} words"])
    return HappeningQuestion(kind, terms, _question_start().match(text) is not None)


@cache
def _sections() -> dict[str, tuple[str, ...]]:
    return read_sections(_PHRASES_FILE)


@cache
def _question_start() -> re.Pattern[str]:
    return re.compile(rf"(?:{'|'.join((*_sections()['who'], *_sections()['auxiliary']))}) ")


@cache
def _pattern(has_name: bool) -> re.Pattern[str]:
    """Compile the regular expression that matches a question about a happening.

    Its only matching group holds the words that name the happening, and is called KIND_FORM.
    """

    def any_line(section: str) -> str:
        return f"(?:{'|'.join(_sections().get(section, ('(?!)',)))})"

    def any_kind(form: str) -> str:
        groups = (f"(?P<{kind}_{form.split()[-1]}>{any_line(f'{kind} {form}')})" for kind in HAPPENINGS)
        return f"(?:{'|'.join(groups)})"

    who, auxiliary, adjective, ending = map(any_line, ("who", "auxiliary", "adjective", "ending"))
    if has_name:
        forms = rf"(?:(?:{auxiliary}|{adjective}) )*{any_kind('of somebody')}"
    else:
        asked = rf"(?:{auxiliary} )?{who} (?:{auxiliary} )*{any_kind('asked')}"
        forms = rf"{asked}|(?:{adjective} )*{any_kind('listed')}"
    return re.compile(rf"(?:{forms})(?: {ending})*")
