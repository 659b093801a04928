"""Renders a digest as HTML, Markdown, plain text, JSON or Atom."""

import re
import unicodedata
from dataclasses import asdict
from datetime import UTC, date, datetime, tzinfo
from functools import cache
from json import dumps
from pathlib import Path
from textwrap import fill
from typing import TYPE_CHECKING, Literal, get_args
from urllib.parse import quote

from aggregator.digest.edition import Edition, Entry
from aggregator.text.printable import sanitize

if TYPE_CHECKING:
    from jinja2 import Environment

Format = Literal["html", "markdown", "text", "json", "atom"]
FORMATS: tuple[Format, ...] = get_args(Format)
SUFFIXES: dict[Format, str] = {
    "html": ".html",
    "markdown": ".md",
    "text": ".txt",
    "json": ".json",
    "atom": ".atom",
}
NAME = "Celebrity digest"
LINE = 78  # characters in a line of plain text
CHANGES = 5  # corrections and removals that are shown; further ones are counted
RIGHT_TO_LEFT = frozenset(("ar", "ckb", "dv", "fa", "he", "iw", "ps", "sd", "ug", "ur", "yi"))  # languages
_MARKS = re.compile(r"([\\`*_{}\[\]()<>#+!|~&])|^(\d+)(?=[.)])|^(?=[-=])")
NO_XML = dict.fromkeys((0xFFFE, 0xFFFF))  # characters that XML forbids and `plain` does not remove


def render(
    edition: Edition,
    form: Format,
    *,
    images: bool = False,
    web: str = "",
    is_mail: bool = False,
    picture: str = "",
    name: str = "",
) -> str:
    """The text of an edition, which ends with a line feed. Equal editions give equal texts.

    images: whether HTML shows the picture of the first event, by link. Else it loads nothing. web: the address of our
    pages, to which HTML links; empty if there are none. is_mail: whether HTML has only what programs for mail know.
    picture: the part of the mail that has this picture; then it is not linked to. name: that of our pages, with which
    HTML and plain text begin; empty means "Celebrity digest".
    """
    if form == "json":
        return dumps(asdict(edition), default=lambda moment: moment.isoformat(), ensure_ascii=True, indent=2) + "\n"
    template = templates("aggregator.digest").get_template(f"digest{SUFFIXES[form]}.jinja")
    given = {"day": f"{edition.day:%A}, {_day(edition.day)}", "changes": CHANGES, "images": images, "is_mail": is_mail}
    given |= {"picture": picture and f"cid:{picture}", "name": name or NAME}
    text = template.render(edition=edition, web=web.rstrip("/"), **given)
    return (text.translate(NO_XML) if form == "atom" else text).rstrip() + "\n"


def headline(edition: Edition) -> str:
    """What the digest begins with: the headline of its first event, else its name and the day."""
    told = sanitize(edition.events[0].lead.title) if edition.events else ""
    return told or f"{edition.name}, {edition.day:%A}, {_day(edition.day)}"


def people(edition: Edition) -> tuple[str, ...]:
    """Sentences on who was in the news more than usual, who is back, and who is new."""
    more = [f"{one.name} ({_counted(one.stories, 'story', 'stories')})" for one in edition.trends]
    back = [f"{one.name} (the last story was on {_day(one.last)})" for one in edition.returns]
    new = [f"{one.name} ({_counted(len(one.outlets), 'outlet', 'outlets')})" for one in edition.newcomers]
    told = (("In the news more than usual", more), ("Back after a while", back), ("New names", new))
    return tuple(f"{what}: {', '.join(names)}." for what, names in told if names)


def file_name(edition: Edition, form: Format) -> str:
    """The name of the file: the day, and the people or the watch that the digest is for."""
    about = "-".join(["", *edition.people, *(["watch", edition.watch] if edition.watch else [])])[:120]
    return f"digest-{edition.day.isoformat()}{about}{SUFFIXES[form]}"


@cache
def templates(package: str) -> "Environment":
    """The templates of a package. They can use those of the digest."""
    from jinja2 import ChoiceLoader, Environment, PackageLoader, StrictUndefined, select_autoescape  # takes 0.07 s

    from aggregator.digest.compiled import Compiled

    environment = Environment(
        bytecode_cache=Compiled(Path(__file__)),
        loader=ChoiceLoader([PackageLoader(one) for one in dict.fromkeys((package, "aggregator.digest"))]),
        autoescape=select_autoescape(enabled_extensions=("html.jinja", "atom.jinja")),
        trim_blocks=True,
        lstrip_blocks=True,
        undefined=StrictUndefined,
    )
    environment.filters |= {
        "visible": sanitize,
        "marked_down": _marked_down,
        "address": address,
        "day": _day,
        "sentence": sentence,
        "wrapped": _wrapped,
        "headline": headline,
        "people": people,
        "direction": direction,
        "side": side,
        "utc": _utc,
    }
    environment.globals |= {"counted": _counted, "other_day": _other_day, "moment": _moment}
    return environment


def _marked_down(text: str) -> str:
    """Text of a page, escaped so that Markdown shows it as it is."""
    return _MARKS.sub(lambda found: f"{found[2]}\\" if found[2] else f"\\{found[1] or ''}", sanitize(text))


def address(url: str) -> str:
    """The target of a link, with special characters escaped. An address that is not http or https becomes "#"."""
    return quote(url, safe="%/:?#[]@!$&'*+,;=~", errors="replace") if url.startswith(("https://", "http://")) else "#"


def _day(day: date) -> str:
    return f"{day.day} {day:%B %Y}"


def _other_day(entry: Entry, day: date) -> str:
    """The day on which a story was published, if that is not the day of the digest."""
    is_other = entry.published is not None and entry.published.date() != day
    return f"{entry.published.day} {entry.published:%B}" if entry.published and is_other else ""


def sentence(text: str) -> str:
    """The words as a sentence, with a capital and a full stop."""
    return f"{text[:1].upper()}{text[1:].rstrip('.')}."


def _moment(published: datetime, zone: tzinfo) -> str:
    """The day and the time in a time zone."""
    here = published.astimezone(zone)
    return f"{here.day} {here:%B, %H:%M}"


def _wrapped(text: str) -> str:
    """Text with lines that are short enough for every mail program."""
    return fill(text, LINE, break_long_words=False, break_on_hyphens=False)


def _counted(number: int, one: str, several: str) -> str:
    """The number with the word for it."""
    return f"{number:,} {one if number == 1 else several}"


def direction(language: str) -> str:
    """The direction of text in a language, as HTML names it."""
    if not language:
        return "auto"
    return "rtl" if language.partition("-")[0].lower() in RIGHT_TO_LEFT else "ltr"


def side(text: str) -> str:
    """The direction of a text by its first letter, for mail programs that cannot find it themselves."""
    letters = (unicodedata.bidirectional(letter) for letter in text)
    return "rtl" if next((one for one in letters if one in ("L", "R", "AL")), "L") != "L" else "ltr"


def _utc(moment: datetime) -> str:
    """A time in the format of Atom."""
    return f"{moment.astimezone(UTC):%Y-%m-%dT%H:%M:%SZ}"
