"""Recognises a time at the end or the beginning of a query: "jlo divorce last week" asks for that week."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from datetime import tzinfo
from functools import cache
from pathlib import Path

from aggregator.index.query.analysis import normalize_name
from aggregator.index.query.field_gaps import close_time_gaps
from aggregator.index.query.fields import FIELDS_AND_ALIASES, Period
from aggregator.index.query.nodes import Between, all_of, conditions
from aggregator.index.query.normalize import QUOTES
from aggregator.index.query.parser import ParsedQuery
from aggregator.search.words.instructions import asks_for_everything
from aggregator.utils.days import describe_ambiguity
from aggregator.utils.named_times import AFTER_PREPOSITION, ANYWHERE, IN_OPTION
from aggregator.utils.time_expressions import is_time_expression

When = Callable[[str], Period | None]

DATA = Path(__file__).parent / "data" / "times.txt"
MAX_TIME_WORDS = 9  # words of a time
MAX_TIME_CHARS = 200  # removing the punctuation around a longer text would take quadratic time
_SINCE = re.compile(r"(since|after|newer than|less than|from(?= .+ on)) (.+?)(?: on(?:wards?)?)?")
_UNTIL = re.compile(r"(until|till|up to|before|older than|more than|prior to) (.+)")
_IN = re.compile(r"(?:in|on|of|during|over|from|at|within) (.+)")
_AROUND = re.compile(r"^(?:published |posted )?(?:earlier |so far )?|(?:'s| so far)$")  # "earlier this week"
_BEFORE_DURATION = (
    "since",
    "newer than",
    "older than",
)  # before a length of time; not "after": "divorced after six years"
_IN_FIGURES = re.compile(r"\b(?:since|after|before|until|till|from|on) (\d\d?[/.-]\d\d?(?:[/.-]\d{2,4})?)$")
_WHITESPACE = re.compile(r"\s+")
_EDGES = re.compile(r"^(?:[,;:(]|[–—-]\s)+\s*|(?:[,;:!?)\s]|(?<=[a-z])\.)+$")
_JOINED = re.compile(r"(?:\s+(?:AND|[–—-])|[\s,;:(])+$")
# An operator or a field at the end of a text. The next word belongs to it.
_DANGLING_OPERATOR = re.compile(rf"(?:(?<!\S)(?:or|not)|\b(?:{'|'.join(FIELDS_AND_ALIASES)}):)\s*$", re.IGNORECASE)
_ARTICLE = re.compile(r"^(?:(?:el|il|la|lo|le|a|o) |l')")
_TITLES = ("last week tonight", "before midnight", "after midnight")  # works whose names end with a time
# At the beginning these are more often the name of a work: "Today Show", "This Morning", "Last Night in Soho".
_NOT_FIRST = re.compile(r"(?:the )?(?:today|tonight|(?:this|last|\w+day) (?:morning|night))|\d.*", re.IGNORECASE)
# Fields and excluded words, which may stand after the time: "jlo yesterday site:tmz -divorce".
_TAIL = re.compile(
    rf"(?:\s+(?:[-–−!](?=[\w\"(])|[-–−!]?(?:{'|'.join(FIELDS_AND_ALIASES)}):)(?:\"[^\"]*\"|\([^()]*\)|[^\s\"()]+))+$",
    re.IGNORECASE,
)


@dataclass(frozen=True, slots=True)
class TimedQuery:
    """A query that names a time. rest: the query without it. expression: the words for the time."""

    rest: str
    between: Between
    expression: str

    def narrowed(self, parsed: ParsedQuery, zone: tzinfo | None = None) -> ParsedQuery:
        """Return the parsed query limited to this time, with a note that says so."""
        note = f"Filtered by date: {self.expression}. Put it in quotes to search for the words."
        between = replace(self.between, zone=zone)
        return replace(parsed, node=all_of(*conditions(parsed.node), between), notes=(*parsed.notes, note))


def split_time(text: str, when: When | None, leniency: int = ANYWHERE) -> TimedQuery | None:
    """Split a query into the time that it names and the other words. None if it names no time.

    when: parses a time, as in Lookup.
    leniency: which words count as a time without "in" or "since" before them; see `utils.named_times`.
    """
    if when is None or text.lower().strip().endswith(_TITLES):
        return None
    text = text.translate(QUOTES).replace("’", "'").rstrip()
    text = _WHITESPACE.sub(" ", text)  # on long runs of it, the patterns below would backtrack for seconds or hours
    text = close_time_gaps(text)  # such a time belongs to its field
    tail = (_TAIL.search(text) or [""])[0]
    text = text.removesuffix(tail)
    words = [*re.finditer(r"\S+", text)]
    for word in words[-MAX_TIME_WORDS:]:
        rest, expression = text[: word.start()], text[word.start() :]
        if _is_complete(rest) and (between := _parse_range(expression, when, leniency)):
            return TimedQuery(_search_terms(_JOINED.sub("", rest)) + tail, between, _EDGES.sub("", expression))
    for word in reversed(words[: min(MAX_TIME_WORDS, len(words) - 1)]):
        expression, rest = text[: word.end()], text[word.end() :]
        is_name = _NOT_FIRST.fullmatch(expression)
        if not is_name and _is_complete(expression) and (between := _parse_range(expression, when, ANYWHERE)):
            return TimedQuery(_search_terms(rest.strip()) + tail, between, _EDGES.sub("", expression))
    return None


def _search_terms(rest: str) -> str:
    """Return the words to search for, or an empty string if they ask for everything, like "all the news"."""
    return "" if asks_for_everything(rest) else rest


def note_ambiguous_date(text: str, when: When | None) -> tuple[str, ...]:
    """Return a note on a date at the end of the query if it is ambiguous, like 5/11, or else an empty tuple."""
    match = _IN_FIGURES.search(text) if when else None
    now = when("now") if when and match else None
    note = describe_ambiguity(match[1], now[0]) if match and now else ""
    return (f"{note}.",) if note else ()


def _is_complete(text: str) -> bool:
    """Return whether all quotes and parentheses in the text are closed, and it doesn't end with an operator."""
    return text.count('"') % 2 == 0 and text.count("(") == text.count(")") and not _DANGLING_OPERATOR.search(text)


