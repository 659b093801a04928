"""An outlet takes a story back. Its marks are right, and whoever got it hears that once, also after an upgrade."""

from contextlib import contextmanager
from datetime import UTC, datetime, timedelta

import pytest

from aggregator.digest import gather
from aggregator.digest.contents.changes import find_changes
from aggregator.index.query.nodes import Everything, Words
from aggregator.pipeline.archive import runs
from aggregator.revisions.marks import story_marks
from aggregator.revisions.notes import find_notes
from aggregator.runs import replay
from aggregator.utils.days import Clock
from tests.support import inline_crawl
from tests.support.changing_outlet import MENU, ChangingOutlet
from tests.support.history import open_history

DAY_MINUTES = 24 * 60
SHORT_RETRACTION = "This article has been retracted."
LONG_RETRACTION = (
    "On Monday we published a story about Odessa Quill that rested on one letter, whose writer we had never met. "
    "That story fell short of our standards and has been taken down, and nobody should rely on anything that it said."
)
REMOVAL = (
    "This story about Odessa Quill is no longer available, because a court is hearing a case against the former owners "
    "of this site, and our lawyers have asked us to say nothing more about the matter for the present."
)
CORRECTION = "On Monday we wrongly reported that the guests had come by boat. They had come by train."


@pytest.fixture
def outlet():
    return ChangingOutlet()


@pytest.fixture
def history(tmp_path, outlet, small_gazetteer):
    with open_history(tmp_path, outlet) as history:
        yield history


def crawl(history, minutes=70, **options):
    """Crawl without the checks of `History`, for which no text may shrink. Return the lines that were ever sent."""
    history.wait(minutes)
    inline_crawl.crawl(history.config, history.outlet, **options)
    return list_updates(history)


def list_updates(history):
    return [line.partition(":")[0] for alert in history.alerts() for line in alert.news]


def replay_all(history):
    replay(history.config, runs.list_files(history.config.archive_dir, runs.DONE))


def list_stories(history):
    """`History.stories` knows only the headlines with which the posts were published."""
    history.index.refresh()
    return list(history.index.scan(Everything()))


def get_marks(history):
    (story,) = history.stories()
    return list(story_marks(story))


