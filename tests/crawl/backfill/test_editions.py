"""A copy of a post in another edition changes no story's URL or text."""

import re
from contextlib import closing
from dataclasses import replace
from datetime import timedelta

import pytest

from aggregator.config import Config
from aggregator.index import open_index
from aggregator.index.takedowns import Takedown
from aggregator.operations.takedown.forget import take_down
from aggregator.pipeline.archive import runs
from aggregator.runs import replay
from tests.support.archived_pages import FETCHED, list_stored_stories
from tests.support.backfilled_pages import get_record, make_backfilled_page, make_dated_page, process_pages
from tests.support.inline_crawl import inline_workers

pytestmark = pytest.mark.slow
HOUR = timedelta(hours=1)
PROMOTION = "Our new series about couples who file for divorce begins in Canada on Sunday at nine in the evening."


@pytest.fixture
def config(tmp_path):
    return Config.load().model_copy(update={"index": f"embedded:{tmp_path}/index", "archive_dir": tmp_path / "archive"})


def copy_page(page, hours, edition="ca"):
    url = page.url.replace("/news/", f"/{edition}/news/")
    return replace(page, url=url, fetched=page.fetched + hours * HOUR, is_backfill=True)


def with_sentence(page, sentence="Readers in Canada can watch the whole programme on Sunday evening at eight."):
    return replace(page, body=page.body.replace(b"</article>", f"<p>{sentence}</p></article>".encode()))


def with_canonical_link(page):
    link = f'<link rel="canonical" href="{page.url}"><title>'
    return replace(page, body=page.body.replace(b"<title>", link.encode()))


def stored_and_replayed(config):
    """Yield the stored stories, also after a replay into this index and into an empty one."""
    yield list_stored_stories(config)
    for target in (config, config.model_copy(update={"index": f"{config.index}-new"})):
        with inline_workers(target):
            replay(target, runs.list_files(config.archive_dir, runs.DONE))
        yield list_stored_stories(target)


def assert_urls(config, urls):
    for stories in stored_and_replayed(config):
        assert sorted(story.url for story in stories) == urls


@pytest.mark.parametrize("turn_size", ["2", "200"])
def test_each_post_is_stored_and_counted_once(site, project, backfill, turn_size):
    posts = site.add_posts([1, 30, 50, 70])
    copies = [replace(post, path=f"/ca{post.path}") for post in posts]
    site.responses.update({f"/ca{post.path}": site.responses[post.path] for post in posts})
    sitemaps = site.put_sitemap("/ca.xml", copies), site.put_sitemap("/us.xml", posts)
    project.add_site("quay", feeds=(site.put_feed("/rss", posts[:1]),), sitemaps=sitemaps)
    assert backfill(MAX_STORIES_PER_CRAWL=turn_size)["stories"] == 4
    assert {story.url for story in project.stories().values()} == {site.url(post.path) for post in posts}
    assert backfill()["stories"] == 4


def test_no_copy_changes_a_url_or_is_rechecked(config, rng):
    pages = [
        make_backfilled_page(n, FETCHED - rng.choice([1, 900]) * HOUR, fetched=FETCHED + n * HOUR / 60)
        for n in range(6)
    ]
    process_pages(config, *pages)
    for hours, edition in ((1, "ca"), (30, "uk"), (900, "au")):
        copies = [copy_page(page, hours, edition) for page in rng.sample(pages, 4)]
        process_pages(config, *copies)
        assert not any(get_record(config, page).next_due for page in copies)
    assert_urls(config, [page.url for page in pages])


def test_a_redirect_changes_the_url(config):
    page = make_backfilled_page(0, FETCHED - 900 * HOUR)
    moved = replace(copy_page(page, 1), requested=page.url)
    process_pages(config, page)
    process_pages(config, moved)
    assert_urls(config, [moved.url])


@pytest.mark.parametrize("hours", [2, 30])
def test_a_story_whose_url_is_gone_moves_to_its_copy(config, hours):
    page = make_dated_page(0, FETCHED - HOUR)
    copy = copy_page(page, hours)
    for step in (page, replace(page, status=404, body=b"", fetched=FETCHED + HOUR), copy):
        process_pages(config, step)
    assert_urls(config, [copy.url])


