"""A takedown finds its stories even if they are hidden or under another name, and spares those of others."""

from dataclasses import replace

import pytest

from aggregator.drops import MovedAfterTakedown, TakedownRequested
from aggregator.index.audit_log import load_last_correction
from aggregator.index.corrections import add_correction
from aggregator.index.post_checksums import edition_checksums, text_checksums
from aggregator.index.query.visibility import ALL_STORED
from aggregator.index.takedowns import Takedown, TakedownCache, save_takedown
from aggregator.model import Correction, Fetch, Page, PageRecord, Rejection
from aggregator.operations.takedown.forget import take_down
from aggregator.pipeline.archive.runs import ArchivedPage
from aggregator.pipeline.takedowns.editions import is_renamed_post
from aggregator.pipeline.takedowns.target import find_target, remove_from_index, repeat_site_takedowns, unblock_pages
from aggregator.utils.urls import story_id
from tests.support.archived_pages import make_replay_config
from tests.support.backends import put_and_group
from tests.support.stories import day, make_story, unique_body


def make_post(path, title="", body="", **fields):
    url = f"https://news.example/{path}"
    fields = {"url": url, "published_precision": "minute", **fields}
    return make_story(story_id(url), title or f"News of {path}", body or unique_body(path), **fields)


def with_fetch(story, **fields):
    return replace(story, fetches=(Fetch(story.fetched, story.text_hash, **fields),))


def hide(index, story):
    add_correction(index, story.id, Correction("1", "hide"))
    index.refresh()


def list_ids(index):
    return {story.id for story in index.scan(ALL_STORED)}


BAKERY, FERRY = make_post("bakery"), make_post("ferry")
EDITION = make_post("uk/bakery", BAKERY.title)
OF_BAKERY = Takedown(BAKERY.canonical_url, False, day(0), "ada")
OF_SITE = Takedown(BAKERY.site, True, day(0), "ada")


@pytest.mark.parametrize("hidden", [BAKERY, EDITION], ids=["story", "edition"])
def test_no_edition_is_left_even_if_it_is_hidden(index, tmp_path, hidden):
    put_and_group(index, [BAKERY, EDITION, FERRY])
    hide(index, hidden)
    take_down(make_replay_config(tmp_path), index, OF_BAKERY)
    assert list_ids(index) == {FERRY.id}


def test_an_edition_of_an_edition_is_found(index):
    with_same_text = make_post("uk/ovens", EDITION.title, EDITION.body)
    put_and_group(index, [BAKERY, EDITION, with_same_text, FERRY])
    assert find_target(index, OF_BAKERY).stories == {BAKERY.id, EDITION.id, with_same_text.id}


def test_a_repeat_finds_a_hidden_edition_that_a_crawl_stored_during_the_first_try(index):
    put_and_group(index, [EDITION, FERRY])
    hide(index, EDITION)
    assert find_target(index, replace(OF_BAKERY, checksums=tuple(edition_checksums(BAKERY)))).stories == {EDITION.id}


def test_a_story_that_shows_the_url_is_found_even_if_it_is_hidden(index):
    story = replace(make_post("2026/17"), url=f"{BAKERY.url}?utm_source=feed")
    put_and_group(index, [story, FERRY])
    hide(index, story)
    assert find_target(index, OF_BAKERY).stories == {story.id}


def test_a_story_is_found_at_the_url_that_its_spider_has_replaced(index):
    story = with_fetch(make_post("2026/17"), page_url="http://www.news.example/bakery?utm_source=feed")
    put_and_group(index, [story, FERRY])
    assert find_target(index, OF_BAKERY).stories == {story.id}


def test_the_url_that_a_spider_has_replaced_goes_with_its_story(index):
    put_and_group(index, [with_fetch(BAKERY, page_url="https://news.example/2026/17?utm_source=feed")])
    assert find_target(index, OF_BAKERY).urls == {BAKERY.url, "https://news.example/2026/17"}


@pytest.mark.parametrize(
    ("path", "is_merged", "is_removed"),
    [("bakery/2", True, True), ("bakery/2", False, False), ("bakery-2", True, False)],
)
def test_a_story_at_the_url_of_a_merged_page_goes_only_if_it_is_that_page(index, path, is_merged, is_removed):
    part = make_post(path)
    body = f"{BAKERY.body}\n\n{part.body}" if is_merged else BAKERY.body
    put_and_group(index, [with_fetch(replace(BAKERY, body=body), parts=2, part_urls=(part.url,)), part])
    assert (part.id in find_target(index, OF_BAKERY).stories) == is_removed


@pytest.mark.parametrize(("path", "second_path"), [("bakery", "bakery/2"), ("?p=7", "?p=7&page=2")])
def test_the_merged_pages_of_a_story_that_does_not_name_them_are_those_of_wordpress(index, path, second_path):
    story = with_fetch(make_post(path), parts=2)
    put_and_group(index, [story])
    target = find_target(index, replace(OF_BAKERY, what=story.canonical_url))
    page = Page(f"https://news.example/{second_path}", b"", story.site, day(0))
    assert target.covers_record(ArchivedPage(page, "", 0, 0))


