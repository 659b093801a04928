"""Removes the space that people type after the colon of a field: `before: 2026-12-23`, `source: daily tattle`.

Most names of fields are also ordinary words, as in "Source: she is moving out". So the space is removed only if the
words after it are a value of that field.
"""

import re
from collections.abc import Callable, Iterator

from aggregator.index.query.fields import FIELD_ALIASES, PERSON_FIELDS, TEXT_FIELDS, Lookup
from aggregator.index.query.name_phrases import MAX_NAME_WORDS
from aggregator.index.query.states import STATES
from aggregator.utils.languages import english_name
from aggregator.utils.named_times import ANYWHERE, IN_OPTION
from aggregator.utils.time_expressions import is_time_expression

_DAY_FIELDS = ("date", "when")  # ordinary words before a day: "Release date: June 5" asks for no time of publication
_TIME_FIELDS = ("since", "after", "before", "until", "published", "pubdate", *_DAY_FIELDS)
_NEVER_WORDS = ("intitle", "intext", "lang")
_ENDS_OF_TITLES = ("who", "people")  # as in "Doctor Who: …"
_WORDS_AMONG_CODES = ("he", "hi", "it", "no")  # as in "Body language: it is over"
# Phrases are matched only to skip them. The value is not consumed, because it may contain the next field.
_GAP = re.compile(
    r'"[^"]*"|(?i:(?:before and|before &|ever) after):'
    r'|(?<![\w:/."])(?<!\w-)(?P<field>[A-Za-z]+): +(?=(?P<value>"[^"]*"|[^\s()"][^()"]{0,200}))'
)
_ISO_TIME = re.compile(r"[<>]?=?(?:\d{4}-\d\d?(?:-\d\d?(?:t[\d:.+z-]+)?)?|now[+-]\d+[mhdw])")
_DAY_IN_FIGURES = re.compile(r"\d\d?[/.]\d\d?(?:[/.]\d{2,4})?")
_RANGE = re.compile(r"[\[{][^\]}]+ to [^\]}]+[\]}]")


def close_time_gaps(text: str) -> str:
    """Join each field for a time to its value. A time of several words gets quotes."""
    pieces, position = [], 0
    for gap in _GAP.finditer(text):
        field = (gap["field"] or "").lower()
        if field not in _TIME_FIELDS or gap.start() < position:
            continue
        if time := next((value for value in _candidates(gap["value"]) if _is_time(value, field)), ""):
            needs_quotes = " " in time and not time.startswith(('"', "[", "{"))
            pieces += [text[position : gap.end("field")], f':"{time}"' if needs_quotes else f":{time}"]
            position = gap.end() + len(time)
    return "".join((*pieces, text[position:]))


def close_name_gaps(text: str, lookup: Lookup) -> str:
    """Join each other field to its value, if that is a known outlet, author, person, language or state."""

    def close(gap: re.Match[str]) -> str:
        is_field = gap["field"] and _is_field(gap["field"].lower(), gap["value"], lookup)
        return f"{gap['field']}:" if is_field else gap[0]

    return _GAP.sub(close, text)


def _candidates(following: str) -> Iterator[str]:
    """Yield the beginnings of the text that may be the field's value, the longest first."""
    if following.startswith('"'):
        yield following
        return
    word_ends = [word.end() for word in re.finditer(r"\S+", following)][:MAX_NAME_WORDS]
    yield from (following[:end] for end in reversed(word_ends))


def _is_time(value: str, field: str) -> bool:
    words = value.strip('"').lower()
    if _ISO_TIME.fullmatch(words) or _RANGE.fullmatch(words):
        return True
    if field in _DAY_FIELDS:
        return not re.search(r"\d", words) and is_time_expression(words, ANYWHERE)
    return bool(_DAY_IN_FIGURES.fullmatch(words)) or is_time_expression(words, IN_OPTION)


def _is_field(name: str, following: str, lookup: Lookup) -> bool:
    if name in _NEVER_WORDS or (name in TEXT_FIELDS and following.startswith('"')):
        return True
    field = FIELD_ALIASES.get(name, name)
    is_known = _recognizer(field, lookup)
    if is_known is None or name in _ENDS_OF_TITLES:
        return False
    values = list(_candidates(following))
    if field in ("author", *PERSON_FIELDS) and len(values) > 1:
        values.pop()  # one word that a sentence begins with is somebody's first name too often
    return any(is_known(value.strip('"')) for value in values)


def _recognizer(field: str, lookup: Lookup) -> Callable[[str], object] | None:
    if field in PERSON_FIELDS:
        return lookup.people
    recognizers: dict[str, Callable[[str], object] | None] = {
        "site": lookup.is_site,
        "cites": lookup.outlet,
        "author": lookup.authors,
        "language": _is_language_code,
        "is": STATES.__contains__,
    }
    return recognizers.get(field)


def _is_language_code(text: str) -> bool:
    return english_name(text) != text and text not in _WORDS_AMONG_CODES
