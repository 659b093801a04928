"""Pages that a spec excludes after they were stored."""

from contextlib import closing
from dataclasses import replace

import pytest

from aggregator.crawl.pages.excluded_pages import ExcludedPages, is_excluded
from aggregator.index import open_index
from aggregator.index.forwarding import forward_id
from aggregator.model import PageRecord
from aggregator.spiders.base import NewsSpider
from aggregator.spiders.hellomagazine import HelloMagazine
from aggregator.utils.urls import canonical
from tests.support.mock_site import MockSite
from tests.support.project import Project
from tests.support.stories import day, make_story, unique_body
from tests.support.story_copy import export_all, export_changes, load_changes

TOWN, STARS = "https://news.example/town/hall", "https://news.example/stars/boat"


class Tattle(NewsSpider):
    name = "tattle"
    feeds = ("https://news.example/feed",)
    deny = ("/town/",)


def make_record(url, story=None, **fields):
    fields = {"checked": day(0), "next_due": day(1), "address": url, **fields}
    return PageRecord(canonical(url), "tattle", day(0), story=story, **fields)


@pytest.mark.parametrize(
    ("spider", "url", "is_left_out"),
    [
        (Tattle(), TOWN, True),
        (Tattle(), STARS, False),
        (Tattle(), "https://linked.example/stars/boat", False),
        (Tattle(), "https://linked.example/town/hall", True),
        (Tattle(sections="tv"), STARS, False),
        (HelloMagazine(), "https://www.hellomagazine.com/us/123456/a-story/", False),
        (HelloMagazine(), "https://www.hellomagazine.com/cuisine/123456/a-recipe/", True),
    ],
)
def test_only_the_filters_of_the_spec_exclude_a_page(spider, url, is_left_out):
    assert spider.excludes(url) == is_left_out


def test_the_requested_address_is_judged_and_a_listed_page_is_wanted():
    spider = type("Strict", (Tattle,), {"allow": (r"//www\..*/$",)})()
    assert not is_excluded(spider, make_record("https://www.news.example/stars/boat/"), ())
    assert is_excluded(spider, make_record(STARS), ())
    assert not is_excluded(spider, make_record(STARS), {canonical(STARS)})


def test_a_story_is_excluded_only_if_all_its_pages_are_and_it_is_the_sites_own(index):
    stories = [make_story(id) for id in ("town", "both", "merged", "stars")]
    stories.append(make_story("linked", site="linked.example", url="https://linked.example/town/hall"))
    stories.append(make_story("others", site="glimmer", url="https://glimmer.example/town/hall"))
    index.put(stories)
    forward_id(index, "old", "merged")
    forward_id(index, "old-town", "town")
    records = [make_record(f"{TOWN}-{id}", id) for id in ("town", "old-town", "both", "merged", "linked", "others")]
    index.put_pages([*records, *(make_record(f"{STARS}-{id}", id) for id in ("both", "old", "stars"))])
    assert sorted(story.id for story in ExcludedPages(Tattle(), index).find_stories()) == ["linked", "town"]


def test_excluded_pages_leave_the_backlog_and_an_unrequested_link_is_forgotten(index):
    stored, wanted = make_record(TOWN, "town"), make_record(STARS, "stars")
    unrequested = make_record(f"{TOWN}-new", checked=None)
    index.put_pages([stored, wanted, unrequested])
    ExcludedPages(Tattle(), index).end_rechecks()
    assert index.get_pages([stored.url, wanted.url, unrequested.url]) == (replace(stored, next_due=None), wanted, None)


@pytest.mark.parametrize(("first_due", "is_rechecked"), [(None, True), (day(1), False)])
def test_a_story_that_has_moved_to_an_excluded_address_keeps_its_rechecks(index, first_due, is_rechecked):
    moved = make_record(TOWN, "boat")
    index.put_pages([make_record(STARS, "boat", next_due=first_due), moved])
    excluded = ExcludedPages(Tattle(), index)
    excluded.end_rechecks()
    assert excluded.is_new_address(moved) == is_rechecked
    assert (index.get_pages([moved.url]) == (moved,)) == is_rechecked


@pytest.mark.slow
def test_a_crawl_counts_the_stories_of_a_denied_section_and_only_the_command_hides_them(tmp_path):
    paths = ("/town/zora-quill-opens-a-hall", "/stars/zora-quill-buys-a-boat")
    copy = {}

    def list_copied_paths():
        with closing(open_index(project.index)) as index:
            export_changes(index, tmp_path / "changes")
            load_changes(tmp_path / "changes", copy)
            assert copy == export_all(index)
        return {row["url"].removeprefix(site.url("")) for row in copy.values()}

    with MockSite() as site:
        for path in paths:
            site.put(path, f"<html><h1>{path[6:]}</h1><article><p>{unique_body(path)}</p></article></html>")
        project = Project(tmp_path, site.address)
        feeds = (site.add_feed("/feed", *paths),)
        project.add_site("quay", feeds=feeds)
        project.crawl(READ_PROCESSES="1")
        project.add_site("quay", feeds=feeds, deny=("/town/",))
        project.make_due(*map(site.url, paths))
        notice = "quay: its spec excludes 1 stored story; see `aggregator correct --excluded quay --hide --dry-run`"
        assert notice in project.crawl(READ_PROCESSES="1").err
        assert notice not in project.crawl().err
        assert [len(site.statuses(path)) for path in paths] == [1, 2]
        assert list_copied_paths() == set(paths)

        change_id = project.run("correct", "--excluded", "quay", "--hide", "--yes").out.strip()
        assert list_copied_paths() == {paths[1]}
        project.run("correct", "--undo", change_id)
        assert list_copied_paths() == set(paths)

        project.add_site("quay", feeds=feeds)
        project.crawl("--again", READ_PROCESSES="1")
        assert len(site.statuses(paths[0])) == 2