@contextmanager
def earlier_release():
    """It recognised none of these notices."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("aggregator.reading.notices.find_notices", lambda *lines, **details: ())
        patch.setattr("aggregator.pipeline.rechecks.withdrawals.find_withdrawal", lambda *arguments: None)
        patch.setattr("aggregator.pipeline.rechecks.withdrawals.find_note_in_place", lambda *arguments: None)
        patch.setattr("aggregator.revisions.edits.find_added_notes", lambda *arguments: ())
        patch.setattr("aggregator.revisions.edits.may_add_note", lambda *arguments: False)
        yield


@pytest.mark.parametrize("prints_dates", [True, False])
@pytest.mark.parametrize("notice", [SHORT_RETRACTION, "We have deleted this story, which was false.", LONG_RETRACTION])
def test_a_retraction_in_place_of_the_story_is_sent_once(history, outlet, notice, prints_dates):
    outlet.prints_dates = prints_dates
    post = outlet.publish()
    crawl(history, 5)
    post.paragraphs, text = [notice], "\n\n".join(post.paragraphs)
    crawl(history)
    assert crawl(history, 360) == ["quay retracted its story"]
    (story,) = history.stories()
    assert [each.body for each in (*story.revisions, story)] == [text, notice]
    assert get_marks(history) == ["retracted"]
    history.rebuild()
    replay_all(history)
    assert history.stories() == [story]


def test_a_bare_removal_keeps_the_text_and_ends_when_that_is_back(history, outlet):
    post = outlet.publish()
    crawl(history, 5)
    post.paragraphs, paragraphs = [REMOVAL], post.paragraphs
    assert crawl(history) == ["quay took its story down"]
    assert get_marks(history) == ["removed"]
    assert history.stories()[0].body == "\n\n".join(paragraphs)
    history.rebuild()
    post.paragraphs = paragraphs
    crawl(history, 360)
    assert get_marks(history) == []


def test_the_same_notice_of_removal_on_all_pages_is_an_outage(history, outlet):
    posts = [outlet.publish() for _ in range(6)]
    crawl(history, 5)
    before = {story.id: story.body for story in history.stories()}
    for post in posts:
        post.paragraphs = [REMOVAL]
    assert crawl(history) == []
    assert {story.id: story.body for story in history.stories() if not story.is_withdrawn} == before


@pytest.mark.parametrize(
    "page",
    [
        "This article is no longer available to visitors. Please subscribe to continue reading.",
        "This page has been taken offline for maintenance. We apologise to our readers.",
        "We and our partners use cookies. Accept them to continue, or withdraw your consent.",
    ],
)
def test_a_wall_leaves_the_story_alone(history, outlet, page):
    post = outlet.publish()
    crawl(history, 5)
    post.paragraphs, text = [page], "\n\n".join(post.paragraphs)
    assert crawl(history) == []
    assert get_marks(history) == []
    assert history.stories()[0].body == text


@pytest.mark.parametrize("keeps_text", [True, False])
def test_a_note_is_quoted_without_a_mark_or_an_alert_until_the_page_drops_it(history, outlet, keeps_text):
    note = "Editor's note: This story is under review."
    post = outlet.publish()
    crawl(history, 5)
    paragraphs = post.paragraphs
    post.paragraphs = [note, *paragraphs] if keeps_text else [note]
    assert crawl(history) == []
    (story,) = history.stories()
    assert ([each.text for each in find_notes(story)], get_marks(history)) == ([note], [])
    history.rebuild()
    replay_all(history)
    assert history.stories() == [story]
    post.paragraphs = paragraphs
    crawl(history, 360)
    assert find_notes(history.stories()[0]) == []


def test_a_rewrite_that_quotes_the_retraction_of_another_outlet_is_not_withdrawn(history, outlet):
    post = outlet.publish()
    crawl(history, 5)
    post.paragraphs = [
        "The Courier has taken back what it wrote about Odessa Quill on Monday, after her lawyer had sent it a letter.",
        "The paper had said that she was at a party on the island, and its editor would not answer any of our calls.",
        "</p><blockquote>We have removed the story, and apologise to her for the distress.</blockquote><p>",
    ]
    crawl(history)
    assert "We have removed" in history.stories()[0].body
    assert not history.stories()[0].is_withdrawn


def test_a_retraction_is_in_the_digest_whose_query_only_the_lost_text_matched(history, outlet):
    post = outlet.publish()
    crawl(history, 5)
    yesterday, (story,) = datetime.now(UTC).date(), history.stories()
    post.title, post.paragraphs = "An apology", [LONG_RETRACTION]
    crawl(history, DAY_MINUTES)
    now = datetime.now(UTC)
    written = {yesterday: [story.id]}
    day = gather(history.index, now.date(), Clock.of("UTC"), (), written, watch="tv", query=Words("television"))
    assert [(change.what, change.title) for change in find_changes(history.index, day)] == [("retracted", story.title)]


@pytest.mark.parametrize("upgrade", ["replay", "recheck"])
@pytest.mark.parametrize(("days", "is_sent"), [(1, True), (6.9, True), (7.1, False)])
@pytest.mark.parametrize(("notice", "mark"), [(LONG_RETRACTION, "retracted"), (CORRECTION, "corrected")])
def test_a_notice_that_was_missed_is_sent_once_if_it_is_recent(history, outlet, notice, mark, days, is_sent, upgrade):
    post = outlet.publish()
    first_day = datetime.now(UTC).date()
    with earlier_release():
        crawl(history, 5)
        post.paragraphs = [notice] if mark == "retracted" else [*post.paragraphs, notice]
        assert crawl(history, 360) == []
        assert get_marks(history) == ["silent"]
    seen = datetime.now(UTC)
    history.wait(int(days * DAY_MINUTES))
    for _ in range(2):
        if upgrade == "replay":
            replay_all(history)
        else:
            crawl(history, 1)  # the last recheck is overdue
        assert get_marks(history) == [mark]
        assert list_updates(history) == ([f"quay {mark} its story"] if is_sent else [])
    assert history.stories()[0].edits[0].at <= seen

    # A digest looks back whole days.
    history.wait(0 if is_sent else DAY_MINUTES)
    now = datetime.now(UTC)
    written = {first_day + timedelta(days=number): [] for number in range((now.date() - first_day).days)}
    changes = find_changes(history.index, gather(history.index, now.date(), Clock.of("UTC"), (), written))
    assert [change.what for change in changes] == ([mark] if is_sent else [])
    written[first_day] = [change.key for change in changes]
    assert find_changes(history.index, gather(history.index, now.date(), Clock.of("UTC"), (), written)) == ()


def test_a_replay_finds_a_removal_that_was_stored_as_an_edit(history, outlet):
    post = outlet.publish()
    with earlier_release():
        crawl(history, 5)
        post.paragraphs = [REMOVAL]
        crawl(history)
        crawl(history, 360)
    replay_all(history)
    assert get_marks(history) == ["removed"]
    history.export()


def test_a_replay_takes_back_a_false_retraction(history, outlet, monkeypatch):
    post = outlet.publish()
    post.paragraphs.append("“We have retracted this story,” the Courier wrote of its own report on Monday.")
    with monkeypatch.context() as patch:
        patch.setattr("aggregator.revisions.own_voice.remove_quotations", lambda text: text)
        crawl(history, 5)
        crawl(history)
    assert get_marks(history) == ["retracted"]
    replay_all(history)
    assert get_marks(history) == []


@pytest.mark.parametrize(("notice", "mark"), [(LONG_RETRACTION, "retracted"), (REMOVAL, "removed")])
def test_a_long_notice_counts_under_an_error_status_too(history, outlet, notice, mark):
    post = outlet.publish()
    crawl(history, 5)
    post.paragraphs, post.status = [notice, f"Our readers can write to the editor about it. {MENU}"], 410
    crawl(history)
    assert get_marks(history) == [mark]


def test_the_retraction_of_a_reprint_is_sent_although_that_leaves_its_event(history, outlet):
    post = outlet.publish()
    reprint = outlet.publish()
    reprint.title, reprint.paragraphs = f"{post.title} today", list(post.paragraphs)
    reprint.published += timedelta(minutes=2)
    crawl(history, 5)
    assert [story.title for story in list_stories(history) if story.duplicate_of] == [reprint.title]
    with earlier_release():
        reprint.title, reprint.paragraphs = "An apology", [LONG_RETRACTION.replace("Odessa Quill", "a star")]
        crawl(history)
    replay_all(history)
    assert len({story.event_id for story in list_stories(history)}) == 2
    assert list_updates(history) == ["quay retracted its story"]
