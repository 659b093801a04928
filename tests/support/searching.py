"""A small gazetteer, stories about its people, and helpers to search them."""

from collections.abc import Callable
from datetime import datetime
from zoneinfo import ZoneInfo

from aggregator.index import Index, Search
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Alias, Couple, Entry, Group, Relationship
from aggregator.search import Searcher, SearchRequest, SearchResult
from aggregator.search.names.lookup import build_lookup
from aggregator.utils.days import Clock
from tests.support.stories import make_person, make_story

PEOPLE = (
    Entry.of("zora-quill", "Zora Quill", (Alias("ZQ"), Alias("Quilly")), fame=3),
    Entry.of("milo-vance", "Milo Vance", (Alias("Milo Thorn"),), links=(Relationship("spouse", "zora-quill"),), fame=3),
    Entry.of("ada-thornby", "Ada Thornby", (Alias("Duchess of Ober"),), fame=2),
    Entry.of("storm", "Storm", (Alias("Storm", frozenset({"music"})),), occupations=("singer",), fame=3),
    Entry.of("flicker", "Flicker", (Alias("Flicker", frozenset({"music"})),), occupations=("singer",), fame=2),
    Entry.of("selena-brook", "Selena Brook", (), fame=2),
    Entry.of("kit-ambrose", "Kit Ambrose", (), fame=2),
    Entry.of("lia-ambrose", "Lia Ambrose", (), fame=2),
    Entry.of("rowan-ellery-actor", "Rowan Ellery", (), fame=2),
    Entry.of("rowan-ellery-singer", "Rowan Ellery", (Alias("Rowan Ellery", frozenset({"music"})),), fame=2),
)
GAZETTEER = Gazetteer.of(
    PEOPLE,
    [Couple("Ziloquill", ("zora-quill", "milo-vance"))],
    ["Milo Vance Stadium"],
    [
        Group.of("the-ambroses", "The Ambroses", (), "family", ("kit-ambrose", "lia-ambrose")),
        Group.of("the-office", "The Office", (), "cast", ("kit-ambrose", "ada-thornby")),
    ],
)
ZORA, MILO, KIT = make_person("zora-quill"), make_person("milo-vance"), make_person("kit-ambrose")
STORIES = (
    make_story("split", "The actress is alone again", "She and her husband broke up in Ober.", at=1, people=(ZORA,)),
    make_story("film", "A new film", "The actress begins to film in Ober.", at=20, people=(ZORA,)),
    make_story("seen", "A night in Ober", "Guests danced.", at=3, people=(KIT, make_person("zora-quill", "mention"))),
    make_story("both", "A house in Ober", "They bought it.", at=4, people=(ZORA, MILO)),
    make_story("milo", "A marathon", "He ran.", at=5, people=(MILO,)),
    make_story("other", "Divorce rates fall", "Courts say that fewer couples divorce.", at=6),
    make_story("printed", "A letter", "Zora Quill is the name under it.", at=7),
    make_story("storm", "A tour begins", "The singer is on tour.", at=8, people=(make_person("storm"),)),
    make_story("fire", "A storm in the old mill", "Firemen put it out.", at=9),
)

Find = Callable[..., SearchResult]


def make_finder(index: Index, now: datetime) -> Find:
    """Return a function that searches the index at the time `now`. Its keywords are those of `SearchRequest`."""
    parse_period = Clock(ZoneInfo("UTC"), now).period
    searcher = Searcher(index, lambda: GAZETTEER, build_lookup(lambda: GAZETTEER, parse_period, index), now)
    return lambda text, search=None, **options: searcher.find(SearchRequest(text, search or Search(), **options))


def result_ids(result: SearchResult) -> list[str]:
    """Return the ids of the stories in the result, best first."""
    return [hit.story.id for hit in result.response.hits]
