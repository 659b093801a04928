"""A takedown holds for its post under a new headline and in a second edition, and for nothing else."""

import asyncio
from dataclasses import replace
from datetime import timedelta
from itertools import product

import pytest

from aggregator.crawl.discovery.feeds import parse_feed
from aggregator.drops import MovedAfterTakedown, TakedownRequested
from aggregator.errors import BadInput
from aggregator.fetch.pictures import open_picture_cache
from aggregator.index.corrections import add_correction
from aggregator.index.query.visibility import ALL_STORED
from aggregator.index.takedowns import Takedown, TakedownCache, lift_takedown, load_takedowns
from aggregator.model import Correction, Fetch
from aggregator.operations.importing.importer import ImportGate
from aggregator.operations.takedown.forget import take_down
from aggregator.pipeline.takedowns.gate import TakedownGate
from aggregator.utils.urls import canonical, story_id
from tests.support.archived_pages import make_replay_config
from tests.support.stories import day, make_story

HEADLINE = "Odessa Quill closes her bakery"
TEXT = "The ovens of the harbour bakery went cold on Friday."
LONG_TEXT = "\n\n".join([TEXT] * 4)


@pytest.fixture
def config(tmp_path):
    return make_replay_config(tmp_path)


def make_post(path="news/quill-closes", title=HEADLINE, body=TEXT, feed_id="17", **fields):
    url = canonical(f"https://news.example/{path}")
    story = make_story(story_id(url), title, body, url=url, **{"published_precision": "minute", **fields})
    return replace(story, fetches=(Fetch(story.fetched, story.text_hash, feed_id=feed_id),))


def forget(config, index, story):
    return take_down(config, index, Takedown(story.canonical_url, False, day(0), "ada"))


def stored_ids(index):
    index.refresh()
    return {story.id for story in index.scan(ALL_STORED)}


@pytest.mark.parametrize("redated", [(0,), (1,), (0, 1)])
def test_a_takedown_goes_by_the_extracted_dates_and_not_by_an_editors(config, index, redated):
    def redate(story, value):
        add_correction(index, story.id, Correction("1", "published", value))

    editions = [make_post(f"{edition}/quill-closes", published=day(-1)) for edition in ("uk", "us")]
    other = make_post("ie/quill-closes", published=day(-2))
    index.put([*editions, other])
    for position in redated:
        redate(editions[position], f"2019-03-0{position + 1}T10:00:00+00:00")
    redate(other, day(-1).isoformat())
    forget(config, index, editions[0])
    assert stored_ids(index) == {other.id}
    assert TakedownCache(index).has_edition(make_post("au/quill-closes", published=day(-1)))


def test_a_takedown_removes_and_blocks_its_post_and_nothing_else(config, index, rng):
    def draw(site, edition, slug, minute):
        title, body, feed_id = rng.choice("AB"), rng.choice(("", "a", "b")), rng.choice(("", "1", "2"))
        precision = rng.choice(("minute", "minute", "minute", "day"))
        published = day(0) - timedelta(minutes=minute, seconds=-edition)
        fields = {"site": site, "published": published, "published_precision": precision}
        story = make_post(f"{site}/2026/{minute}-{edition}/{slug}", title, body, feed_id, **fields)
        return story, slug

    def is_same_post(first, second):
        (one, slug), (other, other_slug) = first, second
        is_exact = one.published_precision == other.published_precision == "minute"
        if one.site != other.site or not is_exact or one.published.minute != other.published.minute:
            return False
        feed_id = one.fetches[0].feed_id
        has_same_entry = bool(one.body and feed_id) and (one.body, feed_id) == (other.body, other.fetches[0].feed_id)
        is_identical = bool(one.body) and (one.text_hash, one.published) == (other.text_hash, other.published)
        return has_same_entry or is_identical or (one.title, slug) == (other.title, other_slug)

    slugs = ("story?id=1", "story?id=2", "one/index.html", "two/index.html")
    posts = [draw(*place) for place in product(("quay", "port"), (0, 1), slugs, (1, 2))]
    index.put([story for story, _ in posts])
    for _ in range(8):
        removed = [posts.pop(rng.randrange(len(posts)))]
        forget(config, index, removed[0][0])
        while editions := [post for post in posts if any(is_same_post(post, other) for other in removed)]:
            removed += editions
            posts = [post for post in posts if post not in editions]
        assert stored_ids(index) == {story.id for story, _ in posts}
        takedowns = TakedownCache(index)
        assert not any(takedowns.has_edition(story) for story, _ in posts)
        assert all(takedowns.has_story(story) for story, _ in removed)


