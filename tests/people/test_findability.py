"""`people check` reports the people whom the tagger cannot find."""

import pytest

from aggregator.people import Gazetteer, Tagger
from aggregator.people.findability import find_untagged, find_untagged_own_people
from aggregator.people.gazetteer.entry import Entry, Relationship
from tests.support.gazetteer_entries import make_entry

MUSIC, STORY = frozenset({"music"}), frozenset({"story"})


def find_untaggable(*entries: Entry) -> list[str]:
    return find_untagged_own_people(Tagger(Gazetteer.of(entries)))


@pytest.mark.parametrize("name", ["Zelda Quarrymoor", "Zelda d'Quarrymoor", "xZeq", "zelda q", 'Al "Big Q" Fenn'])
def test_a_name_is_found_however_it_is_capitalised(name: str) -> None:
    assert find_untaggable(make_entry(name)) == []


def test_a_name_with_a_condition_is_found_with_the_evidence_that_it_needs() -> None:
    relative = make_entry("Jane Oddlestone", needs=STORY, links=(Relationship("sibling", "al-fenn"),))
    assert (
        find_untaggable(make_entry("Marble", needs=MUSIC, occupations=("singer",)), relative, make_entry("Al Fenn"))
        == []
    )


def test_indistinguishable_namesakes_are_reported() -> None:
    namesakes = (make_entry("Sam Twinner", slug=slug, needs=MUSIC) for slug in ("sam-1", "sam-2"))
    assert {problem.partition(": ")[0] for problem in find_untaggable(*namesakes)} == {
        "invented:sam-1",
        "invented:sam-2",
    }


def test_a_full_name_must_be_found_in_a_headline_without_its_topic() -> None:
    (problem,) = find_untaggable(make_entry("Al Fenn", needs=MUSIC), make_entry("Bo Tarn", "Al Fenn Talks"))[:1]
    assert "is not tagged in the headline 'Al Fenn Talks About Plans'" in problem


def test_a_sample_of_the_shipped_people_is_found(shipped_tagger: Tagger) -> None:
    entries = shipped_tagger.gazetteer.entries
    sample = [entries[person_id] for person_id in (*sorted(entries)[::200], "jelly-roll")]
    assert find_untagged(shipped_tagger, sample) == []
