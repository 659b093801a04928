"""Which queries of a watch are a list of people."""

import pytest

from aggregator.watch import get_watch, update_watch
from aggregator.watch.query.chosen_people import list_chosen
from aggregator.watch.query.parsing import WatchQueryParser
from aggregator.watch.store import list_earlier_versions
from tests.support.clients import FAMILY, PEOPLE, SMALL, STAR
from tests.support.durations import DAY
from tests.support.newsroom import NOON

pytestmark = pytest.mark.usefixtures("small_gazetteer")
STAGE_NAME = '[[person]]\nname = "Zorvana"\noccupations = ["singer"]\nfame = 1\n'
COUPLE = f'[[couple]]\nnames = ["Orrmarsh"]\npeople = ["{STAR}", "{SMALL}"]\n'


@pytest.fixture
def read(config):
    config.people_file.write_text(PEOPLE + FAMILY + STAGE_NAME + COUPLE, encoding="utf-8")
    parser = WatchQueryParser.from_config(config, NOON)
    return lambda query: list_chosen(parser.parse(query), parser.gazetteer(), NOON)


@pytest.mark.parametrize(
    "query",
    [
        f"{STAR} OR {SMALL}",
        f'"{STAR}" OR "{SMALL}"',
        f'celebrity:tamsin-orrery OR about:"{SMALL}"',
        f'celebrity:("{STAR}" OR "{SMALL}")',
        f'(celebrity:"{STAR}" OR {SMALL}) (site:quay OR site:pier) language:en -site:dock',
        f'celebrity:"{STAR}" OR about:"{STAR}" OR {SMALL}',
    ],
)
def test_people_who_are_joined_by_or_are_chosen(read, query):
    assert [person.name for person in read(query)] == [SMALL, STAR]


@pytest.mark.parametrize(
    "query",
    [
        f"{STAR} AND {SMALL}",
        f"{STAR} {SMALL}",
        f'celebrity:"{STAR}" -celebrity:"{SMALL}"',
        f"{STAR} OR lighthouse",
        f"{STAR} divorce",
        f'{STAR} OR "harbour lights"',
        f'celebrity:"{STAR}" happening:split',
        "site:quay",
    ],
)
def test_any_other_query_has_no_chosen_people(read, query):
    assert read(query) == ()


@pytest.mark.parametrize("query", ['celebrity:"The Pellwrights"', "the pellwrights"])
def test_a_group_is_one_person(read, query):
    (group,) = read(query)
    assert (group.name, group.ids) == ("The Pellwrights", ("jory-pellinore", "isolde-fenwright"))


@pytest.mark.parametrize(("field", "is_about_only"), [("celebrity", False), ("about", True)])
def test_an_unlisted_name_is_chosen_too(read, field, is_about_only):
    people = read(f'{field}:"Ida Umberlow" OR {field}:"{STAR}"')
    assert [(person.name, person.is_about_only) for person in people] == [
        ("Ida Umberlow", is_about_only),
        (STAR, is_about_only),
    ]


@pytest.mark.parametrize("name", ["Zorvana", '"Zorvana"'])
def test_a_little_known_name_of_one_word_is_chosen_too(read, name):
    assert [person.name for person in read(f"{name} OR {STAR}")] == [STAR, "Zorvana"]


def change_query(index, query, since):
    update_watch(index, "harbour", lambda watch: watch.with_query(query, since))


def test_a_watch_forgets_a_query_that_was_replaced_long_ago(subscriber, index):
    subscriber.watch(query="first")
    change_query(index, "second", NOON)
    change_query(index, "third", NOON + 30 * DAY)
    assert [watch.query for watch in list_earlier_versions(index, get_watch(index, "harbour"))] == ["second"]


def test_many_long_queries_fit_into_the_entry_of_a_watch(subscriber, index):
    subscriber.watch(query="first")
    for number in range(12):
        change_query(index, f"{number} {'字' * 3_900}", NOON)
    assert list_earlier_versions(index, get_watch(index, "harbour"))[0].query == "first"


def test_the_name_of_a_couple_counts_as_one_person(read):
    assert [person.name for person in read("Orrmarsh OR Zorvana")] == ["Orrmarsh", "Zorvana"]