def _parse_range(text: str, when: When, leniency: int) -> Between | None:
    """Return the time range that the words name, or None unless all of them belong to it.

    A range in the future also gives None.
    """
    if len(text) > MAX_TIME_CHARS:
        return None
    expression = _AROUND.sub("", _EDGES.sub("", text.lower()))
    expression = _load_translations(leniency).get(expression, expression)
    between = _parse_open_period(expression, when) or _parse_within(expression, when, leniency)
    now = when("now") if between and between.start else None
    is_future = between and between.start and now and between.start > now[0]
    return None if is_future else between  # "wedding next week" is not a time of publication


@cache
def _load_translations(leniency: int) -> Mapping[str, str]:
    """Return a table from times in other languages to English, including forms without accents or an article.

    leniency: as in `split_time`.
    """
    table: dict[str, str] = {}
    for line in DATA.read_text(encoding="utf-8").splitlines():
        english, *others = line.split("; ")
        spellings = [spelling.rstrip("?") for spelling in others if leniency == IN_OPTION or not spelling.endswith("?")]
        table.update((form, english) for spelling in spellings for form in _spelling_variants(spelling))
    return table


def _spelling_variants(expression: str) -> tuple[str, ...]:
    bare = _ARTICLE.sub("", expression)
    return expression, normalize_name(expression), bare, normalize_name(bare)


def _parse_open_period(expression: str, when: When) -> Between | None:
    match = _SINCE.fullmatch(expression) or _UNTIL.fullmatch(expression)
    period = match and _parse_period(match[2], when, IN_OPTION if match[1] in _BEFORE_DURATION else AFTER_PREPOSITION)
    if not match or not period:
        return None
    start, end = period
    if match.re is _SINCE:
        return Between(end if match[1] == "after" else start, None)
    return Between(None, end if match[1] in ("until", "till", "up to") else start)


def _parse_within(expression: str, when: When, leniency: int) -> Between | None:
    match = _IN.fullmatch(expression)
    words = match[1] if match else expression
    period = when(words) if is_time_expression(words, AFTER_PREPOSITION if match else leniency) else None
    if period is None:
        return None
    return Between(period[0], None) if period[0] == period[1] else Between(*period)  # "3 hours ago" has no end


def _parse_period(words: str, when: When, leniency: int) -> Period | None:
    """Return the period that the words name, or None.

    An hour without a day is that of today or, if it is still to come, of yesterday.
    """
    if is_time_expression(words, leniency):
        return when(words)
    now = when("now")
    hours = (when(f"{day} {words}") for day in ("today", "yesterday") if is_time_expression(f"{day} {words}"))
    return next((hour for hour in hours if hour and now and hour[0] == hour[1] <= now[0]), None)
