import errno
import json
import os
import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from pathlib import Path

import pytest

from aggregator.errors import BadGazetteer, BadInput
from aggregator.people import Gazetteer, Tagger, load
from aggregator.people.gazetteer.changes.operations import (
    Add,
    AddAlias,
    AddCompanions,
    Merge,
    Operation,
    Reject,
    RemoveAlias,
    Retire,
    Split,
)
from aggregator.people.gazetteer.check import find_problems
from aggregator.people.gazetteer.journal import Journal
from aggregator.people.gazetteer.version import version
from tests.support.gazetteer_entries import TODAY

NOW = datetime(2026, 11, 1, 12, tzinfo=UTC)
PEOPLE = """id,name,aliases,occupations,born,qid,fame,links
al-fenn,Al Fenn,Alf; Fenno {music},actor,1980,,2,spouse:bo-tarn@2004-
bo-tarn,Bo Tarn,Boz,singer,,Q7,1,sibling:cy-tarn
cy-tarn,Cy Tarn,,model,1990,,1,
albert-fenn,Albert Fenn,Bert Fenn,dancer,,Q5,3,spouse:bo-tarn@2004-; sibling:al-fenn
"""


@pytest.fixture
def journal(tmp_path: Path) -> Journal:
    """Return the journal of a project with four invented people, two couples and a band."""
    data = tmp_path / "data"
    data.mkdir()
    (data / "field.csv").write_text(PEOPLE)
    (data / "couples.csv").write_text("name,people\nAlbo,al-fenn; bo-tarn\nBocy,bo-tarn; cy-tarn\n")
    (data / "groups.csv").write_text("id,name,aliases,kind,members\nquays,Quays,,band,al-fenn; bo-tarn; cy-tarn\n")
    (data / "not_people.csv").write_text("name,kind\n")
    return Journal(tmp_path / "people.toml", data)


@pytest.fixture
def reload(journal: Journal, tmp_path: Path) -> Callable[[], Gazetteer]:
    """Return a function that loads the current gazetteer."""
    return lambda: load(tmp_path / "people.toml", tmp_path / "data")


Reload = Callable[[], Gazetteer]


def lookup_ids(gazetteer: Gazetteer, name: str) -> list[str]:
    return [person.id for person in gazetteer.lookup(name)]


def test_an_added_person_is_found_and_tagged(journal: Journal, reload: Reload) -> None:
    entry = journal.write(Add("Dee Lunt", aliases=("Deedee",), occupations=("singer",), born=1999), "seen", NOW)
    assert entry.number == 1
    assert entry.reason == "seen"
    assert entry.at == NOW
    assert lookup_ids(reload(), "deedee") == ["dee-lunt"]
    assert [person.id for person in Tagger(reload()).tag("", "Dee Lunt sang in the town hall.").people] == ["dee-lunt"]


def test_a_name_with_a_condition_can_be_shared(journal: Journal, reload: Reload) -> None:
    journal.write(Add("Cy Tarn {music}", "cy-tarn-singer"), at=NOW)
    assert lookup_ids(reload(), "cy tarn") == ["cy-tarn", "cy-tarn-singer"]


def test_an_alias_is_added_and_removed(journal: Journal, reload: Reload) -> None:
    journal.write(AddAlias("bo-tarn", "Bozza {music}"), at=NOW)
    assert reload().entries["bo-tarn"].aliases[-1].needs == {"music"}
    journal.write(RemoveAlias("bo-tarn", "boz"), at=NOW)
    assert lookup_ids(reload(), "boz") == []
    assert lookup_ids(reload(), "bozza") == ["bo-tarn"]


def test_a_merge_combines_both_entries(journal: Journal, reload: Reload) -> None:
    journal.write(Merge("albert-fenn", "al-fenn"), at=NOW)
    merged = reload()
    person = merged.person("albert-fenn")
    assert person.id == "al-fenn"
    assert person.name == "Al Fenn"
    assert person.born == 1980
    assert person.qid == "Q5"
    assert person.aliases == ("Alf", "Fenno", "Albert Fenn", "Bert Fenn")
    assert person.occupations == ("actor", "dancer")
    assert merged.linked("al-fenn") == {"bo-tarn"}
    assert merged.entries["al-fenn"].fame == 3
    assert merged.ids("al-fenn") == ("al-fenn", "albert-fenn")


def test_a_chain_of_merges_resolves_to_the_last_id(journal: Journal, reload: Reload) -> None:
    journal.write(Merge("albert-fenn", "al-fenn"), at=NOW)
    journal.write(Merge("al-fenn", "cy-tarn"), at=NOW)
    assert reload().person("albert-fenn").id == "cy-tarn"
    assert set(reload().ids("cy-tarn")) == {"cy-tarn", "al-fenn", "albert-fenn"}


