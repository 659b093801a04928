"""On every backend, `A OR B` finds all that `B` finds, whatever else the query asks for."""

from dataclasses import replace
from itertools import product

import pytest

from aggregator.index import Search
from aggregator.index.elastic.query import compile_query
from aggregator.index.query.nodes import And, Exact, any_of
from aggregator.model import Mention
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.searching import KIT, MILO, ZORA, make_finder, result_ids
from tests.support.stories import day, make_clusterable_story, unique_body

NEWS = ("{} is arrested", "{}'s driver is arrested", "{} dies at 70", "{}'s father dies", "{} buys a ferry")
PEOPLE = ("celebrity:zora-quill", "about:milo-vance", "celebrity:kit-ambrose", "(Zora Quill)", "(Milo Vance)")
TOPICS = ("happening:law", "happening:arrest", "happening:death")
OTHERS = ("title:driver", "title:father", "ferry", "site:echo", "(NOT title:dies)")
TERMS = (*PEOPLE, *TOPICS, *OTHERS)


def make_stories():
    """Yield each piece of news of each person, alone and beside another whose name may lack its tag, and a copy."""
    for number, (news, subject, other) in enumerate(product(NEWS, (ZORA, MILO, KIT), (None, ZORA, MILO))):
        title = news.format(subject.name)
        body = f"{unique_body(f'text{number}x')}. {other.name if other else ''}"
        is_tagged = other not in (None, subject) and number % 2
        people = (subject, replace(other, role="mention")) if is_tagged else (subject,)
        mentions = (Mention(subject.id, "title", 0, len(subject.name), subject.name, "name", 1),)
        fields = {"people": people, "mentions": mentions}
        yield make_clusterable_story(f"story{number}", title, body, at=number / 10, **fields)
        if number % 4 == 0:
            yield make_clusterable_story(f"copy{number}", title, body, at=5, site="echo", **fields)


@pytest.fixture(scope="module", params=BACKENDS)
def find(request, tmp_path_factory):
    with open_filled_index(list(make_stories()), request, tmp_path_factory) as index:
        finder = make_finder(index, day(21))
        yield lambda text: set(result_ids(finder(text, Search(sort="newest", limit=100, deduplicated=False))))


def draw_part(rng):
    terms = rng.sample(TERMS, rng.choice((1, 1, 2)))
    return f"({rng.choice((' AND ', ' OR ')).join(terms)})"


def test_an_alternative_takes_no_match_away(find, rng):
    for _ in range(80):
        first, second = draw_part(rng), draw_part(rng)
        context = " AND ".join([rng.choice(PEOPLE + TOPICS), *(draw_part(rng) for _ in range(rng.randrange(2)))])
        wide = f"{context} AND ({first} OR {second})"
        assert find(f"{context} AND {first}") | find(f"{context} AND {second}") <= find(wide), wide


@pytest.mark.parametrize(
    ("narrow", "wide"),
    [
        ("celebrity:zora-quill title:driver", "celebrity:zora-quill (happening:law OR title:driver)"),
        ("title:driver happening:law", "(celebrity:zora-quill OR title:driver) happening:law"),
    ],
)
def test_somebody_elses_topic_does_not_exclude_a_story_that_has_the_word(find, narrow, wide):
    assert {"story9", "copy12"} & find(narrow)
    assert find(narrow) <= find(wide)


@pytest.mark.parametrize("person", ["celebrity:zora-quill", "(Zora Quill)", "(Zora Quill OR title:zeppelin)"])
def test_a_topic_is_still_the_persons_own(find, person):
    assert find(f"{person} AND happening:law") & {"story0", "story9"} == {"story0"}


def test_the_printed_name_of_a_couple_does_not_make_a_topic_theirs(find):
    assert "story9" not in find("Ziloquill AND happening:law")


def test_a_large_roster_with_a_topic_takes_few_clauses():
    roster = any_of(Exact("celebrity", f"client{number}") for number in range(2000))
    compiled = compile_query(And((roster, Exact("happening", "law"))))
    assert str(compiled).count("'term") < 10