@pytest.mark.parametrize(
    ("later", "is_blocked"),
    [
        (make_post("news/quill-may-close", "Odessa Quill may close her bakery"), True),
        (make_post("uk/news/quill-closes", body=f"{TEXT} Britain has others.", feed_id=""), True),
        (make_post("news/quill-may-close", "Odessa Quill may close her bakery", feed_id="18"), False),
        (make_post("news/quill-denies", "Odessa Quill denies closing", "The ovens are warm."), False),
        (make_post("uk/news/quill-closes", body="A year later.", published=day(0) + timedelta(minutes=1)), False),
        (make_post("uk/news/quill-closes", site="port"), False),
    ],
)
def test_a_later_page_is_dropped_only_if_it_is_the_same_post(config, index, later, is_blocked):
    index.put([make_post()])
    forget(config, index, make_post())
    assert TakedownCache(index).has_edition(later) == is_blocked
    lift_takedown(index, make_post().canonical_url, day(1), "ada", "")
    assert not TakedownCache(index).has_edition(later)


def test_a_renamed_post_stays_down_when_the_feed_no_longer_lists_it(config, index):
    index.put([make_post()])
    forget(config, index, make_post())
    renamed = make_post("news/quill-may-close", "Odessa Quill may close her bakery", feed_id="")
    for feed_id in ("17", ""):
        gate = TakedownGate(index)
        with pytest.raises(MovedAfterTakedown):
            gate.check_new_story(renamed, feed_id)
        gate.close((), index_answers=True)


def make_long_post(path="news/quill-closes", title=HEADLINE, body=LONG_TEXT, **fields):
    return make_post(path, title, body, feed_id="", **fields)


def is_kept_out(config, index, story):
    """Ask the gates of a crawl and of an import, which must agree."""
    index.refresh()
    answers = set()
    for check in (
        lambda: asyncio.run(TakedownGate(index).check_new_text(story)),
        lambda: ImportGate(index, config).check(story),
    ):
        try:
            check()
            answers.add(False)
        except MovedAfterTakedown, TakedownRequested:
            answers.add(True)
    (answer,) = answers
    return answer


@pytest.mark.parametrize(
    ("body", "changes", "is_blocked"),
    [
        (LONG_TEXT, {}, True),
        ("港口面包店的烤炉星期五全部停了火" * 6, {}, True),
        (TEXT, {}, False),
        (LONG_TEXT, {"body": f"{LONG_TEXT} She denies it."}, False),
        (LONG_TEXT, {"published": day(0) + timedelta(minutes=1)}, False),
        (LONG_TEXT, {"published_precision": "day"}, False),
        (LONG_TEXT, {"site": "port"}, False),
    ],
)
def test_the_same_site_minute_and_long_text_need_no_id(config, index, body, changes, is_blocked):
    index.put([make_long_post(body=body)])
    forget(config, index, make_long_post())
    renamed = make_long_post("news/quill-may-close", "Odessa Quill may close her bakery", **{"body": body, **changes})
    assert is_kept_out(config, index, renamed) == is_blocked
    lift_takedown(index, make_post().canonical_url, day(1), "ada", "")
    assert not is_kept_out(config, index, renamed)


@pytest.mark.parametrize("is_stored_first", [True, False])
@pytest.mark.parametrize(("site", "is_blocked"), [(make_post().site, False), ("port", True)])
def test_a_text_that_another_story_of_the_site_has_keeps_nothing_out(config, index, is_stored_first, site, is_blocked):
    other = make_long_post("news/ferry", "A ferry is sold", site=site, published=day(-3))
    index.put([make_long_post(), other] if is_stored_first else [make_long_post()])
    forget(config, index, make_long_post())
    index.put([other])
    assert is_kept_out(config, index, make_long_post("news/jury", "A jury is chosen")) == is_blocked


