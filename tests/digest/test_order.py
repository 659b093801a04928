from collections.abc import Sequence

from aggregator.index import Index
from aggregator.people.gazetteer.entry import Alias, Entry
from aggregator.people.gazetteer.gazetteer import Gazetteer
from aggregator.search.ranking.reader import ReaderProfile, main_language
from tests.support.digests import compose_digest
from tests.support.durations import HOUR
from tests.support.newsroom import NOON, ODALYS
from tests.support.stories import make_named_person
from tests.support.watches import make_outlet_story, store_as_event

WRENNA = make_named_person("Wrenna Foxglove")


def list_lead_outlets(index: Index, reader: ReaderProfile) -> Sequence[str]:
    """Return the lead outlet of each event, in the order that this reader gets."""
    return [event.lead.outlet for event in compose_digest(index, reader=reader).events]


def test_an_event_with_more_outlets_comes_before_a_newer_event(index: Index) -> None:
    store_as_event(
        index,
        *(
            make_outlet_story(site, NOON - n * HOUR, people=(WRENNA,))
            for n, site in ((9, "quay"), (8, "port"), (7, "pier"))
        ),
    )
    store_as_event(index, *(make_outlet_story(site, NOON + n * HOUR) for n, site in ((8, "dock"), (9, "mole"))))
    assert list_lead_outlets(index, ReaderProfile()) == ["quay", "dock"]


def test_a_famous_person_comes_before_others(index: Index) -> None:
    index.put([make_outlet_story("quay", NOON, people=(WRENNA,)), make_outlet_story("port", NOON + HOUR)])
    index.refresh()
    assert list_lead_outlets(index, ReaderProfile()) == ["port", "quay"]
    assert list_lead_outlets(index, ReaderProfile(famous={WRENNA.id})) == ["quay", "port"]


def test_a_mention_of_a_famous_person_does_not_change_the_order(index: Index) -> None:
    index.put(
        [
            make_outlet_story("quay", people=(ODALYS, make_named_person(WRENNA.name, "mention"))),
            make_outlet_story("port", NOON + HOUR),
        ]
    )
    index.refresh()
    assert list_lead_outlets(index, ReaderProfile(famous={WRENNA.id})) == ["port", "quay"]


def test_an_event_that_started_yesterday_comes_after_a_new_event(index: Index) -> None:
    store_as_event(index, make_outlet_story("dock", NOON - 24 * HOUR), make_outlet_story("quay", NOON + HOUR))
    index.put([make_outlet_story("port")])
    index.refresh()
    assert list_lead_outlets(index, ReaderProfile()) == ["port", "quay"]


def test_the_main_language_is_the_most_frequent_and_english_wins_a_tie() -> None:
    spanish, english, hebrew = (make_outlet_story("a", language=code) for code in ("es", "en", "he"))
    assert main_language([spanish, english, spanish]) == "es"
    assert main_language([spanish, hebrew, english]) == "en"
    assert main_language([]) == "en"


def test_fame_comes_from_the_gazetteer() -> None:
    entries = [
        Entry.of(name, name.title(), (Alias(name.title()),), fame=fame) for name, fame in (("ada", 3), ("bob", 2))
    ]
    famous = ReaderProfile.from_gazetteer(Gazetteer.of(entries)).famous
    assert "ada" in famous
    assert "bob" not in famous
    assert "nobody" not in famous
