from aggregator.clusters.reason import explain_match
from aggregator.clusters.window import WindowStory
from tests.support.cluster_inputs import NOON

HOURS = NOON.timestamp() / 3600


def make_window_story(id: str, hours: float | None, **terms: int) -> WindowStory:
    return WindowStory(id, (True, 0.0, id), hours, NOON, terms)


def test_a_reason_lists_the_strongest_shared_words_and_the_time_gap() -> None:
    first, second = (
        make_window_story("a", HOURS + 2, loaf=40, harbour=30, pie=20),
        make_window_story("b", HOURS, harbour=60, loaf=40),
    )
    assert explain_match(first, [second]) == "shares harbour, loaf; 2 h apart"


def test_a_reason_omits_an_unknown_time_or_missing_shared_words() -> None:
    assert (
        explain_match(make_window_story("a", HOURS, loaf=255), [make_window_story("b", None, loaf=255)])
        == "shares loaf"
    )
    assert explain_match(make_window_story("a", HOURS, loaf=255), [make_window_story("b", HOURS + 24, pie=255)]) == (
        "24 h apart"
    )
