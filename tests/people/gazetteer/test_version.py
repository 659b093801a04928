from pathlib import Path

import pytest

from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Alias, Couple, Entry, Group, Relationship
from aggregator.people.gazetteer.version import has_passed_check, record_passed_check, version
from tests.support.gazetteer_entries import make_entry

AL = make_entry(
    "Al Fenn", Alias("Alf", frozenset({"music", "film"})), born=1980, links=(Relationship("ex", "bo", 2001),)
)
BO = make_entry("Bo Tarn", slug="bo")


def test_the_order_of_the_files_does_not_change_the_version() -> None:
    assert version(Gazetteer.of([AL, BO])) == version(Gazetteer.of([BO, AL]))


@pytest.mark.parametrize(
    "changed",
    [
        make_entry("Al Fenn", Alias("Alf", frozenset({"music"})), born=1980, links=AL.links),
        make_entry("Al Fenn", *AL.aliases[1:], born=1981, links=AL.links),
        make_entry("Al Fenn", *AL.aliases[1:], born=1980, links=(Relationship("ex", "bo", 2002),)),
        make_entry("Al Fenn", *AL.aliases[1:], born=1980, links=AL.links, fame=2),
    ],
)
def test_any_change_of_a_person_changes_the_version(changed: Entry) -> None:
    assert version(Gazetteer.of([changed, BO])) != version(Gazetteer.of([AL, BO]))


def test_couples_groups_and_phrases_are_part_of_the_version() -> None:
    people = [AL, BO]
    group = Group.of("quays", "Quays", (), "band", ("al-fenn", "bo"))
    gazetteers = [
        Gazetteer.of(people),
        Gazetteer.of(people, [Couple("Albo", ("al-fenn", "bo"))]),
        Gazetteer.of(people, phrases=["Al Fenn Bridge"]),
        Gazetteer.of(people, groups=[group]),
    ]
    assert len({version(gazetteer) for gazetteer in gazetteers}) == 4


def test_the_version_is_cached_per_cache_file(tmp_path: Path) -> None:
    file, first, second = tmp_path / "people.version", Gazetteer.of([AL, BO]), Gazetteer.of([BO])
    first.derived.cache_file = file
    assert version(first) == version(Gazetteer.of([AL, BO]))
    second.derived.cache_file = file
    assert version(second) == version(first)
    second.derived.cache_file = file = tmp_path / "other.version"
    assert version(second) == version(Gazetteer.of([BO]))
    file.write_text("torn")
    assert version(second) == version(Gazetteer.of([BO]))


def test_a_passed_check_holds_for_the_same_year_and_files(tmp_path: Path) -> None:
    checked, same, changed = (Gazetteer.of([AL, BO]) for _ in range(3))
    assert not has_passed_check(checked, 2026)
    for gazetteer, cache_key in ((checked, "a"), (same, "a"), (changed, "b")):
        gazetteer.derived.cache_file = tmp_path / f"{cache_key}.sqlite"
    record_passed_check(checked, 2026)
    assert has_passed_check(checked, 2026)
    assert has_passed_check(same, 2026)
    assert not has_passed_check(changed, 2026)
    assert not has_passed_check(checked, 2027)
