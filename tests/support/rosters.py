"""A label with twelve invented artists and a band, and stories about them."""

from collections.abc import Sequence
from datetime import datetime
from io import BytesIO
from pathlib import Path
from typing import Any

from openpyxl import load_workbook

from aggregator.model import Story
from aggregator.people.gazetteer.changes.operations import ChangeRoster
from aggregator.people.gazetteer.journal import Journal
from aggregator.people.gazetteer.notation import slug
from tests.support.newsroom import NOON, make_full_story
from tests.support.stories import make_named_person, unique_body

ARTISTS = (
    "Amos Teague", "Caspar Wendle", "Clara Vossberg", "Gareth Pughe", "Jonah Whitlow", "Lulu Brandling",
    "Mina Quarrie", "Nell Ashdown", "Ottilie Brackwater", "Petra Lindqvar", "Ruben Saltmarsh", "Tamsin Orrery",
)  # fmt: skip
AMOS, CASPAR, CLARA = ARTISTS[:3]
BAND = "Velmora Quartz"
BAND_MEMBERS = ("Ines Carvela", "Rory Dwyerson")
OUTSIDER = "Maya Trentham"


def write_people(people_file: Path, more: Sequence[str] = ()) -> None:
    """Write a people file with the artists, the band, its members, the outsider and any further names."""
    names = (*ARTISTS, *BAND_MEMBERS, OUTSIDER, *more)
    people = "".join(f'[[person]]\nname = "{name}"\noccupations = ["singer"]\n\n' for name in names)
    members = ", ".join(f'"{slug(name)}"' for name in BAND_MEMBERS)
    people_file.write_text(f'{people}[[group]]\nname = "{BAND}"\nkind = "band"\nmembers = [{members}]\n', "utf-8")


def make_many_names(count: int) -> list[str]:
    """Return up to 240 different invented names, of which 200 fit into a query."""
    syllables = [consonant + vowel for consonant in "bdfgklmnprstvzjh" for vowel in "aeiou"]
    return [f"Or{one}x Qu{other}{one}t" for other in ("ex", "iv", "oz") for one in syllables][:count]


def join_roster(people_file: Path, *names: str, roster: str = "Clients") -> None:
    Journal(people_file).write(ChangeRoster(roster, joined=tuple(map(slug, names))))


def leave_roster(people_file: Path, *names: str) -> None:
    Journal(people_file).write(ChangeRoster("Clients", left=tuple(map(slug, names))))


def make_artist_story(name: str, deed: str = "sings", at: datetime = NOON, *others: str, **fields: Any) -> Story:
    """Return a story with the headline "NAME DEED". others: the names that its text mentions."""
    title = f"{name} {deed}"
    people = [make_named_person(name), *(make_named_person(other, "mention") for other in others)]
    defaults = {"title": title, "body": unique_body(slug(title).replace("-", "")), "people": people}
    return make_full_story(slug(title), published=at, fetched=at, **(defaults | fields))


def read_sheets(workbook: bytes) -> dict[str, list[dict[Any, Any]]]:
    """Return the rows of each sheet, by the headings of their columns."""
    sheets = {}
    for sheet in load_workbook(BytesIO(workbook)):
        header, *rows = sheet.values
        sheets[sheet.title] = [dict(zip(header, row, strict=True)) for row in rows]
    return sheets
