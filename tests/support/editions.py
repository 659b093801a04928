"""Sample digest editions, whose texts contain markup and control characters."""

from dataclasses import replace
from datetime import UTC, date, datetime, timedelta
from typing import Any

from lxml import html

from aggregator.digest import (
    BriefEvent,
    Comeback,
    DigestEntry,
    DigestEvent,
    Edition,
    NewName,
    Section,
    StoryChange,
    StoryLink,
    Trend,
)

UNTIL = datetime(2026, 11, 21, tzinfo=UTC)
EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
ENTRY = DigestEntry(
    id="1",
    title='A <script>alert("1")</script> [title](javascript:x) *stars* & `code`',
    url="https://news.example/a_(b)?q=1&r='2'\"<x>",
    outlet="quay_street",
    authors=("Perpetua Lindgarth",),
    published=datetime(2026, 11, 20, 23, 5, tzinfo=UTC),
    role="about",
    excerpt="\x1b[31mShe\x1b[0m opened \u202ea bakery.\nIt smells.",
)
LINK = StoryLink("2", "Another <i>title</i>", "https://post.example/b", "Harbour_Post")
EVENT = DigestEvent(
    id="c1",
    heat=1.9,
    lead=ENTRY,
    broke="quay_street had it <b>first</b>",
    first=replace(LINK, id="3", url="https://pier.example/c"),
    others=(LINK, replace(LINK, id="4", outlet="Pier", url="javascript:x")),
    more=6,
    people=("Odalys <b>Merrowick</b>",),
    by="Harbour_Post",
    is_first_established=True,
)
BRIEF = BriefEvent("c9", "9", "A ferry <b>sails</b>", "https://pier.example/d", "Glimmer", 3, "en")
EDITION = Edition(
    day=date(2026, 11, 20),
    timezone="UTC",
    until=UNTIL,
    stories=12,
    duplicates=1,
    sections=(
        Section("odalys-merrowick", "Odalys <b>Merrowick</b>", 2, (ENTRY,)),
        Section(
            "tavian-brightwater", "Tavian Brightwater", 1, (replace(ENTRY, published=None, authors=(), excerpt=""),)
        ),
    ),
    others=(("Wrenna Foxglove", 2), ("Bram Osterley", 1)),
    events=(EVENT,),
    trends=(Trend("odalys-merrowick", "Odalys <b>Merrowick</b>", 8, 1.25, (*(0,) * 12, 4, 8)),),
    returns=(Comeback("tavian-brightwater", "Tavian *Brightwater*", 1, date(2026, 10, 2)),),
    newcomers=(NewName("Ida <b>Umber</b>", 9, ("a", "b", "c", "d", "e")),),
)
PEOPLE_EDITION = replace(EDITION, people=("odalys-merrowick", "tavian-brightwater"), events=())
CHANGE = StoryChange(
    "1",
    "A <b>title</b>",
    "https://news.example/a",
    "quaystreet",
    "corrected",
    ENTRY.published or EPOCH,
    "Correction: <i>Friday</i>\x1b[31m.",
)
EMPTY_EDITION = Edition(date(2026, 11, 21), "UTC", UNTIL + timedelta(days=1), 0, 0)


def xpath(document: str, path: str) -> Any:
    """Evaluate an XPath expression on an HTML document."""
    return html.document_fromstring(document).xpath(path)
