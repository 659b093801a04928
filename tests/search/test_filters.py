"""The filters that the commands, the web and the Python interface share."""

from zoneinfo import ZoneInfo

from aggregator.errors import UnknownPerson
from aggregator.search.filters import Filters, resolve_filters
from aggregator.utils.days import Clock
from tests.support.searching import GAZETTEER
from tests.support.stories import day


def find_ids(index, filters):
    resolved = resolve_filters(filters, index, lambda: GAZETTEER, Clock(ZoneInfo("UTC"), day(21)), UnknownPerson)
    return {story.id for story in index.scan(resolved.query)}


def test_about_leaves_out_passing_mentions(index):
    assert find_ids(index, Filters({"celebrity": ["Zora Quill"]})) == {"split", "film", "both", "seen"}
    assert find_ids(index, Filters({"about": ["Zora Quill"]})) == {"split", "film", "both"}


def test_the_name_of_a_couple_stands_for_either_of_them(index):
    assert find_ids(index, Filters({"about": ["Ziloquill"]})) == {"split", "film", "both", "milo"}


def test_a_story_must_have_all_the_people(index):
    assert find_ids(index, Filters({"celebrity": ["Zora Quill", "Milo Vance"]})) == {"both"}


def test_since_and_until_include_their_days(index):
    assert find_ids(index, Filters({}, since="2026-11-10")) == {"fire", "film"}
    assert find_ids(index, Filters({}, until="2026-11-04")) == {"split", "seen"}
