"""Which names are looked for in headlines without a person's tag."""

from dataclasses import replace

from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import IN_STORY, Alias, Entry
from aggregator.search.names.untagged import list_distinct_names


def test_an_alias_that_needs_the_full_name_is_left_out():
    entry = Entry.of("zora-quill", "Zora Quill", (Alias("Zozzie", frozenset({IN_STORY})), Alias("Zoquil")))
    assert list_distinct_names(Gazetteer.of([entry]), "zora-quill") == ("Zora Quill", "Zoquil")


def test_a_retired_person_has_names_too():
    gazetteer = replace(Gazetteer.of([]), retired={"zora-quill": Entry.of("zora-quill", "Zora Quill", ())})
    assert list_distinct_names(gazetteer, "zora-quill") == ("Zora Quill",)
