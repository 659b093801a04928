from collections.abc import Sequence

from aggregator.index import Index
from aggregator.people.gazetteer.entry import Alias, Entry
from aggregator.people.gazetteer.gazetteer import Gazetteer
from aggregator.ranking.reader import ReaderProfile, main_language
from tests.support.digests import compose_digest
from tests.support.durations import HOUR
from tests.support.newsroom import NOON, ODALYS
from tests.support.stories import make_named_person
from tests.support.watches import make_outlet_story, store_as_event

WRENNA = make_named_person("Wrenna Foxglove")


def order(index: Index, reader: ReaderProfile) -> Sequence[str]:
    """The outlets of the day's events, as this reader has them."""
    return [event.lead.outlet for event in compose_digest(index, reader=reader).events]


def test_what_more_outlets_tell_comes_first_however_late_the_others_are(index: Index) -> None:
    store_as_event(
        index,
        *(
            make_outlet_story(site, NOON - n * HOUR, people=(WRENNA,))
            for n, site in ((9, "quay"), (8, "port"), (7, "pier"))
        ),
    )
    store_as_event(index, *(make_outlet_story(site, NOON + n * HOUR) for n, site in ((8, "dock"), (9, "mole"))))
    assert order(index, ReaderProfile()) == ["quay", "dock"]


def test_a_household_name_comes_before_others(index: Index) -> None:
    index.put([make_outlet_story("quay", NOON, people=(WRENNA,)), make_outlet_story("port", NOON + HOUR)])
    index.refresh()
    assert order(index, ReaderProfile()) == ["port", "quay"]
    assert order(index, ReaderProfile(famous={WRENNA.id})) == ["quay", "port"]


def test_who_is_only_mentioned_moves_nothing(index: Index) -> None:
    index.put(
        [
            make_outlet_story("quay", people=(ODALYS, make_named_person(WRENNA.name, "mention"))),
            make_outlet_story("port", NOON + HOUR),
        ]
    )
    index.refresh()
    assert order(index, ReaderProfile(famous={WRENNA.id})) == ["port", "quay"]


def test_what_was_told_yesterday_comes_after_what_is_new(index: Index) -> None:
    store_as_event(index, make_outlet_story("dock", NOON - 24 * HOUR), make_outlet_story("quay", NOON + HOUR))
    index.put([make_outlet_story("port")])
    index.refresh()
    assert order(index, ReaderProfile()) == ["port", "quay"]


def test_the_readers_language_is_that_of_most_stories_and_english_if_they_are_equal() -> None:
    spanish, english, hebrew = (make_outlet_story("a", language=code) for code in ("es", "en", "he"))
    assert main_language([spanish, english, spanish]) == "es"
    assert main_language([spanish, hebrew, english]) == "en"
    assert main_language([]) == "en"


def test_household_names_are_those_of_the_gazetteer() -> None:
    known = [Entry.of(name, name.title(), (Alias(name.title()),), fame=fame) for name, fame in (("ada", 3), ("bob", 2))]
    famous = ReaderProfile.from_gazetteer(Gazetteer.of(known)).famous
    assert [name in famous for name in ("ada", "bob", "nobody")] == [True, False, False]
