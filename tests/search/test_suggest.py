import sys
from collections.abc import Callable
from functools import partial
from statistics import quantiles
from time import process_time

import pytest

from aggregator.people import Gazetteer, load
from aggregator.search.suggest import LIMIT, CurrentTopics, Suggester
from tests.people.conftest import entry
from tests.support.searching import GAZETTEER


@pytest.fixture(scope="module")
def suggester() -> Suggester:
    told = CurrentTopics(
        ["zoranews", "tattle"], [("c1", "A Café opens in Ober"), ("c2", "Zora Quill in a café"), ("c3", "A tour")]
    )
    return Suggester(GAZETTEER, lambda: told)


@pytest.mark.parametrize(
    ("typed", "found"),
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
def test_what_is_typed_begins_a_name_an_alias_a_couple_a_group_a_word_of_an_event_or_a_site(
    suggester: Suggester, typed: str, found: str
) -> None:
    assert " ".join(f"{one.kind}:{one.text}" for one in suggester.suggest(typed)) == found


def test_the_best_known_come_first_and_a_name_before_a_part_of_one() -> None:
    cast = [entry("Bo Ardley"), entry("Ardle Fen", fame=3), entry("Ardley Moss", fame=2), entry("Cy Ardlemore", fame=3)]
    found = Suggester(Gazetteer.of(cast)).suggest("ardle")
    assert [one.text for one in found] == ["Ardle Fen", "Cy Ardlemore", "Ardley Moss", "Bo Ardley"]


def test_a_person_is_offered_once_with_the_alias_that_was_begun(suggester: Suggester) -> None:
    (one,) = suggester.suggest("milo thorn")
    assert one.value == "milo-vance"
    assert one.text == "Milo Vance"
    assert one.alias == "Milo Thorn"
    assert [one.alias for one in suggester.suggest("milo")] == [""]


def test_there_are_as_many_as_asked_for_and_events_and_sites_have_a_place_among_them() -> None:
    gazetteer = Gazetteer.of(entry(f"Ardle Fen{'abcdefghijklmnop'[n]}") for n in range(16))
    told = CurrentTopics(["ardlesite"], [(f"c{n}", f"Ardle {n}") for n in range(9)])
    found = Suggester(gazetteer, lambda: told).suggest("ardle")
    assert [one.kind for one in found] == ["celebrity"] * (LIMIT - 3) + ["event"] * 2 + ["site"]
    assert [one.kind for one in Suggester(Gazetteer.of([]), lambda: told).suggest("ardle", 4)] == ["event"] * 3 + [
        "site"
    ]
    assert len(Suggester(gazetteer).suggest("ardle", 3)) == 3


def test_a_suggestion_of_all_who_are_known_takes_little_longer_than_to_sort_their_names() -> None:
    gazetteer = load()
    names = [outline.names[0] for outline in gazetteer.outlines.values()][:: len(gazetteer.outlines) // 100]
    told = CurrentTopics(
        [f"site{n}" for n in range(200)], [(f"c{n}", f"{names[n]} and {names[-n]} meet") for n in range(100)]
    )
    suggester = Suggester(gazetteer, lambda: told)
    suggester.suggest("a")
    typed = [text for name in names[::20] for text in (name[:1], name[:3], name[:6], f"{name[:2]}x{name[2:]}")]
    took = [_least_s(partial(suggester.suggest, text)) for text in typed]
    everybody = [outline.names[0] for outline in gazetteer.outlines.values()]
    assert quantiles(took, n=20)[-1] < 3 * _least_s(lambda: sorted(everybody, key=str.casefold))  # measured: 1; 9 ms


def _least_s(do: Callable[[], object]) -> float:
    """CPU time of the quickest of three times: the machine has more to do."""
    trace = sys.gettrace()
    sys.settrace(None)  # whoever counts the lines that are run makes them three times as slow
    try:
        return min(_once_s(do) for _ in range(3))
    finally:
        sys.settrace(trace)


def _once_s(do: Callable[[], object]) -> float:
    began = process_time()
    do()
    return process_time() - began
