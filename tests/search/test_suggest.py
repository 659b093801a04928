"""Suggestions for a partly typed query."""

import sys
from collections.abc import Callable
from functools import partial
from statistics import quantiles
from time import process_time

import pytest

from aggregator.people import Gazetteer, load
from aggregator.people.gazetteer.entry import Couple, Group
from aggregator.search.suggest import LIMIT, MAX_TYPED_CHARS, CurrentTopics, Suggester
from tests.support.gazetteer_entries import make_entry
from tests.support.searching import GAZETTEER


@pytest.fixture(scope="module")
def suggester() -> Suggester:
    topics = CurrentTopics(
        ["zoranews", "tattle"], [("c1", "A Café opens in Ober"), ("c2", "Zora Quill in a café"), ("c3", "A tour")]
    )
    return Suggester(GAZETTEER, lambda: topics)


@pytest.mark.parametrize(
    ("typed", "expected"),
    [
        ("zora q", "celebrity:Zora Quill event:Zora Quill in a café"),
        ("QUILL", "celebrity:Zora Quill event:Zora Quill in a café"),
        ("zóra", "celebrity:Zora Quill event:Zora Quill in a café site:zoranews"),
        ("cafe", "event:A Café opens in Ober event:Zora Quill in a café"),
        ("CAFÉ q", "event:Zora Quill in a café"),
        ("ober caf", "event:A Café opens in Ober"),
        ("afé", ""),
        ("duch", "celebrity:Ada Thornby"),
        ("amb", "celebrity:Kit Ambrose celebrity:Lia Ambrose group:The Ambroses"),
        ("zilo", "couple:Ziloquill"),
        ("tatt", "site:tattle"),
        ("zorq", "celebrity:Zora Quill"),
        ("mlio van", "celebrity:Milo Vance"),
        ("nilo van", ""),
        ("mli", ""),
        ("", ""),
        ("unheard", ""),
        ("\x00\ud800", ""),
        ("z" * 10_000, ""),
    ],
)
def test_a_prefix_suggests_people_couples_groups_events_and_sites(
    suggester: Suggester, typed: str, expected: str
) -> None:
    assert " ".join(f"{suggestion.kind}:{suggestion.text}" for suggestion in suggester.suggest(typed)) == expected


def test_suggestions_are_ordered_by_fame_and_then_by_start_of_name() -> None:
    people = [
        make_entry("Bo Ardley"),
        make_entry("Ardle Fen", fame=3),
        make_entry("Ardley Moss", fame=2),
        make_entry("Cy Ardlemore", fame=3),
    ]
    suggestions = Suggester(Gazetteer.of(people)).suggest("ardle")
    assert [suggestion.text for suggestion in suggestions] == ["Ardle Fen", "Cy Ardlemore", "Ardley Moss", "Bo Ardley"]


def test_a_person_is_suggested_once_with_the_matching_alias(suggester: Suggester) -> None:
    (suggestion,) = suggester.suggest("milo thorn")
    assert suggestion.value == "milo-vance"
    assert suggestion.text == "Milo Vance"
    assert suggestion.alias == "Milo Thorn"
    assert [suggestion.alias for suggestion in suggester.suggest("milo")] == [""]


@pytest.mark.parametrize(
    ("typed", "expected"),
    [("bo and", ["Bo and Cy", "Bo and Dee"]), ("cy and", ["Cy and Bo"]), ("bo and cy fen", ["Bo and Cy Fen"])],
)
def test_a_couple_is_suggested_once_by_the_name_that_is_closest_to_the_text(typed: str, expected: list[str]) -> None:
    people = [make_entry(name) for name in ("Bo Ardley", "Cy Fen", "Dee Moss")]
    couples = [
        Couple("Bo and Cy Fen", ("bo-ardley", "cy-fen")),
        Couple("Bo and Cy", ("bo-ardley", "cy-fen")),
        Couple("Cy and Bo", ("cy-fen", "bo-ardley")),
        Couple("Bo and Dee", ("bo-ardley", "dee-moss")),
    ]
    assert [suggestion.text for suggestion in Suggester(Gazetteer.of(people, couples)).suggest(typed)] == expected


@pytest.mark.parametrize("name", ["Tidewrack", "tidewrack"])
@pytest.mark.parametrize(
    ("counts", "kind"),
    [({}, "celebrity"), ({"tidewrack": 2, "bo-ardley": 5}, "celebrity"), ({"bo-ardley": 5}, "group")],
)
def test_a_band_is_suggested_once_in_the_form_that_has_stories(name: str, counts: dict[str, int], kind: str) -> None:
    people = [make_entry("Tidewrack"), make_entry("Bo Ardley")]
    gazetteer = Gazetteer.of(people, [], groups=[Group.of("tidewrack", name, (), "band", ("bo-ardley",))])
    (suggestion,) = Suggester(gazetteer, count_stories=lambda _: counts).suggest("tidew")
    assert suggestion.kind == kind
    assert suggestion.has_stories == bool(counts)


def test_the_limit_leaves_room_for_events_and_sites() -> None:
    gazetteer = Gazetteer.of(make_entry(f"Ardle Fen{'abcdefghijklmnop'[n]}") for n in range(16))
    topics = CurrentTopics(["ardlesite"], [(f"c{n}", f"Ardle {n}") for n in range(9)])
    suggestions = Suggester(gazetteer, lambda: topics).suggest("ardle")
    assert [suggestion.kind for suggestion in suggestions] == ["celebrity"] * (LIMIT - 3) + ["event"] * 2 + ["site"]
    without_people = Suggester(Gazetteer.of([]), lambda: topics).suggest("ardle", 4)
    assert [suggestion.kind for suggestion in without_people] == ["event"] * 3 + ["site"]
    assert len(Suggester(gazetteer).suggest("ardle", 3)) == 3


@pytest.mark.slow
def test_suggesting_is_about_as_fast_as_sorting_all_names() -> None:
    gazetteer = load()
    names = [outline.names[0] for outline in gazetteer.outlines.values()][:: len(gazetteer.outlines) // 100]
    topics = CurrentTopics(
        [f"site{n}" for n in range(200)], [(f"c{n}", f"{names[n]} and {names[-n]} meet") for n in range(100)]
    )
    suggester = Suggester(gazetteer, lambda: topics)
    suggester.suggest("a")
    typed = [text for name in names[::20] for text in (name[:1], name[:3], name[:6], f"{name[:2]}x{name[2:]}")]
    durations_s = [measure_fastest_s(partial(suggester.suggest, text)) for text in typed]
    all_names = [outline.names[0] for outline in gazetteer.outlines.values()]
    sorting_s = measure_fastest_s(lambda: sorted(all_names, key=str.casefold))
    assert quantiles(durations_s, n=20)[-1] < 3 * sorting_s  # measured: both take about 9 ms


def measure_fastest_s(work: Callable[[], object]) -> float:
    """Return the CPU time of the fastest of three runs, to reduce the effect of other load."""
    trace = sys.gettrace()
    sys.settrace(None)  # coverage tracing makes the code three times slower
    try:
        return min(measure_cpu_s(work) for _ in range(3))
    finally:
        sys.settrace(trace)


def measure_cpu_s(work: Callable[[], object]) -> float:
    start = process_time()
    work()
    return process_time() - start


def test_only_the_start_of_a_very_long_text_is_completed(suggester: Suggester) -> None:
    assert suggester.suggest("zora".ljust(MAX_TYPED_CHARS) + "x" * 1000) == suggester.suggest("zora")
