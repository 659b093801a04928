"""The rules about posts and takedowns hold although a spider sets `site`, `url` or `published`."""

import zlib
from contextlib import nullcontext
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from aggregator.index.query.visibility import ALL_STORED
from aggregator.index.takedowns import Takedown
from aggregator.operations.takedown.forget import take_down
from aggregator.pipeline.posts.same_post import have_same_time
from aggregator.pipeline.takedowns.target import repeat_site_takedowns
from aggregator.utils.urls import canonical
from pipelines.read import Read
from tests.support import inline_crawl
from tests.support.backends import temporary_server_index
from tests.support.changing_outlet import FEED, HOME, PEOPLE, SITEMAP, ChangingOutlet
from tests.support.history import START, open_history

pytestmark = pytest.mark.slow
INDEXES = ["embedded", pytest.param("elasticsearch", marks=pytest.mark.elasticsearch)]
NOTICE = [
    "Our servers are travelling to another building this week, and several shelves of articles travel along with them.",
    "The technicians are plugging in one cable after another, and they hope to finish before anybody grows impatient.",
    "Until then you may browse our newsletter, send the editors a postcard, or return here whenever it suits you best.",
    "We are grateful for your loyalty, and we look forward to welcoming everybody to faster pages in the near future.",
]


def set_origin(item, response):
    """Each post has a short link of its own."""
    item["site"] = "harbour"
    item["url"] = f"/p/{zlib.crc32(response.css('p::text').get().encode()):x}"


def set_day(item, response):
    item["published"] = START.replace(hour=0)


def set_now(item, response):
    item["published"] = datetime.now(UTC)


def set_day_and_text(item, response):
    item.update(published=START.date(), published_source="path", body=response.css("p::text").getall())


@pytest.fixture
def history(request, tmp_path, small_gazetteer):
    is_on_server = getattr(request, "param", "") == "elasticsearch"
    server = temporary_server_index(request.getfixturevalue("elasticsearch")) if is_on_server else nullcontext("")
    with server as address, open_history(tmp_path, ChangingOutlet(), address) as history:
        yield history


def crawl(history, edit_item):
    inline_crawl.crawl(history.config, history.outlet, edit_item=edit_item)
    history.wait(1500)  # until the next recheck is due
    history.index.refresh()
    return list(history.index.scan(ALL_STORED))


def forget(history, what, **options):
    takedown = Takedown(what, "/" not in what, datetime.now(UTC), "editor")
    return take_down(history.config, history.index, takedown, **options)


def store_as_release_0_11(history):
    for story in history.stories():
        fetches = tuple(replace(fetch, page_url="", page_site="", extracted_date=None) for fetch in story.fetches)
        history.index.load([replace(story, fetches=fetches)])


@pytest.mark.parametrize("history", INDEXES, indirect=True)
@pytest.mark.parametrize("set_by", ["spider", "pipeline", "release 0.11"])
def test_a_takedown_goes_by_the_shown_url_and_by_the_spiders_name(history, monkeypatch, set_by):
    async def read_and_edit(self, item):
        item = await self.run.read_item(item)
        item.update(site="harbour", url=f"{HOME}/p/{item['id']}")
        return item

    if set_by == "pipeline":
        monkeypatch.setattr(Read, "process", read_and_edit)
    first, second = map(history.outlet.publish, PEOPLE)
    edit_item = None if set_by == "pipeline" else set_origin
    assert {story.site for story in crawl(history, edit_item)} == {"harbour"}
    if set_by == "release 0.11":
        store_as_release_0_11(history)
    result = forget(history, canonical(history.stories(first)[0].url))
    assert (result.stories, result.notes, result.pages) == (1, 1, 1)
    assert [story.title for story in crawl(history, edit_item)] == [second.title]
    if set_by == "release 0.11":
        store_as_release_0_11(history)
    history.forget_site()


def test_a_story_under_another_of_the_projects_sites_stays_with_its_alert(history):
    history.outlet.publish()
    history.edit_item = set_origin
    history.crawl(5)
    result = forget(history, "quay", project_sites={"quay", "harbour"})
    assert (result.stories, result.alerts) == (0, 0)
    result = forget(history, "harbour")
    assert (result.stories, result.alerts) == (1, 1)


def test_a_story_that_was_also_imported_stays(history):
    history.outlet.publish()
    (story,) = crawl(history, set_origin)
    history.index.load([replace(story, fetches=(replace(story.fetches[0], source="import"), *story.fetches))])
    assert forget(history, "quay").stories == 0


def test_a_merge_does_not_bring_back_what_a_forgotten_spider_has_stored(history):
    history.outlet.publish()
    stories = crawl(history, set_origin)
    forget(history, "quay")
    history.index.load(stories)
    history.index.refresh()
    repeat_site_takedowns(history.index, {"quay"})
    assert not list(history.index.scan(ALL_STORED))