def test_a_copy_is_rechecked_if_its_story_goes_missing_later(config):
    page = make_dated_page(0, FETCHED - HOUR)
    copy = copy_page(page, 1)
    for step in (page, copy, replace(page, status=404, body=b"", fetched=FETCHED + 2 * HOUR)):
        process_pages(config, step)
    assert get_record(config, copy).next_due
    process_pages(config, replace(copy_page(page, 3), is_backfill=False))
    assert_urls(config, [copy.url])


@pytest.mark.parametrize("hours", [1, 30])
def test_a_copy_changes_no_text_and_hides_no_edit(config, hours):
    page = make_dated_page(0, FETCHED - HOUR)
    process_pages(config, page)
    (path,) = runs.list_files(config.archive_dir, runs.DONE)
    start = f"{FETCHED:%Y%m%dT%H%M%SZ}"  # the check of an edit finds the earlier page by the name of its file
    path.rename(path.with_name(start + path.name[len(start) :]))
    (original,) = list_stored_stories(config)
    process_pages(config, with_sentence(copy_page(page, hours)))
    for (story,) in stored_and_replayed(config):
        assert (story.url, story.body, story.revision, story.edits) == (page.url, original.body, 1, ())

    edited = with_sentence(replace(page, fetched=FETCHED + 40 * HOUR), "The harbour office would not comment on it.")
    process_pages(config, edited)
    for (story,) in stored_and_replayed(config):
        assert "harbour office" in story.body
        assert [(edit.at, edit.kind) for edit in story.edits] == [(edited.fetched, "silent")]

    takedown = Takedown(what=page.url, is_site=False, at=FETCHED + 50 * HOUR, by="editor", reason="")
    with closing(open_index(config.index)) as index:
        assert take_down(config, index, takedown).pages == 3


@pytest.mark.parametrize("outdated", [{"body": "Share this page.", "text_hash": "old"}, {"language": "fr"}])
def test_a_replay_extracts_the_original_again_and_not_its_copy(config, outdated):
    page = make_dated_page(0, FETCHED - HOUR)
    process_pages(config, page)
    process_pages(config, with_sentence(copy_page(page, 1)))
    (right,) = list_stored_stories(config)
    old = replace(right, **outdated)
    with closing(open_index(config.index)) as index:
        index.load([replace(old, fetches=tuple(replace(fetch, text_hash=old.text_hash) for fetch in old.fetches))])
    _, *replays = stored_and_replayed(config)
    for (story,) in replays:
        assert "Canada" not in story.body
        assert (story.body, story.language, story.edits) == (right.body, right.language, ())


def test_a_copy_improves_a_headline(config):
    page = make_dated_page(0, FETCHED - HOUR)
    process_pages(config, page)
    with closing(open_index(config.index)) as index:
        index.load([replace(story, kind="headline", body=story.body[:200]) for story in list_stored_stories(config)])
    process_pages(config, with_sentence(copy_page(page, 1)))
    (story,) = list_stored_stories(config)
    assert "Canada" in story.body
    assert (story.url, story.edits) == (page.url, ())


def test_missing_history_moves_to_its_copy_only_in_a_backfill(config):
    page = make_backfilled_page(0, FETCHED - 900 * HOUR)
    gone = replace(page, status=410, body=b"", fetched=FETCHED + 2 * HOUR)
    copy = copy_page(page, 1)
    for step in (page, copy, gone):
        process_pages(config, step)
    assert get_record(config, copy).next_due is None
    process_pages(config, copy_page(page, 3))
    (story,) = list_stored_stories(config)
    assert (story.url, story.is_history, story.removed) == (copy.url, True, None)


def test_history_moves_although_its_copy_was_fetched_after_it_went_missing(config):
    page = make_backfilled_page(0, FETCHED - 900 * HOUR)
    gone = replace(page, status=410, body=b"", fetched=FETCHED + 2 * HOUR)
    for pages in ([page], [copy_page(page, 1)], [gone, copy_page(page, 3)], [copy_page(page, 4)]):
        process_pages(config, *pages)
    assert_urls(config, [copy_page(page, 4).url])


