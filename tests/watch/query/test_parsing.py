from datetime import timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.people import Gazetteer, load
from aggregator.utils.days import Clock
from aggregator.watch import WatchQueryParser
from tests.support.newsroom import NOON, PEOPLE, make_full_story
from tests.support.stories import unique_body


@pytest.fixture(scope="module")
def gazetteer(tmp_path_factory: pytest.TempPathFactory) -> Gazetteer:
    folder = tmp_path_factory.mktemp("people")
    for name, header in (
        ("people", "id,name,aliases,occupations,born,qid,fame,links"),
        ("couples", "name,people"),
        ("groups", "id,name,aliases,kind,members"),
        ("not_people", "name,kind"),
    ):
        (folder / f"{name}.csv").write_text(f"{header}\n")
    people_file = folder / "people.toml"
    people_file.write_text(PEOPLE, encoding="utf-8")
    return load(Path(people_file), folder)


@pytest.fixture
def parser(gazetteer: Gazetteer) -> WatchQueryParser:
    return WatchQueryParser.from_gazetteer(lambda: gazetteer, Clock(ZoneInfo("UTC"), NOON + timedelta(hours=1)))


@pytest.mark.parametrize(
    ("query", "titles"),
    [
        ('celebrity:"The Merrow" AND bakery', ["Odalys Merrowick opens a bakery"]),
        ("merry odalys bakery", ["Odalys Merrowick opens a bakery"]),
        ("lighthouse", ["A guest"]),
        ("celebrity:tavi-b", ["Odalys Merrowick opens a bakery"]),
        ("published:today site:quaystreet", ["Odalys Merrowick opens a bakery", "A guest"]),
        ("latest on tavian brightwater", ["Odalys Merrowick opens a bakery"]),
    ],
)
def test_a_saved_query_finds_stories_that_match_all_terms(
    index: Index, parser: WatchQueryParser, query: str, titles: list[str]
) -> None:
    guest = make_full_story("guest", title="A guest", body=f"At the lighthouse. {unique_body('guest')}", people=[])
    index.put([make_full_story(), guest])
    index.refresh()
    assert sorted(story.title for story in index.scan(parser.parse(query).node)) == sorted(titles)


def test_recognised_names_are_listed(parser: WatchQueryParser) -> None:
    assert parser.parse("the merrow divorce").people == ("the merrow: Odalys Merrowick",)


@pytest.mark.parametrize(
    ("query", "message"),
    [
        ('"no end', "do not match"),
        ("colour:red", "there is no field 'colour'"),
        ("celebrity:Nobody", "No celebrity called 'Nobody' is known"),
        ("published:someday", "it is not a date"),
        ("bakery^4", "Weights"),
        ("bakery last week", "put it in quotes"),
        ("bakery published:2025", "is in the past"),
        ("bakery since 5/12", "is ambiguous"),
        ("   ", "matches every story"),
        ("*", "all stories are shown"),
    ],
)
def test_an_invalid_or_ambiguous_query_is_rejected_with_the_reason(
    parser: WatchQueryParser, query: str, message: str
) -> None:
    with pytest.raises(BadInput, match=message):
        parser.parse(query)


def test_a_relative_date_is_ignored_with_a_note(parser: WatchQueryParser) -> None:
    parsed = parser.parse("bakery or lighthouse today")
    assert parsed.node == parser.parse("bakery OR lighthouse").node
    assert parsed.notes == ("'today' is ignored, because a watch reports only new stories.",)


def test_a_story_url_is_rejected(parser: WatchQueryParser) -> None:
    with pytest.raises(BadInput, match="use words from its headline"):
        parser.parse("https://www.quaystreet.example/celebrity/bakery")


@pytest.mark.parametrize("query", ["bakery published:>2026-11-01", "bakery since last week"])
def test_a_period_without_an_end_is_accepted(parser: WatchQueryParser, query: str) -> None:
    assert parser.parse(query).node