def test_couples_groups_and_links_follow_a_merge(journal: Journal, reload: Reload) -> None:
    journal.write(Merge("bo-tarn", "cy-tarn"), at=NOW)
    merged = reload()
    assert [person.id for person in merged.find("albo")] == ["al-fenn", "cy-tarn"]
    assert merged.find("bocy") == ()  # only one person is left of the couple
    assert merged.companions("al-fenn") == {"cy-tarn"}
    assert merged.relation("al-fenn", "cy-tarn") == "spouse"
    assert merged.linked("cy-tarn") == {"al-fenn", "albert-fenn"}


def test_a_split_divides_the_aliases(journal: Journal, reload: Reload) -> None:
    journal.write(Split("al-fenn", Add("Fenno Quarles", aliases=("Fenno {music}",), occupations=("singer",))), at=NOW)
    assert lookup_ids(reload(), "fenno") == ["fenno-quarles"]
    assert reload().entries["al-fenn"].person.aliases == ("Alf",)
    assert lookup_ids(reload(), "alf") == ["al-fenn"]


def test_a_retired_person_is_not_tagged_and_still_found(journal: Journal, reload: Reload) -> None:
    journal.write(Retire("bo-tarn"), at=NOW)
    gazetteer = reload()
    assert Tagger(gazetteer).tag("", "Bo Tarn sang in the town hall.").people == ()
    assert lookup_ids(gazetteer, "boz") == lookup_ids(gazetteer, "bo-tarn") == ["bo-tarn"]
    assert gazetteer.linked("al-fenn") == {"albert-fenn"}
    assert gazetteer.companions("al-fenn") == {"cy-tarn"}


def test_adding_a_person_clears_the_rejection_of_the_name(journal: Journal, reload: Reload) -> None:
    journal.write(Reject("Beacon Hill"), at=NOW)
    assert reload().rejected == {"beacon hill"}
    journal.write(Add("Beacon Hill"), at=NOW)
    assert reload().rejected == set()


@pytest.mark.parametrize(
    ("operation", "message"),
    [
        (Add("Bo Tarn"), "id 'bo-tarn' of 'Bo Tarn' is already in use"),
        (Add("Bo Tarn", "bo-2"), "'Bo Tarn' is already a name of Bo Tarn \\(bo-tarn\\)"),
        (Add("!!"), "invalid alias '!!'"),
        (Add("Dee Lunt", aliases=("BOZ",)), "'BOZ' is already a name of Bo Tarn"),
        (Add("Dee Lunt", born=3000), "birth year 3000 is not between"),
        (Add("Dee Lunt", qid="Q7"), "qid Q7 is also used by Bo Tarn"),
        (Add("Dee Lunt {cheese}"), "unknown condition 'cheese'"),
        (Add("Dee Lunt", links=("rival:bo-tarn",)), "invalid link rival:bo-tarn of 'Dee Lunt'"),
        (Add("Dee Lunt", links=("spouse:nobody",)), "invalid link spouse:nobody of 'Dee Lunt'"),
        (Add("Dee Lunt", occupations=()), "has no occupation"),
        (Add("Albo"), "'Albo' is also an alias of Albo"),
        (AddAlias("nobody", "Zip"), "Unknown person id 'nobody'"),
        (AddAlias("al-fenn", "alf"), "'alf' is already an alias of Al Fenn"),
        (AddAlias("al-fenn", "Boz"), "'Boz' is already a name of Bo Tarn"),
        (RemoveAlias("al-fenn", "Al Fenn"), "'Al Fenn' is the canonical name of Al Fenn"),
        (RemoveAlias("al-fenn", "Zip"), "'Zip' is not an alias"),
        (Merge("al-fenn", "nobody"), "Unknown person id 'nobody'"),
        (Merge("al-fenn", "al-fenn"), "are already the same person"),
        (Split("al-fenn", Add("Al Fenn", "al-2")), "'Al Fenn' is already a name of Al Fenn"),
        (Split("nobody", Add("Dee Lunt")), "Unknown person id 'nobody'"),
        (Retire("nobody"), "Unknown person id 'nobody'"),
        (Reject("Boz"), "'Boz' is a name of bo-tarn"),
        (Reject("!!"), "'!!' is not a valid name"),
    ],
)
def test_a_conflicting_change_is_rejected_and_not_written(journal: Journal, operation: Operation, message: str) -> None:
    with pytest.raises(BadGazetteer, match=message):
        journal.write(operation, at=NOW)
    assert not journal.path.exists()