def test_a_shown_url_is_blocked_before_its_story_is_crawled(history):
    history.outlet.publish()
    forget(history, f"{HOME}/p/1")
    assert crawl(history, lambda item, response: item.update(url="/p/1")) == []


def test_takedowns_tell_the_short_links_of_a_reused_url_apart(history):
    post = history.outlet.publish()
    for name in ("Barnaby Thorne", "Ines Calloway"):
        crawl(history, set_origin)
        post = history.outlet.reuse_url(post, name)
    assert len(crawl(history, set_origin)) == 3
    for post in history.outlet.posts:
        with history.branch() as branch:
            branch.forget(post, by_shown_url=True)
    with history.branch() as branch:
        branch.forget_site()
    assert forget(history, canonical(post.urls[0])).stories == 3


@pytest.mark.parametrize("is_listed", [True, False])
@pytest.mark.parametrize("edit_item", [set_day, set_now, set_day_and_text, set_origin])
def test_a_notice_is_not_stored(history, monkeypatch, edit_item, is_listed):
    outlet = history.outlet
    outlet.prints_dates = False
    post = outlet.publish()
    (before,) = crawl(history, edit_item)
    post.is_deleted = not is_listed
    responses = {url: outlet.respond(url) for url in (FEED, SITEMAP)}
    post.is_deleted, post.title, post.paragraphs = False, "Please bear with us", NOTICE
    responses[post.urls[0]] = outlet.respond(post.urls[0])
    monkeypatch.setattr(outlet, "respond", lambda url: responses.pop(url, (404, url, "")))
    assert [story.body for story in crawl(history, edit_item)] == [before.body]
    assert post.urls[0] not in responses


@pytest.mark.parametrize("edit_item", [set_day, set_day_and_text])
def test_two_posts_at_one_url_stay_apart_if_the_spider_gives_them_one_date(history, edit_item):
    post = history.outlet.publish()
    crawl(history, edit_item)
    history.outlet.reuse_url(post, PEOPLE[1])
    assert len(crawl(history, edit_item)) == 2
    history.rebuild()
    history.replay()


def test_an_update_with_a_new_date_is_a_revision_if_the_spider_gives_the_first_time(history):
    def set_time(item, response):
        item["published"] = START - timedelta(minutes=7)

    post = history.outlet.publish()
    crawl(history, set_time)
    history.outlet.redate(post)
    post.title = f"{PEOPLE[0]} in hospital after a fall"
    post.paragraphs.insert(0, f"{PEOPLE[0]} was taken to hospital tonight, and will have an operation, her agent said.")
    assert [(story.title, story.revision) for story in crawl(history, set_time)] == [(post.title, 2)]


def test_an_unlisted_post_whose_day_only_the_spider_finds_is_a_second_story(history, monkeypatch):
    history.outlet.prints_dates = False
    post = history.outlet.publish()
    crawl(history, lambda item, response: item.update(published=START.date() - timedelta(days=1)))
    history.outlet.reuse_url(post, PEOPLE[1])
    monkeypatch.setattr(ChangingOutlet, "online", [])
    history.wait(1500)
    assert len(crawl(history, set_day)) == 2


def test_a_spiders_midnight_is_no_sign_that_two_posts_are_one(history):
    history.outlet.publish()
    history.wait(10)
    history.outlet.publish()
    assert not have_same_time(*crawl(history, set_day))


def test_a_wrong_canonical_link_that_the_spider_copies_overwrites_no_story(history, monkeypatch):
    first = history.outlet.publish()
    crawl(history, None)
    second = history.outlet.publish(PEOPLE[1])
    second.published = first.published
    respond = history.outlet.respond

    def respond_with_link(url):
        status, url, body = respond(url)
        return status, url, body.replace("</head>", f'<link rel="canonical" href="{first.urls[0]}"></head>')

    monkeypatch.setattr(history.outlet, "respond", respond_with_link)
    stories = crawl(history, lambda item, response: item.update(url=first.urls[0]))
    assert {story.title for story in stories} == {first.title, second.title}


@pytest.mark.parametrize(("before", "after"), [(None, set_origin), (set_origin, None), (set_origin, set_origin)])
def test_an_edit_is_recorded_whichever_fetch_has_a_spiders_url(history, before, after):
    post = history.outlet.publish()
    crawl(history, before)
    if before is after:
        store_as_release_0_11(history)
    history.outlet.edit(post)
    (story,) = crawl(history, after)
    assert [edit.kind for edit in story.edits] == ["silent"]


def test_a_takedown_by_short_link_spares_the_pages_of_a_successor_that_has_moved_on(history):
    post = history.outlet.publish()
    crawl(history, set_origin)
    successor = history.outlet.reuse_url(post, PEOPLE[1])
    crawl(history, set_origin)
    history.outlet.rename(successor)
    crawl(history, set_origin)
    history.forget(post, by_shown_url=True)
