"""When a backfill stops asking to be repeated."""

import pytest

from tests.support.mock_site import MockResponse

pytestmark = pytest.mark.slow


@pytest.fixture(params=["sitemaps", "feeds"])
def posts(request, site, project):
    posts = site.add_posts(range(10, 100, 5))
    put_list = site.put_feed if request.param == "feeds" else site.put_sitemap
    project.add_site("quay", **{request.param: (put_list("/list.xml", posts),)})
    return posts


def fail(site, posts, status):
    site.responses.update({post.path: MockResponse(b"", status, {"Location": post.path}) for post in posts})


@pytest.mark.parametrize(("count", "status"), [(1, 0), (18, 3)])
def test_a_redirect_loop_asks_for_a_repeat_only_if_no_page_works(site, backfill, posts, count, status):
    fail(site, posts[:count], 301)
    assert backfill(status=status)["failed"] == {"redirect loop": count}


@pytest.mark.parametrize("count", [1, 12])
def test_pages_that_are_refused_again_ask_for_no_third_run(site, backfill, posts, count):
    fail(site, posts[-count:], 403)
    backfill(status=3)
    assert sum(backfill()["failed"].values()) == count


@pytest.mark.parametrize("stored_count", [0, 12])
def test_a_site_that_refuses_every_page_keeps_asking(site, backfill, posts, stored_count):
    fail(site, posts[stored_count:], 403)
    backfill(status=3)
    fail(site, posts, 403)
    backfill(status=3)


def test_a_server_error_lasts_only_after_max_failures(site, backfill, posts):
    fail(site, posts[:1], 500)
    for status in (3, 3, 0):
        assert backfill(status=status, MAX_FAILURES="3")["why_incomplete"].startswith("1 page failed")


@pytest.mark.parametrize(("status", "second_exit"), [(404, 0), (403, 0), (503, 3)])
def test_a_list_that_stays_unreadable_counts_only_the_first_time(site, project, backfill, status, second_exit):
    sitemap = site.put_sitemap("/new.xml", site.add_posts(range(10, 100, 20)))
    site.responses["/old.xml"] = MockResponse(b"", status, {})
    project.add_site("quay", sitemaps=(sitemap, site.url("/old.xml")))
    backfill(status=3)
    assert backfill(status=second_exit)["unread_lists"] == {site.url("/old.xml"): f"http {status}"}


def test_another_list_that_is_gone_counts_again(site, project, backfill):
    sitemap = site.put_sitemap("/new.xml", site.add_posts([10]))
    project.add_site("quay", sitemaps=(sitemap, site.url("/old.xml")))
    backfill(status=3)
    del site.responses["/new.xml"]
    backfill(status=3)
    assert not backfill()["is_complete"]