def test_the_same_text_and_minute_delete_no_stored_story(config, index):
    other = make_long_post("news/ferry", "A ferry is sold")
    index.put([make_long_post(), other])
    gate = TakedownGate(index)
    forget(config, index, make_long_post())
    gate.close((), index_answers=True)
    (takedown,) = load_takedowns(index)
    take_down(config, index, takedown)
    assert stored_ids(index) == {other.id}


def test_an_import_skips_another_edition(config, index):
    index.put([make_post()])
    forget(config, index, make_post())
    with pytest.raises(TakedownRequested):
        ImportGate(index, config).check(make_post("uk/news/quill-closes", body="Britain has others.", feed_id=""))


def test_an_edition_with_an_earlier_headline_of_the_post_is_deleted(config, index):
    index.put([make_post(), make_post("uk/news/quill-closes", body="Britain has others.", feed_id="")])
    index.put([make_post(title="Odessa Quill may close her bakery", fetched=day(1))])
    assert forget(config, index, make_post()).stories == 2


def test_a_crawl_deletes_the_edition_that_it_stored_during_the_takedown(config, index):
    index.put([make_post()])
    gate = TakedownGate(index)
    forget(config, index, make_post())
    index.put([make_post("uk/news/quill-closes", body="Britain has others.")])
    index.refresh()
    gate.close((), index_answers=True)
    assert not stored_ids(index)


@pytest.mark.parametrize("is_site", [False, True])
def test_only_the_cached_picture_of_the_target_is_deleted(config, index, is_site):
    story = make_post(image="https://news.example/quill.jpg")
    other = make_post("ferry", site="port", image="https://news.example/ferry.jpg")
    index.put([story, other])
    cache = open_picture_cache(config)
    paths = [cache._cache_path(each.image) for each in (story, other)]
    paths[0].parent.mkdir()
    for path in paths:
        path.write_bytes(b"GIF8")
    take_down(config, index, Takedown(story.site if is_site else story.canonical_url, is_site, day(0), "ada"))
    assert [path.exists() for path in paths] == [False, True]


def test_a_picture_that_is_left_is_deleted_by_a_repeat_after_its_story_is_gone(config, index):
    story = make_post(image="https://news.example/quill.jpg")
    index.put([story])
    path = open_picture_cache(config)._cache_path(story.image)
    path.mkdir(parents=True)  # even root can't unlink a folder
    for _ in range(2):
        with pytest.raises(BadInput, match="a cached picture of the story is left"):
            forget(config, index, story)
    path.rmdir()
    path.write_bytes(b"GIF8")
    forget(config, index, story)
    assert not path.exists()
    assert not index.list_entries("unfinished-takedown")


def test_a_takedown_has_found_nothing_until_a_try_finds_the_story(config, index):
    for _ in range(2):
        assert forget(config, index, make_post()).not_found
    index.put([make_post()])
    for _ in range(2):
        assert not forget(config, index, make_post()).not_found
    assert [takedown.has_found_nothing for takedown in load_takedowns(index)] == [False]


@pytest.mark.parametrize(
    "feed",
    [
        "<rss version='2.0'><channel><item><guid isPermaLink='false'>%s</guid><link>/a</link></item></channel></rss>",
        "<feed xmlns='http://www.w3.org/2005/Atom'><entry><id>%s</id><link href='/a'/></entry></feed>",
        '{"items": [{"id": "%s", "url": "/a"}]}',
        '[{"guid": {"rendered": "%s"}, "link": "/a"}]',
    ],
)
def test_each_kind_of_feed_gives_the_id_of_its_entries(feed):
    links = (parse_feed((feed % id).encode(), "https://news.example/feed")[0] for id in ("17", "17", "18", ""))
    first, same, other, missing = (link.headline.feed_id for link in links)
    assert first == same != other
    assert not missing
