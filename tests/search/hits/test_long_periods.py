"""What comes first in a search for a name over a long period."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from aggregator.index import Search
from aggregator.model import UnlinkedName
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.past_year import make_event
from tests.support.searching import make_finder
from tests.support.stories import make_named_person

NOW = datetime(2025, 4, 30, 18, tzinfo=UTC)
LISTED, UNLISTED = "Zora Quill", "Nora Vance"
FRESH = "spends Easter on a ferry"
DEEDS = ("wins a sailing prize", "sells a castle", "sues a boatyard", "joins a circus")


def tag(name, role="about"):
    if name == LISTED:
        return {"people": (replace(make_named_person(name), role=role),)}
    return {"names": (UnlinkedName(name, role, 0.5),)}


def make_month(name):
    yield from make_event("2025-04-30", f"{name} {FRESH}", **tag(name))
    for number, deed in enumerate(DEEDS):
        yield from make_event(f"2025-04-1{number}", f"{name} {deed}", 5, **tag(name))
    other = f"Mayor of {name[0]}town divorces after Easter quarrel"
    yield from make_event("2025-04-21", other, 9, body=f"{name} was a guest.", **tag(name, "mention"))


@pytest.fixture(scope="module", params=BACKENDS)
def list_titles(request, tmp_path_factory):
    """Return a function that reads all pages of a search."""

    def read(words, after=None):
        page = make_finder(index, NOW)(words, Search(limit=2, after=after), is_by_event=True, looks_back=True).response
        titles = [hit.story.title for hit in page.hits]
        return titles + read(words, page.next) if page.next else titles

    with open_filled_index([], request, tmp_path_factory) as index:
        index.load([*make_month(LISTED), *make_month(UNLISTED)])
        index.refresh()
        yield read


@pytest.mark.parametrize("name", [LISTED, UNLISTED])
@pytest.mark.parametrize("words", ["{} easter in 2025", 'celebrity:"{}" easter last 30 days'])
def test_a_name_and_a_word_begin_with_the_own_story(list_titles, name, words):
    own, other, *_ = list_titles(words.format(name))
    assert own == f"{name} {FRESH}"
    assert other.startswith("Mayor")


@pytest.mark.parametrize(("period", "place"), [("last 30 days", 3), ("this month", 3), ("in 2025", 5)])
def test_the_last_day_has_the_third_place_in_the_current_month(list_titles, period, place):
    titles = list_titles(f"{LISTED} {period}")
    assert titles[place - 1] == f"{LISTED} {FRESH}"
    assert len(titles) == len(set(titles)) == 6


@pytest.mark.parametrize("words", [UNLISTED, f'celebrity:"{UNLISTED}"'])
def test_the_last_day_of_an_unlisted_person_is_among_the_first_three(list_titles, words):
    assert f"{UNLISTED} {FRESH}" in list_titles(f"{words} last 30 days")[:3]
