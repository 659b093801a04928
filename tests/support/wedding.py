"""Three outlets' stories about a wedding, and an unrelated story."""

from dataclasses import replace

from aggregator.clusters import profile
from aggregator.model import Attribution, Story
from tests.support.event_texts import BAKERY, GUESTS, WEDDING
from tests.support.newsroom import NOON, ODALYS, make_full_story
from tests.support.web import END_OF_BODY, HOSTILE


def make_crediting_story(site: str, title: str, body: str, hour: int, *credited: str) -> Story:
    """Return a story that can be clustered, and that credits the given unlisted outlets."""
    published = NOON.replace(hour=hour)
    story = make_full_story(
        f"on-{site}", site=site, title=title, body=body, published=published, fetched=published, people=[ODALYS]
    )
    credits = tuple(Attribution(outlet, "insider", 0, 4, "Zora", cue="told") for outlet in credited)
    return replace(story, profile=profile(title, body), attributions=credits)


FIRST = make_crediting_story("tattle", "Zora Quill marries Milo Vance", WEDDING, 10)
SECOND = make_crediting_story("gab", "Milo Vance and Zora Quill wed", f"{GUESTS} {END_OF_BODY}", 12, "Tattle", HOSTILE)
COPY = make_crediting_story("echo", "Wedding in Ober", GUESTS, 14)
UNRELATED = make_crediting_story("tattle2", "Ida Umber opens a bakery", BAKERY, 11)
