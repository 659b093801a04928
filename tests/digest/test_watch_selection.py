"""What the digest of a watch selects and remembers."""

from dataclasses import replace
from pathlib import Path

import pytest

from aggregator.config.settings import DEFAULT_DIGEST_EVENTS
from aggregator.digest import DigestStore, Edition, render
from aggregator.digest.building.events import MAX_EVENTS, MAX_WATCHED_PER_PERSON
from aggregator.index import Index
from aggregator.index.query.nodes import Everything, Exact, Node, Not, Words, any_of
from aggregator.index.query.unknown_names import match_unknown_name
from aggregator.model import Story
from aggregator.search.ranking.reader import ReaderProfile
from tests.support.digest_series import compose_day
from tests.support.digests import UTC_CLOCK
from tests.support.headlines import make_tagged_story

ZORA = Exact("about", "zora-quill")
WITHOUT_MILO = Not(Exact("about", "milo-vance"))
PLAIN = "Zora Quill buys an old mill by the river"
MINOR = "A review of the mill of Zora Quill"
FULL = DEFAULT_DIGEST_EVENTS
DIVORCE = make_tagged_story("divorce", "Zora Quill files for divorce", 1, happenings=("split",))


@pytest.fixture
def store(tmp_path: Path) -> DigestStore:
    return DigestStore(tmp_path / "digests", "UTC", watch=("mine", "query"))


def make_events(title: str, count: int, outlets: int = 1, **fields) -> list[Story]:
    events = [f"{title[0]}{number}" for number in range(count)]
    return [make_tagged_story(f"{id}-{site}", title, 1, id, **fields) for id in events for site in range(outlets)]


def send(
    index: Index, store: DigestStore, query: Node, *stories: Story, followed: tuple[str, ...] = (), limit: int = FULL
) -> Edition:
    index.load(stories)
    index.refresh()
    reader = ReaderProfile(followed=followed)
    day = stories[0].time.date()
    digest = compose_day(index, store, day, UTC_CLOCK, per_person=5, query=query, reader=reader, max_events=limit)
    store.save(digest)
    return digest.edition


def list_items(edition: Edition) -> list[str]:
    return [event.id for event in edition.events] + [brief.event for brief in (*edition.also, *edition.watched)]


@pytest.mark.parametrize("query", [WITHOUT_MILO, Exact("language", "en")])
@pytest.mark.parametrize("count", [2, 20])
def test_a_watch_that_only_filters_gets_the_general_selection(index, store, query, count):
    stories = [*make_events(PLAIN, count, language="en"), *make_events(MINOR, 3, language="en")]
    general = list_items(send(index, replace(store, watch=()), Everything(), *stories))
    assert list_items(send(index, store, query, *stories)) == general
    assert len(general) == min(count, MAX_EVENTS)


@pytest.mark.parametrize("query", [ZORA, WITHOUT_MILO, Words("mill")])
def test_a_watch_does_not_repeat_what_it_has_sent(index, store, query):
    send(index, store, query, make_tagged_story("first", PLAIN, 0))
    edition = send(index, store, query, make_tagged_story("again", PLAIN, 1, "first"))
    assert edition.is_empty
    assert "No story from this day was chosen" in render(edition, "text")


@pytest.mark.parametrize("other", [(), ("theirs", "query")])
def test_what_another_digest_has_sent_is_still_news(index, store, other):
    send(index, replace(store, watch=other), Everything(), make_tagged_story("first", PLAIN, 0))
    assert send(index, store, ZORA, make_tagged_story("again", PLAIN, 1, "first")).events


@pytest.mark.parametrize("query", [ZORA, Words("mill")])
@pytest.mark.parametrize(("count", "shown"), [(FULL - 1, FULL), (FULL, MAX_EVENTS)])
def test_minor_news_is_listed_unless_there_is_too_much(index, store, query, count, shown):
    assert len(list_items(send(index, store, query, *make_events(PLAIN, 1), *make_events(MINOR, count)))) == shown


@pytest.mark.parametrize(("query", "shown"), [(ZORA, FULL), (Words("mill"), MAX_EVENTS)])
def test_on_a_busy_day_one_outlet_is_enough_only_for_the_people_of_this_watch(index, store, query, shown):
    assert len(list_items(send(index, store, query, *make_events(PLAIN, 20), followed=("zora-quill",)))) == shown


def test_major_news_of_a_followed_person_is_added_to_a_full_digest(index, store):
    assert list_items(send(index, store, ZORA, DIVORCE, *make_events(PLAIN, FULL + 1, outlets=3)))[FULL:] == ["divorce"]


def test_a_followed_person_need_not_be_in_the_gazetteer(index, store):
    story = make_tagged_story("divorce", "Ida Falk files for divorce", 1, happenings=("split",))
    query = any_of([ZORA, match_unknown_name("Ida Falk")])
    assert "divorce" in list_items(send(index, store, query, story, *make_events(PLAIN, FULL)))


def test_the_general_digest_has_the_major_news_of_a_followed_person_too(index, store):
    others = make_events(PLAIN, FULL + MAX_WATCHED_PER_PERSON, outlets=3)
    edition = send(index, replace(store, watch=()), Everything(), DIVORCE, *others, followed=("zora-quill",))
    assert edition.watched[0].id == "divorce"


def test_major_news_returns_once_if_the_event_was_shown_as_that_of_somebody_else(index, store):
    query = any_of([ZORA, Exact("about", "milo-vance")])
    titles = ("Milo Vance arrested", "Zora Quill arrested", "Zora Quill is arrested")
    stories = [
        make_tagged_story(f"s{n}", title, n, "raid", happenings=("law", "arrest")) for n, title in enumerate(titles)
    ]
    assert [len(send(index, store, query, story).events) for story in stories] == [1, 1, 0]


@pytest.mark.parametrize("query", [ZORA, WITHOUT_MILO, Words("mill")])
@pytest.mark.parametrize("limit", [1, 16])
def test_a_digest_has_the_chosen_number_of_events(index, store, query, limit):
    assert len(list_items(send(index, store, query, *make_events(PLAIN, 18), limit=limit))) == limit


@pytest.mark.parametrize(("watch", "query"), [((), Everything()), (("mine", "query"), ZORA)])
def test_major_news_of_a_followed_person_is_added_to_a_short_digest(index, store, watch, query):
    stories = [DIVORCE, *make_events(PLAIN, 2, outlets=6)]
    edition = send(index, replace(store, watch=watch), query, *stories, followed=("zora-quill",), limit=2)
    assert list_items(edition)[2:] == ["divorce"]
    assert "Not shown" not in render(edition, "text")


@pytest.mark.parametrize("form", ["html", "markdown", "text"])
def test_events_under_more_about_a_person_count_as_shown(index, store, form):
    store = replace(store, watch=(), people=("zora-quill",))
    edition = send(index, store, Everything(), *make_events(PLAIN, 4), limit=2)
    assert edition.left_out == 2
    assert "Not shown" not in render(edition, form)
