"""Two invented celebrities and a complete story about them."""

from collections.abc import Sequence
from datetime import UTC, datetime
from typing import Any

from aggregator.clusters.duplicates import text_keys
from aggregator.model import Story, TaggedPerson, UnlinkedName
from aggregator.reading.extract import text_hash
from aggregator.utils.urls import canonical, story_id
from tests.support.stories import make_story

PEOPLE = """
[[person]]
name = "Odalys Merrowick"
aliases = ["Merry Odalys", "The Merrow"]
occupations = ["singer"]
born = 1991

[[person]]
name = "Tavian Brightwater"
aliases = ["Tavi B"]
occupations = ["actor"]
"""
ODALYS = TaggedPerson("odalys-merrowick", "Odalys Merrowick", "about", 0.9)
TAVIAN = TaggedPerson("tavian-brightwater", "Tavian Brightwater", "mention", 0.2)
NOON = datetime(2026, 11, 20, 12, tzinfo=UTC)
BODY = (
    "Odalys Merrowick opened a small bakery in the harbour on Friday. Dr. Quillfeather cut the ribbon. "
    "The singer said that she had wanted to bake since she was nine. Her neighbours queued around the block.\n\n"
    "Tavian Brightwater bought the first loaf, and then he bought eleven more for his film crew. "
    "Nobody knows yet who will bake on Sundays, when the singer is on stage in another town."
)


def make_full_story(
    slug: str = "bakery",
    *,
    site: str = "quaystreet",
    title: str = "Odalys Merrowick opens a bakery",
    body: str = BODY,
    published: datetime | None = NOON,
    fetched: datetime = NOON,
    people: Sequence[TaggedPerson] = (ODALYS, TAVIAN),
    authors: Sequence[str] = ("Perpetua Lindgarth",),
    names: Sequence[UnlinkedName] = (),
    **fields: Any,
) -> Story:
    """Return a story as the pipeline would produce it, with an id and hashes computed from its URL and text."""
    url = f"https://www.{site}.example/celebrity/{slug}"
    canonical_url = canonical(url)
    defaults: dict[str, Any] = {
        "id": story_id(canonical_url),
        "url": url,
        "canonical_url": canonical_url,
        "site": site,
        "fetched": fetched,
        "first_seen": fetched,
        "authors": tuple(authors),
        "published": published,
        "published_source": "json-ld" if published else None,
        "published_confidence": 0.95 if published else 0.0,
        "people": tuple(people),
        "text_hash": text_hash(title, body),
        "keys": text_keys(body),
        "names": tuple(names),
    }
    return make_story(title=title, body=body, **(defaults | fields))
