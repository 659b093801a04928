from datetime import timedelta

from aggregator.clusters.reason import explain_match
from aggregator.clusters.window import WindowStory
from tests.clusters.events import NOON

HOURS = NOON.timestamp() / 3600


def known(id: str, hours: float | None, **terms: int) -> WindowStory:
    return WindowStory(id, (True, 0.0, id), hours, NOON, terms)


def test_a_reason_names_the_shared_words_that_tell_most_and_the_hours() -> None:
    story, other = known("a", HOURS + 2, loaf=40, harbour=30, pie=20), known("b", HOURS, harbour=60, loaf=40)
    assert explain_match(story, [other]) == "shares harbour, loaf; 2 h apart"


def test_a_reason_is_silent_about_what_nobody_knows() -> None:
    assert explain_match(known("a", HOURS, loaf=255), [known("b", None, loaf=255)]) == "shares loaf"
    assert explain_match(known("a", HOURS, loaf=255), [known("b", HOURS + timedelta(days=1).days * 24, pie=255)]) == (
        "24 h apart"
    )
