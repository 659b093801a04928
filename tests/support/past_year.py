"""A year of invented news, stored as history with its events, and pages that show it."""

import re
from datetime import UTC, datetime, timedelta
from hashlib import md5

from aggregator.config import Config
from aggregator.model import Mention
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Entry
from aggregator.web.context import AppContext
from tests.support.stories import make_named_person, make_story
from tests.support.web import NOW, make_app_from_context, make_client

HER, HIM = "Odalys Merrowick", "Tavian Brightwater"
OTHERS = [
    f"{given} {family}"
    for given in ("Ansel", "Berit", "Corwin", "Delphine", "Evander", "Fenna", "Gideon", "Hollis")
    for family in ("Orrery", "Wendle", "Saltmarsh", "Thrupp", "Yarrowby", "Quillon", "Penhallow", "Mossgrove")
]
YEAR = "since=2025-01-01&until=2025-12-31"
DIVORCE = f"{HER} files for divorce from {HIM}"
CHARGE = f"{HIM} charged with fraud over his boatyard"
DROPPED = f"{HIM} fraud charges dropped by prosecutors"
TOUR = f"{HER} announces a winter tour of the islands"
CANCELLED = f"{HER} cancels her winter tour of the islands"
DEEDS = ("buys a green bicycle", "bakes plum dumplings again", "visits the puppet museum", "adopts an old tortoise")


def make_event(day, title, outlets=1, *, event="", **fields):
    """Return a story with this headline at each of some outlets, a minute apart. event: another headline of it."""
    names = sorted((match.start(), name) for name in (HER, HIM, *OTHERS) if (match := re.search(name, title)))
    people = [make_named_person(name, salience=0.9) for _, name in names]
    mentions = [
        Mention(person.id, "title", start, start + len(name), name, "full name", 1.0)
        for person, (start, name) in zip(people, names, strict=True)
    ]
    noon = datetime.fromisoformat(day).replace(hour=12, tzinfo=UTC)
    shared = {"people": tuple(people), "mentions": tuple(mentions), "cluster": story_id(event or title)}
    stories = []
    for number in range(outlets):
        own = {"site": f"outlet{number}", "published": noon + timedelta(minutes=number), "is_history": True}
        stories.append(make_story(story_id(title, number), title, **(shared | own | fields)))
    return stories


def story_id(title, number=0):
    return md5(f"{title} {number}".encode(), usedforsecurity=False).hexdigest()


def make_year():
    """Return big news of spring and summer 2025, small talk in December, and a cancellation in the next year."""
    return [
        *make_event("2025-01-02", f"{HER} records her album 1974 again"),
        *make_event("2025-03-14", DIVORCE, 30),
        *make_event("2025-03-17", f"{HER} keeps the piano in her divorce", 3, event=DIVORCE),
        *make_event("2025-05-05", CHARGE, 4),
        *make_event("2025-06-01", f"{HER} wears tweed to the 2025 gala"),
        *make_event("2025-07-01", f"{HER} review: a long night of sea shanties", 3),
        *make_event("2025-07-09", f"{HER} opens a small bakery, {OTHERS[0]} sells his old boat"),
        *make_event("2025-08-20", f"{HIM} returns to the set as filming resumes", 3),
        *make_event("2025-08-22", DROPPED, event=f"{HIM} returns to the set as filming resumes"),
        *(story for n, deed in enumerate(DEEDS) for story in make_event(f"2025-12-2{2 * n}", f"{HER} {deed}")),
        *make_event("2025-11-01", TOUR, 3),
        *make_event("2026-01-10", CANCELLED, event=TOUR),
    ]


def store(index, stories):
    """Store the stories in their events, and return a client for the pages."""
    index.load(stories)
    index.refresh()
    entries = [Entry.of(make_named_person(name).id, name, (), fame=2) for name in (HER, HIM, *OTHERS)]
    config = Config.load().model_copy(update={"web_rate": 100_000.0})
    return make_client(make_app_from_context(AppContext(config, index, Gazetteer.of(entries, []), lambda: NOW)))