def test_undo_restores_the_previous_gazetteer(journal: Journal, reload: Reload) -> None:
    before = reload()
    journal.write(Merge("albert-fenn", "al-fenn"), at=NOW)
    journal.write(Retire("cy-tarn"), at=NOW)
    undo, undone = journal.undo(at=NOW)
    assert undo.number == 3
    assert undone.number == 2
    assert journal.undo(at=NOW)[1].number == 1
    assert reload() == before
    with pytest.raises(BadInput, match="nothing to undo"):
        journal.undo(at=NOW)


def test_an_undo_may_be_undone(journal: Journal, reload: Reload) -> None:
    journal.write(Retire("cy-tarn"), at=NOW)
    journal.undo(1, at=NOW)
    journal.undo(2, at=NOW)
    assert "cy-tarn" in reload().retired
    with pytest.raises(BadInput, match="entry 2 is already undone"):
        journal.undo(2, at=NOW)


def test_an_operation_that_a_later_entry_depends_on_cannot_be_undone(journal: Journal) -> None:
    journal.write(Add("Dee Lunt"), at=NOW)
    journal.write(AddAlias("dee-lunt", "Deedee"), at=NOW)
    with pytest.raises(BadGazetteer, match=r"undo 1. was refused: journal entry 2 .*Unknown person id 'dee-lunt'"):
        journal.undo(1, at=NOW)
    assert len(journal.read().entries) == 2


def test_a_truncated_last_line_is_reported_and_does_not_damage_the_next(journal: Journal, reload: Reload) -> None:
    journal.write(Retire("cy-tarn"), at=NOW)
    with journal.path.open("a") as file:
        file.write('{"number": 2, "at": "2026-')
    gazetteer = reload()
    assert "cy-tarn" in gazetteer.retired
    assert "people.jsonl: line 2 is not a valid operation" in gazetteer.faults[0]
    assert gazetteer.faults[0] in find_problems(gazetteer, TODAY)
    journal.write(Reject("Beacon Hill"), at=NOW)
    assert reload().rejected == {"beacon hill"}
    assert [entry.number for entry in journal.read().entries] == [1, 2]


@pytest.mark.parametrize(
    "line",
    [
        "[]",
        '{"do": "add"}',
        '{"number": 9, "at": "2026-11-01T00:00:00Z", "do": "explode", "with": {}}',
        '{"number": 9, "at": "2026-11-01T00:00:00", "do": "retire", "with": {"person": "al-fenn"}}',
        '{"number": 9, "at": "2026-11-01T00:00:00Z", "do": "retire", "with": {"person": 5}}',
        '{"number": 1, "at": "2026-11-01T00:00:00Z", "do": "retire", "with": {"person": "al-fenn"}}',
    ],
)
def test_an_invalid_line_is_skipped_and_reported(journal: Journal, reload: Reload, line: str) -> None:
    journal.write(Retire("cy-tarn"), at=NOW)
    with journal.path.open("a") as file:
        file.write(line + "\n")
    (message,) = reload().faults
    assert "line 2" in message
    assert set(reload().retired) == {"cy-tarn"}


def test_an_entry_that_conflicts_with_a_newer_release_is_skipped_and_reported(
    journal: Journal, reload: Reload, tmp_path: Path
) -> None:
    journal.write(Add("Dee Lunt"), at=NOW)
    journal.write(Retire("cy-tarn"), at=NOW)
    (tmp_path / "data" / "field.csv").write_text(PEOPLE + "dee-lunt,Dee Lunt,,actor,,,1,\n")
    assert reload().faults[0].startswith("journal entry 1 (add Dee Lunt as dee-lunt): The id 'dee-lunt'")
    assert "cy-tarn" in reload().retired


def test_an_added_person_is_merged_into_the_entry_of_a_later_release(
    journal: Journal, reload: Reload, tmp_path: Path
) -> None:
    journal.write(Add("Dee Lunt", aliases=("Lunty",)), at=NOW)
    journal.write(Add("Eve Marsh", id="eve", aliases=("Marshy",)), at=NOW)
    (tmp_path / "data" / "field.csv").write_text(
        PEOPLE + "dee-lunt,Dee Lunt,,actor,,,1,\neve-marsh,Eve Marsh,,actor,,,1,\n"
    )
    gazetteer = reload()
    assert [lookup_ids(gazetteer, name) for name in ("lunty", "marshy")] == [["dee-lunt"], ["eve-marsh"]]
    assert gazetteer.merged["eve"] == "eve-marsh"


