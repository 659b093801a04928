"""The stories that the tests of the commands search."""

from collections.abc import Sequence
from datetime import timedelta

from aggregator.model import Story
from tests.support.newsroom import NOON, ODALYS, make_full_story
from tests.support.stories import make_named_person


def make_cli_stories() -> Sequence[Story]:
    """Return five stories: two plain ones, a duplicate, an undated one, and one with markup and control characters."""
    return (
        make_full_story(),
        make_full_story("copy", site="harbourpost", fetched=NOON + timedelta(hours=1)),
        make_full_story(
            "divorce",
            site="harbourpost",
            title="Tavian Brightwater files for divorce",
            body="Tavian Brightwater filed for divorce in the town hall. He came by boat. Nobody came with him at all.",
            published=NOON - timedelta(days=10),
            people=[make_named_person("Tavian Brightwater", "about", 0.8)],
            authors=["Ottoline Fennimore"],
        ),
        make_full_story(
            "undated", title="A guest at the lighthouse", body="Somebody lit the lamp. It shone.", published=None
        ),
        make_full_story(
            "hostile",
            title='=HYPERLINK("x") \x1b[31mred\x07 \u202ereversed <script>alert(1)</script>',
            body="The lighthouse keeper wrote <b>bold</b> letters. He wrote many of them. None of them came back.",
            people=[ODALYS],
            published=NOON + timedelta(hours=3),
        ),
    )