@pytest.mark.parametrize("hours", [2, 100])
def test_a_retraction_at_a_further_url_is_not_ignored(config, hours):
    page = make_dated_page(0, FETCHED - HOUR)
    notice = "Retraction: This article has been retracted because its claims were false."
    process_pages(config, page)
    process_pages(config, with_sentence(copy_page(page, hours), notice))
    for (story,) in stored_and_replayed(config):
        assert story.is_withdrawn


@pytest.mark.parametrize("hours", [2, 100])
def test_a_correction_at_a_further_url_is_not_ignored(config, hours):
    page = make_dated_page(0, FETCHED - HOUR)
    notice = "Correction: An earlier version of this story wrongly said that she was arrested."
    process_pages(config, page)
    process_pages(config, with_sentence(copy_page(page, hours), notice))
    for (story,) in stored_and_replayed(config):
        assert [notice.kind for notice in story.notices] == ["correction"]


def test_a_corrected_copy_does_not_undo_a_retraction(config):
    page = make_dated_page(0, FETCHED - HOUR)
    notice = "Correction: An earlier version of this story wrongly said that she was arrested."
    process_pages(config, with_sentence(page, "Editor's note: This article has been retracted."))
    assert [story.is_withdrawn for story in list_stored_stories(config)] == [True]
    process_pages(config, with_sentence(copy_page(page, 100), notice))
    for (story,) in stored_and_replayed(config):
        assert story.is_withdrawn


@pytest.mark.parametrize("hours", [4, 100])
def test_a_copy_with_an_earlier_correction_does_not_replace_the_latest(config, hours):
    page = make_dated_page(0, FETCHED - HOUR)
    earlier = "Correction: An earlier version of this story wrongly said that she was arrested."
    latest = "Correction: An earlier version of this story wrongly said that she was arrested and charged."
    process_pages(config, with_sentence(page, earlier))
    process_pages(config, with_sentence(replace(page, fetched=page.fetched + 2 * HOUR), latest))
    process_pages(config, with_sentence(copy_page(page, hours), earlier))
    for (story,) in stored_and_replayed(config):
        assert [notice.text for notice in story.notices] == [latest]


def test_another_editions_note_of_an_update_changes_no_url(config):
    page = make_dated_page(0, FETCHED - HOUR)
    notice = "Update: This story has been updated with Canadian air times."
    process_pages(config, page)
    process_pages(config, with_sentence(copy_page(page, 100), notice))
    assert [story.url for story in list_stored_stories(config)] == [page.url]


IN_HOSPITAL = "Ruben Saltmarsh in hospital after fall on set"
DIES = "Ruben Saltmarsh dies in hospital after fall on set"
DEATH = "Ruben Saltmarsh has died at the age of 61, his family said in a statement on Friday."


def make_numbered_post(title, opening=""):
    page = make_dated_page(0, FETCHED - HOUR)
    html = re.sub("<(title|h1)>[^<]*", rf"<\1>{title}", page.body.decode())
    html = html.replace("</h1>", f"</h1><p>{opening}</p>")
    return replace(page, url="https://quay.example/news/418730/saltmarsh-after-his-fall", body=html.encode())


@pytest.mark.parametrize(
    ("title", "opening", "hours"),
    [
        (DIES, DEATH, 2),
        (DIES, "", 2),
        ("Ruben Saltmarsh not in hospital after fall on set", "", 2),
        ("Ruben Saltmarsh awake in hospital after fall on set", "", 2),
        (IN_HOSPITAL, DEATH, 30),
    ],
)
def test_a_page_with_news_of_its_own_is_no_copy(config, title, opening, hours):
    rewritten = copy_page(make_numbered_post(title, opening), hours)
    process_pages(config, make_numbered_post(IN_HOSPITAL))
    process_pages(config, rewritten)
    assert get_record(config, rewritten).next_due
    for stories in stored_and_replayed(config):
        assert any(story.title == title and opening in story.body for story in stories)


def test_news_at_the_end_of_a_page_is_stored(config):
    page = make_numbered_post(IN_HOSPITAL)
    process_pages(config, page)
    process_pages(config, with_sentence(copy_page(page, 30), DEATH))
    assert any(DEATH in story.body for story in list_stored_stories(config))


