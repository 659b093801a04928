"""Stories whose people are tagged from the headline alone."""

from typing import Any

from aggregator.model import Mention, Story
from tests.support.stories import make_person, make_story

NAMES = {"zora-quill": "Zora Quill", "milo-vance": "Milo Vance"}


def make_tagged_story(id: str, title: str, at: float, event: str = "", **fields: Any) -> Story:
    """Return a story about the people of NAMES in its headline, on a site of its own, `at` days after START."""
    starts = {person_id: title.index(name) for person_id, name in NAMES.items() if name in title}
    defaults = {
        "site": f"site-{id}",
        "people": tuple(map(make_person, starts)),
        "mentions": tuple(
            Mention(person_id, "title", start, start + len(NAMES[person_id]), NAMES[person_id], "full name", 1.0)
            for person_id, start in starts.items()
        ),
    }
    return make_story(id, title, f"The text of {id}.", at=at, cluster=event or id, **(defaults | fields))
