"""Stories and credits for the tests of which outlet reported an event first."""

from datetime import UTC, datetime, timedelta
from typing import Any

from aggregator.attribution import Attributor
from aggregator.model import Attribution, Story
from aggregator.utils.urls import canonical, site_of, story_id
from tests.support.stories import make_story

NOON = datetime(2026, 11, 20, 12, tzinfo=UTC)
BODY = "Zora Quill rowed across the lake of Ober in a tin boat on Sunday and nobody on the shore believed it."


def make_story_at_url(
    url: str,
    title: str = "",
    body: str = "",
    attributor: Attributor | None = None,
    *,
    fetched_min: float = 0,
    published_min: float | str | None = None,
    **fields: Any,
) -> Story:
    """Return a story whose id and site come from its URL, and whose credits come from the attributor.

    `fetched_min` and `published_min` are minutes after NOON. `published_min="day"` gives a date without a time.
    """
    canonical_url = canonical(url)
    fetched = NOON + timedelta(minutes=fetched_min)
    published = NOON + timedelta(minutes=published_min) if isinstance(published_min, int | float) else None
    defaults: dict[str, Any] = {
        "url": url,
        "canonical_url": canonical_url,
        "site": site_of(url).partition(".")[0] if "www." not in url else url.split(".")[1],
        "fetched": fetched,
        "first_seen": fetched,
        "published": NOON.replace(hour=0) if published_min == "day" else published,
        "published_confidence": 0.95,
        "attributions": attributor.attributions(title, body, canonical_url) if attributor else (),
        "language": None,
        "text_hash": "",
    }
    return make_story(story_id(canonical_url), title, body, **(defaults | fields))


def make_credit(outlet_id: str, name: str = "", *, kind: str = "outlet_itself", **fields: Any) -> Attribution:
    """Return a credit to an outlet. Pass an empty id and a name for an outlet that is not in the table."""
    return Attribution(name or outlet_id.title(), kind, 0, 4, "name", outlet_id=outlet_id or None, **fields)


def make_people_com_story(fetched_min: float = 0, **fields: Any) -> Story:
    """Return an undated story on people.com."""
    return make_story_at_url("https://people.com/a/", "Rowing", BODY, fetched_min=fetched_min, **fields)


def make_follow_up(number: int, *credits: Attribution, fetched_min: float = 60, body: str = "") -> Story:
    """Return an undated story of the site "f<number>" with these credits."""
    url = f"https://f{number}.example/a/"
    return make_story_at_url(url, "", body or BODY, fetched_min=fetched_min, attributions=credits)