def test_a_page_that_takes_back_a_death_is_no_copy(config):
    alive = "Ruben Saltmarsh is alive in hospital after fall on set"
    process_pages(config, make_numbered_post(DIES, DEATH))
    process_pages(config, copy_page(make_numbered_post(alive), 2))
    assert alive in [story.title for story in list_stored_stories(config)]


@pytest.mark.parametrize("opening", ["", "Ruben Saltmarsh is being treated by doctors, his family said on Friday."])
def test_an_edition_that_lags_behind_undoes_no_rewrite(config, opening):
    process_pages(config, make_numbered_post(DIES, DEATH))
    process_pages(config, copy_page(make_numbered_post(IN_HOSPITAL, opening), 2))
    assert [story.title for story in list_stored_stories(config)] == [DIES]


@pytest.mark.parametrize("declares_original", [False, True])
@pytest.mark.parametrize("hours", [2, 30])
def test_an_edition_with_another_line_is_a_second_story_and_no_silent_edit(config, hours, declares_original):
    page = make_numbered_post(IN_HOSPITAL)
    if declares_original:
        page = with_canonical_link(page)
    edition = with_sentence(copy_page(page, hours), PROMOTION)
    recheck = replace(edition, fetched=edition.fetched + HOUR, is_backfill=False)
    for step in (page, edition, recheck):
        process_pages(config, step)
    for stories in stored_and_replayed(config):
        assert {story.url: PROMOTION in story.body for story in stories} == {page.url: False, edition.url: True}
        assert not any(story.edits for story in stories)


def test_a_correction_in_an_edition_that_declares_the_original_is_stored(config):
    page = with_canonical_link(make_numbered_post(IN_HOSPITAL))
    notice = "Correction: An earlier version of this story wrongly said that she was arrested."
    process_pages(config, page)
    process_pages(config, with_sentence(copy_page(page, 2), notice))
    assert [notice.kind for story in list_stored_stories(config) for notice in story.notices] == ["correction"]


@pytest.mark.parametrize("declares_original", [False, True])
def test_an_edition_that_drops_its_own_line_is_no_edit_of_the_original(config, declares_original):
    page = make_numbered_post(IN_HOSPITAL)
    if declares_original:
        page = with_canonical_link(page)
    process_pages(config, page)
    process_pages(config, with_sentence(copy_page(page, 2), PROMOTION))
    process_pages(config, replace(copy_page(page, 5), is_backfill=False))
    for stories in stored_and_replayed(config):
        (original,) = [story for story in stories if story.url == page.url]
        assert not original.edits
        assert not any(PROMOTION in story.body for story in stories)


def test_a_replay_of_an_edition_that_came_before_its_original_is_no_edit(config):
    page = with_canonical_link(make_numbered_post(IN_HOSPITAL))
    process_pages(config, with_sentence(copy_page(page, 0), PROMOTION))
    process_pages(config, replace(page, fetched=page.fetched + HOUR, is_backfill=True))
    for stories in stored_and_replayed(config):
        assert not any(story.edits for story in stories)


def test_a_takedown_counts_the_edition_that_it_leaves(config):
    page = make_numbered_post(IN_HOSPITAL)
    process_pages(config, page)
    process_pages(config, copy_page(make_numbered_post(DIES, DEATH), 30))
    with closing(open_index(config.index)) as index:
        result = take_down(config, index, Takedown(page.url, False, FETCHED + 50 * HOUR, "ada", ""))
    assert (result.stories, result.copies) == (1, 1)


def test_a_rewritten_post_whose_old_url_declares_the_new_one_is_one_story(config):
    title = "Ruben Saltmarsh taken to clinic after accident while filming"
    page, rewritten = make_numbered_post(IN_HOSPITAL), make_numbered_post(title)
    at_new_url = with_canonical_link(replace(rewritten, url="https://quay.example/news/418730/saltmarsh-in-clinic"))
    process_pages(config, page)
    process_pages(config, replace(at_new_url, fetched=page.fetched + 2 * HOUR))
    process_pages(config, replace(at_new_url, url=page.url, fetched=page.fetched + 4 * HOUR))
    assert [story.title for story in list_stored_stories(config)] == [title]
