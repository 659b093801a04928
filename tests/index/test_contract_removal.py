"""Storing and searching the edits and removals of stories, on every backend."""

from dataclasses import replace
from itertools import count

from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from aggregator.index import Index, Search
from aggregator.index.query.nodes import Exact
from aggregator.model import Absence, Notice, Story
from aggregator.pipeline.writing.removals import ALWAYS_PLAUSIBLE, RemovalTracker
from aggregator.utils.urls import canonical, story_id
from tests.support.stories import day, make_page_record, make_story

CORRECTION = Notice("correction", "Correction: It was Friday.")
EXAMPLE_NUMBERS = count()


def make_story_with_url_id(
    name: str, title: str = "Zora", *, at: float = 0.0, notices: tuple[Notice, ...] = ()
) -> Story:
    """Return a story whose id is derived from its URL, as in a crawl."""
    url = canonical(f"https://news.example/{name}")
    return make_story(story_id(url), title, f"{title} sang.", at=at, notices=notices, url=url)


def record_absences(index: Index, *stories: Story, at: float = 1.0, reason: str = "http 410") -> dict[str, int]:
    """Record that a crawl found the stories gone. Return the number of ignored absences by site."""
    tracker = RemovalTracker()
    for story in stories:
        tracker.count_page(story.site)
        tracker.add_absence(make_page_record(story.canonical_url, story=story.id), Absence(day(at), reason))
    return dict(tracker.flush(index))


def search_by_mark(index: Index, mark: str) -> set[str]:
    index.refresh()
    return {hit.story.id for hit in index.search(Search(Exact("is", mark))).hits}


def test_edits_and_notices_are_stored_and_searchable(index: Index) -> None:
    index.put(
        [
            make_story_with_url_id("a", "Zora"),
            make_story_with_url_id("a", "Milo", at=1),
            make_story_with_url_id("b"),
            make_story_with_url_id("c", notices=(CORRECTION,)),
        ]
    )
    a, _, c = (make_story_with_url_id(name).id for name in "abc")
    changed, corrected = index.get([a, c])
    assert changed
    assert corrected
    assert [(edit.kind, edit.number, edit.at) for edit in changed.edits] == [("silent", 2, day(1))]
    assert corrected.notices == (CORRECTION,)
    assert corrected.fetches[0].notices == (CORRECTION,)
    assert search_by_mark(index, "silent") == {a}
    assert search_by_mark(index, "corrected") == {c}
    assert search_by_mark(index, "removed") == set()


def test_a_removed_story_is_marked_until_it_is_fetched_again(index: Index) -> None:
    story = make_story_with_url_id("a")
    index.put([story, make_story_with_url_id("b")])
    index.put_pages([make_page_record(story.canonical_url, checked=1, story=story.id)])
    assert record_absences(index, story) == {}
    (stored,) = index.get([story.id])
    (record,) = index.get_pages([story.canonical_url])
    assert stored
    assert record
    assert stored.removed == day(1)
    assert stored.body == story.body
    assert stored.revision == 1
    assert record.absences == stored.absences
    assert record.checked == day(1)
    assert search_by_mark(index, "removed") == {story.id}
    index.put([make_story_with_url_id("a", at=2)])
    assert search_by_mark(index, "removed") == set()
    (restored,) = index.get([story.id])
    assert restored
    assert restored.removed is None
    assert restored.absences == stored.absences


def test_an_absence_recorded_before_its_story_is_stored_in_the_page_log(index: Index) -> None:
    story = make_story_with_url_id("a")
    record_absences(index, story)
    (record,) = index.get_pages([story.canonical_url])
    assert record
    assert index.get([story.id]) == (None,)
    index.put([replace(story, absences=record.absences)])
    assert search_by_mark(index, "removed") == {story.id}


def test_an_ambiguous_absence_schedules_one_recheck(index: Index) -> None:
    story = make_story_with_url_id("a")
    index.put_pages([make_page_record(story.canonical_url, checked=1, story=story.id)])
    record_absences(index, story, reason="not found")
    (record,) = index.get_pages([story.canonical_url])
    assert record
    assert record.next_due == day(1 + 1 / 24)
    index.put_pages([replace(record, checked=day(2), next_due=None)])
    record_absences(index, story, at=2, reason="not found")
    (rechecked,) = index.get_pages([story.canonical_url])
    assert rechecked
    assert rechecked.next_due is None


def test_too_many_absences_at_once_are_ignored(index: Index) -> None:
    stories = [make_story_with_url_id(str(number), str(number)) for number in range(ALWAYS_PLAUSIBLE + 1)]
    index.put(stories)
    assert record_absences(index, *stories) == {"tattle": ALWAYS_PLAUSIBLE + 1}
    assert search_by_mark(index, "removed") == set()
    assert index.get_pages([stories[0].canonical_url]) == (None,)
    assert record_absences(index, *stories[1:]) == {}
    assert search_by_mark(index, "removed") == {story.id for story in stories[1:]}


@settings(max_examples=10, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(actions=st.lists(st.sampled_from("pq!"), min_size=1, max_size=5), data=st.data())
def test_the_outcome_does_not_depend_on_the_order_of_texts_and_absences(
    index: Index, actions: list[str], data: st.DataObject
) -> None:
    """A letter stores a story with that title, and "!" records an absence."""
    outcomes = []
    ordered = [*enumerate(actions, 1), (0, "p")]
    for order in (ordered, data.draw(st.permutations(ordered))):
        name = f"n{next(EXAMPLE_NUMBERS)}"
        for at, action in order:
            story = make_story_with_url_id(name, action, at=at, notices=(CORRECTION,) if at % 2 else ())
            if action == "!":
                record_absences(index, story, at=at)
                continue
            (record,) = index.get_pages([story.canonical_url])
            index.put([replace(story, absences=record.absences if record else ())])
        (stored,) = index.get([make_story_with_url_id(name).id])
        assert stored
        outcomes.append((stored.removed, stored.absences, stored.edits, stored.notices, stored.title))
    assert outcomes[0] == outcomes[1]