def test_a_text_that_a_hidden_story_or_an_old_revision_has_keeps_no_other_post_out(index):
    takedowns = TakedownCache(index)
    save_takedown(index, replace(OF_BAKERY, checksums=tuple(text_checksums(BAKERY))))
    takedowns.load()
    renamed = make_post("jury", body=BAKERY.body)
    put_and_group(index, [BAKERY])  # as a takedown that was cut off leaves it
    assert is_renamed_post(index, takedowns, renamed)
    put_and_group(index, [make_post("ferry", body=BAKERY.body, at=-3)])
    put_and_group(index, [make_post("ferry", at=-2)])
    hide(index, FERRY)
    assert not is_renamed_post(index, takedowns, renamed)


def test_a_digest_or_an_alert_is_matched_by_the_id_or_by_the_url(index):
    put_and_group(index, [BAKERY, FERRY])
    for takedown in (OF_BAKERY, OF_SITE):
        target = find_target(index, takedown)
        assert target.covers_story(BAKERY.id, "")
        assert target.covers_story("", f"{BAKERY.url}?utm_source=mail")
        assert not target.covers_story("jury", "https://port.example/jury")


def test_the_takedown_of_a_site_removes_its_hidden_stories_under_any_name(index):
    renamed = with_fetch(make_post("jury", site="wire"), page_site=BAKERY.site)
    other = make_post("album", site="port")
    put_and_group(index, [BAKERY, renamed, other])
    for story in (BAKERY, renamed):
        hide(index, story)
    assert find_target(index, OF_SITE).stories == {BAKERY.id, renamed.id}


@pytest.mark.parametrize("reason", ["imported", "listed site", "crawled site", "domain", "logged domain"])
def test_a_story_of_its_spider_stays_if_it_also_belongs_elsewhere(index, reason):
    story = make_post("jury", site="wire")
    fetches = [Fetch(story.fetched, story.text_hash, page_site=BAKERY.site)]
    if reason == "imported":
        fetches.append(Fetch(day(1), story.text_hash, source="import"))
    index.load([replace(story, fetches=tuple(fetches))])
    index.refresh()
    index.put_pages([PageRecord(story.url, BAKERY.site, day(0), story=story.id)])
    if logging_site := {"crawled site": "wire", "logged domain": "port"}.get(reason):
        index.put_pages([PageRecord("https://news.example/other", logging_site, day(0))])
    sites = {"listed site": ["wire"], "domain": {"port": ["news.example"]}, "logged domain": ["port"]}.get(reason, [])
    target = find_target(index, OF_SITE, project_sites=sites)
    assert (target.stories, target.spared) == (set(), {"wire": 1})
    assert not target.covers_story(story.id, story.url)


@pytest.mark.parametrize("reason", ["own domain", "taken down"])
def test_a_domain_spares_nothing_if_the_site_has_it_too_or_its_owner_was_taken_down(index, reason):
    story = with_fetch(make_post("jury", site="wire"), page_site=BAKERY.site)
    put_and_group(index, [story])
    domains = {"port": ["news.example"], BAKERY.site: ["news.example" if reason == "own domain" else "tattle.example"]}
    if reason == "taken down":
        save_takedown(index, replace(OF_SITE, what="port"))
    assert find_target(index, OF_SITE, project_sites=domains).stories == {story.id}


def test_only_the_takedowns_of_sites_that_are_in_force_are_repeated(index):
    stays = [make_post("jury", site="port"), make_post("album", site="pier")]
    put_and_group(index, [BAKERY, *stays])
    for takedown in (OF_SITE, replace(OF_SITE, what="port", lifted=day(1)), replace(OF_BAKERY, what=stays[1].url)):
        save_takedown(index, takedown)
    repeat_site_takedowns(index, ())
    assert list_ids(index) == {story.id for story in stays}


def test_a_removal_expires_the_cached_pages_of_servers(index):
    put_and_group(index, [BAKERY])
    remove_from_index(index, find_target(index, OF_BAKERY))
    assert load_last_correction(index)


def test_lifting_a_takedown_forgets_only_the_pages_that_it_has_blocked(index):
    def make_record(path, **fields):
        return PageRecord(f"https://news.example/{path}", BAKERY.site, day(0), **fields)

    stays = [make_record("ferry", outcome="new"), make_record("jury", rejection=Rejection("too short"))]
    blocked = make_record("bakery", outcome=TakedownRequested.reason)
    moved = make_record("new/bakery", rejection=Rejection(MovedAfterTakedown.reason))
    index.put_pages([*stays, blocked, moved])
    unblock_pages(index, replace(OF_SITE, lifted=day(1)))
    assert {record.url for record in index.scan_pages(None)} == {record.url for record in (*stays, moved)}
    unblock_pages(index, replace(OF_BAKERY, lifted=day(1), checksums=("known",)))
    assert {record.url for record in index.scan_pages(None)} == {record.url for record in stays}