def test_concurrent_writers_lose_nothing(journal: Journal) -> None:
    names = [f"Dee{letter} Lunt" for letter in "abcdefgh"]
    threads = [threading.Thread(target=journal.write, args=(Add(name),)) for name in names]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    entries = journal.read().entries
    assert [entry.number for entry in entries] == list(range(1, 9))
    assert {entry.operation.describe() for entry in entries} == {Add(name).describe() for name in names}


def test_a_journal_entry_is_written_as_one_line_of_json(journal: Journal) -> None:
    journal.write(Retire("cy-tarn"), "no longer\nin the news", NOW)
    assert json.loads(journal.path.read_text()) == {
        "number": 1,
        "at": "2026-11-01T12:00:00Z",
        "do": "retire",
        "with": {"person": "cy-tarn"},
        "reason": "no longer in the news",
    }


def test_a_directory_in_place_of_the_journal_is_an_error(journal: Journal) -> None:
    journal.path.mkdir()
    with pytest.raises(BadInput, match=r"Could not read .*people\.jsonl'"):
        journal.write(Retire("cy-tarn"), at=NOW)


def test_editing_the_users_own_people_leaves_their_file_unchanged(
    journal: Journal, reload: Reload, tmp_path: Path
) -> None:
    people_file = tmp_path / "people.toml"
    people_file.write_text('[[person]]\nname = "Mara Quillon"\noccupations = ["singer"]\n')
    journal.write(Merge("mara-quillon", "cy-tarn"), at=NOW)
    assert lookup_ids(reload(), "mara quillon") == ["cy-tarn"]
    assert people_file.read_text() == '[[person]]\nname = "Mara Quillon"\noccupations = ["singer"]\n'


def test_a_failed_write_is_rolled_back(journal: Journal, monkeypatch: pytest.MonkeyPatch) -> None:
    journal.write(Retire("cy-tarn"), at=NOW)
    before = journal.path.read_bytes()

    def fail_with_disk_full(_: int) -> None:
        raise OSError(errno.ENOSPC, "No space left on device")

    monkeypatch.setattr(os, "fsync", fail_with_disk_full)
    with pytest.raises(BadInput, match=r"Could not write .*people\.jsonl': No space left on device"):
        journal.write(Retire("bo-tarn"), at=NOW)
    assert journal.path.read_bytes() == before


def test_only_one_of_several_concurrent_undos_succeeds(journal: Journal) -> None:
    journal.write(Retire("cy-tarn"), at=NOW)
    with ThreadPoolExecutor(4) as pool:
        futures = [pool.submit(journal.undo, 1, at=NOW) for _ in range(4)]
    assert sum(future.exception() is None for future in futures) == 1
    assert len(journal.read().entries) == 2


def test_companions_are_recorded_until_undone(journal: Journal, reload: Reload) -> None:
    before = version(reload())
    entry = journal.write(AddCompanions("albert-fenn", ("cy-tarn", "al-fenn")))
    assert reload().companions("albert-fenn") == {"cy-tarn", "al-fenn"}
    assert "albert-fenn" in reload().companions("cy-tarn")
    assert version(reload()) != before
    journal.write(Merge("cy-tarn", "bo-tarn"))
    assert reload().companions("albert-fenn") == {"bo-tarn", "al-fenn"}
    journal.undo(entry.number)
    assert reload().companions("albert-fenn") == frozenset()


def test_companions_must_be_other_known_people(journal: Journal) -> None:
    for companions in ((), ("al-fenn",), ("nobody-known",)):
        with pytest.raises(BadGazetteer, match=r"No companions given|Unknown person id"):
            journal.write(AddCompanions("al-fenn", companions))
    assert journal.read().entries == ()


@pytest.mark.parametrize("place", range(3))
def test_one_refused_operation_of_several_writes_none(journal: Journal, place: int) -> None:
    operations = [Add("Di Marsh"), Add("Ed Marsh")]
    operations.insert(place, Add("Cy Tarn"))
    with pytest.raises(BadGazetteer, match='"add Cy Tarn as cy-tarn" was refused, and so were the others'):
        journal.write_all(operations)
    assert journal.read().entries == ()


def test_several_entries_are_undone_together_or_not_at_all(journal: Journal) -> None:
    entries = journal.write_all([Add("Di Marsh"), Add("Ed Marsh"), Add("Flo Marsh")])
    numbers = [entry.number for entry in entries]
    alias = journal.write(AddAlias("di-marsh", "Didi Marsh"))
    with pytest.raises(BadGazetteer, match="refused"):
        journal.undo_all(numbers)
    assert len(journal.read().active_entries) == 4
    journal.undo(alias.number)
    journal.undo(numbers[1])
    journal.undo_all(numbers)
    assert journal.read().active_entries == ()
