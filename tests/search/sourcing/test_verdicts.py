"""What is not said about a story: no verdict without its text, none against its own outlet, no show as the first."""

from dataclasses import replace
from typing import Any

import pytest

from aggregator.attribution import Outlets
from aggregator.model import HEADLINE, Story
from aggregator.search.sourcing import analyse_coverage
from aggregator.search.sourcing.origin import without_time
from aggregator.search.sourcing.prepared_stories import ON_AIR_NEWS
from tests.support.coverage import BODY, make_credit, make_story_at_url
from tests.support.stories import unique_body


def make_report(path: str, minutes: float, body: str = BODY, **fields: Any) -> Story:
    """path: such as "quay/a", for the story "a" of quay.example."""
    url = "https://" + path.replace("/", ".example/")
    return make_story_at_url(url, "", body, fetched_min=minutes, **({"published_min": minutes} | fields))


def last_verdict(outlets: Outlets, *stories: Story) -> tuple[str, str]:
    entry = analyse_coverage("c", stories, outlets).timeline[-1]
    return entry.role, entry.reason


@pytest.mark.parametrize("unread", [{"kind": HEADLINE}, {"published_source": "record"}], ids=["feed", "imported"])
def test_a_summary_gets_no_verdict(outlets: Outlets, unread: dict[str, Any]) -> None:
    first, second = make_report("quay/a", 0), make_report("pier/a", 30)
    assert last_verdict(outlets, first, second) == ("repeats", "")
    assert last_verdict(outlets, first, replace(second, **unread)) == ("undecided", "")
    assert last_verdict(outlets, first, replace(second, duplicate_of=first.id, **unread)) == ("undecided", "")


def test_an_imported_story_with_its_whole_text_is_judged(outlets: Outlets) -> None:
    body = " ".join([BODY] * 6)
    stories = make_report("quay/a", 0, body), make_report("pier/a", 30, body, published_source="record")
    assert last_verdict(outlets, *stories) == ("repeats", "")


def test_an_unread_story_is_first_if_another_outlet_credits_it(outlets: Outlets) -> None:
    stories = (
        make_report("quay/a", 0, kind=HEADLINE),
        make_report("pier/a", 30, attributions=(make_credit("", "Quay"),)),
    )
    assert analyse_coverage("c", stories, outlets).timeline[0].role == "broke"


def test_an_outlet_is_not_compared_with_itself(outlets: Outlets) -> None:
    first, other = make_report("quay/a", 0), make_report("pier/a", 30, unique_body("pier"))
    later = make_report("quay/b", 60, unique_body("quay"))
    repeat = make_report("pier/b", 60, other.body)
    for story in (later, repeat, replace(repeat, duplicate_of=other.id)):
        assert last_verdict(outlets, first, other, story) == ("undecided", "")
    assert analyse_coverage("c", [first, later], outlets).origin_note == ""


@pytest.mark.parametrize(
    ("id", "name", "kind", "is_first"),
    [
        ("netflix", "Netflix", "outlet_itself", False),
        ("tonight-show", "The Tonight Show", "named_person", False),
        ("", "Pillow Chat", "named_person", False),
        ("", "The Grimwold Post", "insider", True),
        ("entertainment-tonight", "Entertainment Tonight", "named_person", True),
    ],
)
def test_only_a_news_outlet_is_first(outlets: Outlets, id: str, name: str, kind: str, is_first: bool) -> None:
    credits = (make_credit(id, name, kind=kind, cue="according to"),)
    stories = [make_report(f"site{n}/a", n, attributions=credits) for n in range(3)]
    assert analyse_coverage("c", stories, outlets).origin.name == (name if is_first else None)
    assert last_verdict(outlets, *stories)[1] == (f"credits {name}" if is_first else "")


def test_the_on_air_news_outlets_are_in_the_table_of_outlets(outlets: Outlets) -> None:
    assert outlets.entries.keys() >= ON_AIR_NEWS


@pytest.mark.parametrize("published_min", [0, None, "day"])
@pytest.mark.parametrize("last_min", [1000, 2000])
def test_the_time_can_be_left_out_of_an_origin(outlets: Outlets, published_min: Any, last_min: int) -> None:
    first = make_report("quay/a", 0, published_min=published_min)
    credit = (make_credit("", "Quay"),)
    for credits, expected in (((), "Earliest we saw: quay"), (credit, "quay had it first; pier and dock credit it")):
        later = make_report("pier/a", 60, attributions=credits), make_report("dock/b", last_min, attributions=credits)
        reason = analyse_coverage("c", [first, *later], outlets).origin.reason
        assert reason != expected
        assert without_time(reason) == expected


@pytest.mark.parametrize(
    ("kind", "reason"),
    [
        ("named_person", "cites a named source directly"),
        ("insider", "cites an unnamed source directly"),
        ("social_post", "cites a social media post directly"),
    ],
)
def test_an_outlets_own_source_is_described_in_plain_words(outlets: Outlets, kind: str, reason: str) -> None:
    own_source = make_credit("", "Pier", kind=kind, self_credit=True)
    later = make_report("pier/a", 30, unique_body("pier"), attributions=(own_source,))
    assert last_verdict(outlets, make_report("quay/a", 0), later) == ("reports", reason)
