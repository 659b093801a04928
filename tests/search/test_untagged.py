"""Which names are looked for in headlines without a person's tag."""

from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import IN_STORY, Alias, Entry
from aggregator.search.untagged import list_distinct_names


def test_an_alias_that_needs_the_full_name_is_left_out():
    entry = Entry.of("zora-quill", "Zora Quill", (Alias("Zozzie", frozenset({IN_STORY})), Alias("Zoquil")))
    assert list_distinct_names(Gazetteer.of([entry]), "zora-quill") == ("Zora Quill", "Zoquil")
