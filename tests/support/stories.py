"""Factories for invented stories and their parts."""

import gc
from datetime import UTC, datetime, timedelta
from typing import Any

from aggregator.clusters import profile
from aggregator.clusters.duplicates import text_keys
from aggregator.model import Mention, PageRecord, Role, Story, TaggedPerson

START = datetime(2026, 11, 1, 12, tzinfo=UTC)


def day(number: float) -> datetime:
    """Return the time `number` days after START."""
    return START + timedelta(days=number)


def make_story(id: str = "story", title: str = "", body: str = "", *, at: float | None = 0.0, **fields: Any) -> Story:
    """Return a story that was published and fetched `at` days after START, or has no date if `at` is None.

    Any field of `Story` can be passed as a keyword.
    """
    url = fields.get("url", f"https://news.example/{id}")
    fetched = day(at or 0.0)
    defaults: dict[str, Any] = {
        "url": url,
        "canonical_url": url,
        "site": "tattle",
        "fetched": fetched,
        "first_seen": fetched,
        "published": None if at is None else fetched,
        "text_hash": f"hash-of-{title}-{body}",
        "language": "en",
    }
    return Story(id=id, title=title, body=body, **(defaults | fields))


def make_clusterable_story(id: str, title: str, body: str, **fields: Any) -> Story:
    """Return a story with the keys and the profile that deduplication and clustering need."""
    return make_story(id, title, body, **{"keys": text_keys(body), "profile": profile(title, body), **fields})


def make_wire_story(id: str, seed: str, **fields: Any) -> Story:
    """Return a story that is a duplicate of all stories with the same seed, and unrelated to any other."""
    body = unique_body(seed)
    defaults: dict[str, Any] = {"keys": text_keys(body), "profile": profile("", body), "text_hash": seed}
    return make_story(id, body=body, **(defaults | fields))


def unique_body(seed: str) -> str:
    """Return 60 words, none of which occurs in the body of another seed."""
    return " ".join(f"{seed}{n}" for n in range(60))


def make_person(id: str, role: Role = "about", salience: float = 0.5) -> TaggedPerson:
    """Return a tagged person whose name is derived from the id."""
    return TaggedPerson(id, id.replace("-", " ").title(), role, salience)


def make_named_person(name: str, role: Role = "about", salience: float = 0.5) -> TaggedPerson:
    """Return a tagged person whose id is derived from the name."""
    return TaggedPerson(name.lower().replace(" ", "-"), name, role, salience)


def make_mention(person_id: str, text: str, body: str) -> Mention:
    """Return a mention of the person at the first occurrence of `text` in the body."""
    start = body.index(text)
    return Mention(person_id, "body", start, start + len(text), text, "full name", 1.0)


def make_page_record(url: str, *, checked: float | None = None, **fields: Any) -> PageRecord:
    """Return a page log record of the site "tattle" that was last checked `checked` days after START."""
    checked_at = None if checked is None else day(checked)
    return PageRecord(**{"url": url, "site": "tattle", "first_seen": START, "checked": checked_at, **fields})


def count_stories_in_memory(site: str) -> int:
    """Count the site's `Story` objects that are alive in this process."""
    return sum(isinstance(item, Story) and item.site == site for item in gc.get_objects())
