"""Recognises a time at the end or the beginning of a query: "jlo divorce last week" asks for that week."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from functools import cache
from pathlib import Path

from aggregator.index.queries.analysis import fold
from aggregator.index.queries.fields import NAMES, Period
from aggregator.index.queries.nodes import Between, both, conditions
from aggregator.index.queries.query import Parsed
from aggregator.index.queries.typed import QUOTES
from aggregator.search.instructions import is_everything
from aggregator.text.days import describe_ambiguity
from aggregator.text.named_times import AFTER_PREPOSITION, ANYWHERE, IN_OPTION
from aggregator.text.periods import is_time_expression

When = Callable[[str], Period | None]

DATA = Path(__file__).parent / "data" / "times.txt"
LONGEST = 9  # words of a time
_SINCE = re.compile(r"(since|after|newer than|less than|from(?= .+ on)) (.+?)(?: on(?:wards?)?)?")
_UNTIL = re.compile(r"(until|till|up to|before|older than|more than|prior to) (.+)")
_IN = re.compile(r"(?:in|on|of|during|over|from|at|within) (.+)")
_AROUND = re.compile(r"^(?:published |posted )?(?:earlier |so far )?|(?:'s| so far)$")  # "earlier this week"
_LENGTHS = ("since", "newer than", "older than")  # before a length of time; not "after": "divorced after six years"
_IN_FIGURES = re.compile(r"\b(?:since|after|before|until|till|from|on) (\d\d?[/.-]\d\d?(?:[/.-]\d{2,4})?)$")
_EDGES = re.compile(r"^(?:[,;:(]|[–—-]\s)+\s*|(?:[,;:!?)\s]|(?<=[a-z])\.)+$")
_JOINED = re.compile(r"(?:\s+(?:AND|[–—-])|[\s,;:(])+$")
# An operator or a field at the end of a text. The next word belongs to it.
_OPEN = re.compile(rf"(?:(?<!\S)(?:or|not)|\b(?:{'|'.join(NAMES)}):)\s*$", re.IGNORECASE)
_ARTICLE = re.compile(r"^(?:(?:el|il|la|lo|le|a|o) |l')")
_TITLES = ("last week tonight", "before midnight", "after midnight")  # works whose names end with a time
# At the beginning these are more often the name of a work: "Today Show", "This Morning", "Last Night in Soho".
_NOT_FIRST = re.compile(r"(?:the )?(?:today|tonight|(?:this|last|\w+day) (?:morning|night))|\d.*", re.IGNORECASE)
# Fields and excluded words, which may stand after the time: "jlo yesterday site:tmz -divorce".
_TAIL = re.compile(
    rf"(?:\s+(?:[-–−!](?=[\w\"(])|[-–−!]?(?:{'|'.join(NAMES)}):)(?:\"[^\"]*\"|\([^()]*\)|[^\s\"()]+))+$", re.IGNORECASE
)


@dataclass(frozen=True, slots=True)
class Timed:
    """A query whose words name a time. rest: the query without them. said: these words."""

    rest: str
    between: Between
    said: str

    def narrowed(self, parsed: Parsed) -> Parsed:
        """The query *parsed*, limited to this time, with a note that says so."""
        note = f"{self.said!r} was taken for the time of publication; in quotes it is looked for as words."
        return replace(parsed, node=both(*conditions(parsed.node), self.between), notes=(*parsed.notes, note))


def parted(text: str, when: When | None, sure: int = ANYWHERE) -> Timed | None:
    """The query without the time that its words name, and that time. None if they name none.

    when: as in Lookup. sure: which words count as a time without "in" or "since" before them; see `named_times`.
    """
    if when is None or text.lower().strip().endswith(_TITLES):
        return None
    text = text.translate(QUOTES).replace("’", "'").rstrip()
    tail = (_TAIL.search(text) or [""])[0]
    text = text.removesuffix(tail)
    words = [*re.finditer(r"\S+", text)]
    for word in words[-LONGEST:]:
        rest, said = text[: word.start()], text[word.start() :]
        if _is_whole(rest) and (between := _read(said, when, sure)):
            return Timed(_asked(_JOINED.sub("", rest)) + tail, between, _EDGES.sub("", said))
    for word in reversed(words[: min(LONGEST, len(words) - 1)]):
        said, rest = text[: word.end()], text[word.end() :]
        is_name = _NOT_FIRST.fullmatch(said)
        if not is_name and _is_whole(said) and (between := _read(said, when, ANYWHERE)):
            return Timed(_asked(rest.strip()) + tail, between, _EDGES.sub("", said))
    return None


def _asked(rest: str) -> str:
    """The words to search for. "All the news" has none."""
    return "" if is_everything(rest) else rest


def doubtful(text: str, when: When | None) -> tuple[str, ...]:
    """A sentence on a date at the end of the query, if it can be read as two days, as 5/11 can."""
    found = _IN_FIGURES.search(text) if when else None
    now = when("now") if when and found else None
    told = describe_ambiguity(found[1], now[0]) if found and now else ""
    return (f"{told}.",) if told else ()


def _is_whole(text: str) -> bool:
    """Whether all quotes and parentheses in the text are closed, and its end needs no further word."""
    return text.count('"') % 2 == 0 and text.count("(") == text.count(")") and not _OPEN.search(text)


def _read(text: str, when: When, sure: int) -> Between | None:
    """The time that the words name, all of them. None if they are more than that, or something else."""
    said = _AROUND.sub("", _EDGES.sub("", text.lower()))
    said = _translated(sure).get(said, said)
    between = _since(said, when) or _until(said, when) or _in(said, when, sure)
    now = when("now") if between and between.start else None
    is_ahead = between and between.start and now and between.start > now[0]
    return None if is_ahead else between  # "wedding next week" asks for no story of next week


@cache
def _translated(sure: int) -> Mapping[str, str]:
    """Times in other languages, also without accents or article → in English. sure: as in `parted`."""
    table: dict[str, str] = {}
    for line in DATA.read_text(encoding="utf-8").splitlines():
        english, *others = line.split("; ")
        spelt = [one.rstrip("?") for one in others if sure == IN_OPTION or not one.endswith("?")]
        table.update((form, english) for one in spelt for form in _forms(one))
    return table


def _forms(said: str) -> tuple[str, ...]:
    bare = _ARTICLE.sub("", said)
    return said, fold(said), bare, fold(bare)


def _since(said: str, when: When) -> Between | None:
    found = _SINCE.fullmatch(said)
    period = found and _meant(found[2], when, IN_OPTION if found[1] in _LENGTHS else AFTER_PREPOSITION)
    return Between(period[found[1] == "after"], None) if found and period else None


def _until(said: str, when: When) -> Between | None:
    found = _UNTIL.fullmatch(said)
    period = found and _meant(found[2], when, IN_OPTION if found[1] in _LENGTHS else AFTER_PREPOSITION)
    return Between(None, period[found[1] in ("until", "till", "up to")]) if found and period else None


def _in(said: str, when: When, sure: int) -> Between | None:
    found = _IN.fullmatch(said)
    words = found[1] if found else said
    period = when(words) if is_time_expression(words, AFTER_PREPOSITION if found else sure) else None
    if period is None:
        return None
    return Between(period[0], None) if period[0] == period[1] else Between(*period)  # "3 hours ago" has no end


def _meant(words: str, when: When, sure: int) -> Period | None:
    """The time that the words name. An hour without a day is that of today or, if it is still to come, of yesterday."""
    if is_time_expression(words, sure):
        return when(words)
    now = when("now")
    hours = (when(f"{day} {words}") for day in ("today", "yesterday") if is_time_expression(f"{day} {words}"))
    return next((hour for hour in hours if hour and now and hour[0] == hour[1] <= now[0]), None)
