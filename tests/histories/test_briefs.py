"""Pages that are a brief, or less, before or after they are whole. `History` checks the promises after each crawl."""

from datetime import timedelta

import pytest

from aggregator.pipeline.writing.recheck import MAX_FAILURES
from aggregator.revisions.marks import story_marks
from tests.support import inline_crawl
from tests.support.changing_outlet import HOME, ChangingOutlet
from tests.support.history import open_history


@pytest.fixture
def outlet():
    return ChangingOutlet(has_summaries=False)


@pytest.fixture
def history(tmp_path, outlet, small_gazetteer):
    with open_history(tmp_path, outlet) as history:
        yield history


def test_a_page_that_is_a_brief_before_and_after_it_is_whole_is_not_edited(history, outlet):
    post = outlet.publish()
    for step, minutes in ((outlet.shorten, 5), (outlet.complete, 70), (outlet.shorten, 370)):
        step(post)
        history.crawl(minutes)
    (story,) = history.stories()
    assert [text.body for text in (*story.revisions, story)] == [post.brief, "\n\n".join(post.paragraphs)]
    history.rebuild()
    history.replay()


def test_a_brief_that_grows_into_other_news_sends_another_alert(history, outlet):
    post = outlet.publish(url=f"{HOME}/news/latest-on-odessa-quill/")
    post.news = post.title = "Odessa Quill taken to hospital"
    outlet.shorten(post)
    history.crawl(5)
    post.title = "Odessa Quill dies at 71"
    post.paragraphs[0] = "Odessa Quill has died at the age of 71, her family said in a statement on Monday."
    outlet.complete(post)
    history.wait(70)
    inline_crawl.crawl(history.config, outlet)
    assert {alert.title for alert in history.alerts()} == {post.news, post.title}


@pytest.mark.parametrize(
    ("status", "was_brief", "marks"), [(410, False, ["removed"]), (404, True, ["removed"]), (500, True, [])]
)
def test_an_apology_under_an_error_status_is_not_the_story(history, outlet, status, was_brief, marks):
    post = outlet.publish()
    if was_brief:
        outlet.shorten(post)
    history.crawl(5)
    (before,) = history.stories()
    outlet.withdraw(post, status)
    history.crawl(70)
    history.crawl(1500)
    (story,) = history.stories()
    assert (story.body, list(story_marks(story))) == (before.body, marks)
    history.rebuild()
    history.replay()
    outlet.complete(post)
    history.crawl(3000)
    assert not list(story_marks(*history.stories()))


def test_a_brief_that_always_has_a_wrong_status_stays_a_story(history, outlet):
    post = outlet.publish()
    outlet.shorten(post)
    post.status = 410
    history.crawl(5)
    history.crawl(70)
    assert [(story.body, story.removed) for story in history.stories()] == [(post.brief, None)]


@pytest.mark.parametrize(
    ("failures", "hours", "age_days", "alerts"), [(MAX_FAILURES, 120, 5, 0), (MAX_FAILURES, 3, 0, 1), (1, 60, 0, 1)]
)
def test_an_undated_page_that_was_given_up_is_as_old_as_its_link(history, outlet, failures, hours, age_days, alerts):
    outlet.prints_dates = outlet.has_sitemap = False
    post = outlet.publish()
    post.has_time = False
    post.brief, post.status = "Try later.", 500
    for _ in range(failures):
        inline_crawl.crawl(history.config, outlet)
        history.wait(170)
    outlet.complete(post)
    history.crawl(60 * hours, again=True)
    (story,) = history.stories()
    assert (story.fetched - story.time) // timedelta(days=1) == age_days
    assert len(history.alerts()) == alerts
    assert [rebuilt.time for rebuilt in history.rebuild()] == [story.time]


@pytest.mark.parametrize(("status", "marks"), [(500, []), (410, ["removed", "headline"])])
def test_a_brief_replaces_a_headline_unless_its_status_says_that_it_is_gone(history, outlet, status, marks):
    post = outlet.publish()
    outlet.is_blocking = True
    history.crawl(5)
    outlet.is_blocking = False
    outlet.shorten(post)
    post.status = status
    history.wait(70)
    inline_crawl.crawl(history.config, outlet)
    assert list(story_marks(*history.stories())) == marks
