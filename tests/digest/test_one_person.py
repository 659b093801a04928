"""The digest of particular people."""

from dataclasses import replace

import pytest

from aggregator.index import Index
from aggregator.model import Story, TaggedPerson
from tests.support.digests import compose_digest
from tests.support.newsroom import ODALYS, TAVIAN
from tests.support.watches import make_outlet_story, store_as_event

NAMING = "Odalys Merrowick opens a bakery in the harbour"
DESCRIBING = "Harbour Lights star arrested after a night at the festival"
WITH_OTHER = "Harbour Lights star arrested after a fight with Tavian Brightwater"


def make_about(site: str, title: str, *people: TaggedPerson) -> Story:
    return make_outlet_story(site, title=title, people=people or (ODALYS,))


def test_a_headline_that_describes_the_person_follows_those_that_name_her(index: Index) -> None:
    store_as_event(index, make_about("port", DESCRIBING), make_about("pier", DESCRIBING))
    edition = compose_digest(index, make_about("quay", NAMING), people=[ODALYS.id])
    assert [event.lead.title for event in edition.events] == [NAMING, DESCRIBING]
    assert [entry.title for entry in edition.sections[0].entries] == [NAMING, DESCRIBING, DESCRIBING]


def test_an_event_is_shown_under_the_headline_that_names_her(index: Index) -> None:
    store_as_event(index, make_about("port", DESCRIBING), make_about("pier", DESCRIBING), make_about("quay", NAMING))
    assert [event.lead.title for event in compose_digest(index, people=[ODALYS.id]).events] == [NAMING]


@pytest.mark.parametrize(("salience", "expected"), [(0.1, [WITH_OTHER]), (1.0, [])])
def test_a_headline_that_names_another_is_kept_if_the_story_is_more_about_her(
    index: Index, salience: float, expected: list[str]
) -> None:
    story = make_about("port", WITH_OTHER, ODALYS, replace(TAVIAN, role="about", salience=salience))
    assert [event.lead.title for event in compose_digest(index, story, people=[ODALYS.id]).events] == expected


def test_a_story_that_only_mentions_her_is_left_out(index: Index) -> None:
    story = make_about("port", DESCRIBING, replace(ODALYS, role="mention"))
    assert compose_digest(index, story, people=[ODALYS.id]).events == ()
