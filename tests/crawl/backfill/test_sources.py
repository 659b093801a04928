"""A backfill finds a site's archive, and says where it ends."""

from tests.support.archive_site import days_ago
from tests.support.mock_site import MockResponse


def test_sitemaps_that_only_robots_txt_names_are_read_back_to_the_day(site, project, backfill, stored):
    new, older, too_old = site.add_posts([2, 20, 40]), site.add_posts([60, 85, 120]), site.add_posts([300])
    for name, posts in {"a": too_old, "b": older, "c": new}.items():
        site.put_sitemap(f"/maps/{name}.xml", posts)
    dates = {"/maps/a.xml": days_ago(300), "/maps/b.xml": days_ago(60), "/maps/c.xml": days_ago(2)}
    site.put("/robots.txt", f"Sitemap: {site.put_index('/maps/all.xml', dates)}")
    project.add_site("quay", feeds=(site.put_feed("/rss", new[:1]),))
    report = backfill(MAX_STORIES_PER_CRAWL="1")
    assert stored() == site.list_requested() == new + older[:2]
    assert site.statuses("/maps/a.xml") == []
    assert (report["back_to"], report["is_complete"]) == (f"{older[1].published:%F}", True)
    assert [story.title for story in project.stories().values() if not story.is_history] == [new[0].title]
    assert backfill() == report
    assert len(site.list_requested()) == 5


def test_an_undated_sitemap_is_read_from_its_newer_end_and_an_earlier_day_gets_the_rest(
    site, project, backfill, stored
):
    posts = site.add_posts(range(125, 10, -10))
    project.add_site("quay", sitemaps=(site.put_sitemap("/all.xml", posts, is_dated=False),))
    assert backfill(CONCURRENT_REQUESTS="1")["too_old"] == 3
    assert stored() == posts[3:]
    assert site.list_requested()[4:] == posts[2:-2][::-1]
    backfill(200)
    assert stored() == posts


def test_a_feed_is_paged_until_the_day_and_past_a_page_that_fails(site, project, backfill, stored):
    posts = site.add_posts([10, 50, 90, 130, 170])
    for number, post in enumerate(posts, 1):
        site.put_feed(f"/feed/?paged={number}", [post])
    site.responses["/feed/?paged=2"] = MockResponse(b"", 500)
    project.add_site("quay", feeds=(site.put_feed("/feed/", posts[:1]),))
    assert backfill(status=3)["unread_lists"] == {site.url("/feed/?paged=2"): "http 500"}
    assert stored() == [posts[0], posts[2]]
    assert site.statuses("/feed/?paged=5") == []


def test_the_api_of_wordpress_stands_in_for_a_feed_whose_pages_repeat(site, project, backfill, stored):
    posts = site.add_posts([10, 30])
    for number in range(2, 10):
        site.put_feed(f"/feed/?paged={number}", posts[:1])
    site.put("/", '<html><link rel="https://api.w.org/" href="/wp-json/"></html>')
    site.put_api("/wp-json/wp/v2/posts", posts[:1])
    site.put_api("/wp-json/wp/v2/posts?page=2", posts[1:])
    project.add_site("quay", feeds=(site.put_feed("/feed/", posts[:1]),))
    report = backfill()
    assert stored() == posts
    assert report["list_ends"][site.url("/feed/?paged=3")] == "its pages repeat"
    assert "goes further back" in report["why_short"]


def test_a_pinned_old_story_does_not_end_a_listing(site, project, backfill, stored):
    pinned, *posts = site.add_posts([900, 10, 30, 50, 70, 90, 110, 130])
    for number, post in enumerate(posts, 1):
        site.put_listing(f"/page/{number}/", [pinned, post], f"/page/{number + 1}/")
    project.add_site("quay", listings=(site.url("/page/1/"),))
    assert backfill()["is_complete"]
    assert stored() == posts[:5]
    assert site.statuses("/page/7/") == []


def test_an_endless_calendar_ends_and_an_old_page_does_not_hide_that(site, project, backfill):
    posts = site.add_posts([10, 900])
    for number in range(50):
        site.put_listing(f"/calendar?day={number}", posts, f"/calendar?day={number + 1}")
    project.add_site("quay", listings=(site.url("/calendar?day=0"),))
    report = backfill()
    assert report["list_ends"][site.url("/calendar?day=12")] == "12 pages in a row had no new story"
    assert not report["is_complete"]


def test_a_section_takes_only_its_own_stories_from_the_sitemap_of_the_paper(site, project, backfill, stored):
    posts = site.add_posts([10, 50], folder="showbiz")
    site.put_sitemap("/sitemap.xml", posts + site.add_posts([20], folder="politics"))
    project.add_site("quay", feeds=(site.put_feed("/showbiz/rss", posts[:1]),))
    backfill()
    assert stored() == site.list_requested() == posts


def test_a_missing_sitemap_and_undated_stories_are_reported(site, project):
    site.put_sitemap("/a.xml", site.add_posts([90]) + site.add_posts([50], is_dated=False))
    project.add_site("quay", sitemaps=(site.put_index("/all.xml", {"/a.xml": None, "/b.xml": None}),))
    report = project.run("crawl", "--since", "100 days ago").err
    assert f"quay: the lists gave 1 dated story, back to {site.posts[0].published:%F}; 1 undated, 0 failed" in report
    assert f"stories may be missing from {site.url('/b.xml')} (http 404)" in report
    assert "no story was found for" in report


def test_a_slow_feed_that_reaches_the_day_does_not_vouch_for_a_short_one(site, project, backfill, stored):
    news, interviews = site.add_posts([1, 40]), site.add_posts([20, 60, 95, 130])
    site.put_listing("/", news)
    project.add_site("quay", feeds=(site.put_feed("/rss", news[:1]), site.put_feed("/interviews.rss", interviews)))
    backfill()
    assert stored() == news + interviews[:3]


def test_a_section_ends_where_it_redirects_to_the_whole_paper(site, project, backfill, stored):
    posts = site.add_posts([10], folder="showbiz")
    site.put_listing("/", site.add_posts([20], folder="politics"))
    site.responses["/showbiz/page/2/"] = MockResponse(b"", 301, {"Location": "/"})
    project.add_site("quay", listings=(site.put_listing("/showbiz/", posts, "/showbiz/page/2/"),))
    backfill()
    assert stored() == posts


def test_a_refused_page_in_the_middle_of_a_feed_is_not_its_end(site, project, backfill):
    site.put_feed("/feed/?paged=2", site.add_posts([20]))
    site.responses["/feed/?paged=3"] = MockResponse(b"", 403)
    project.add_site("quay", feeds=(site.put_feed("/feed/", site.add_posts([10])),))
    assert backfill(status=3)["unread_lists"] == {site.url("/feed/?paged=3"): "http 403"}


def test_only_a_backfill_follows_an_archived_feed(site, project, backfill, stored):
    posts = site.add_posts([1, 20])
    project.add_site("quay", feeds=(site.put_feed("/rss", posts[:1]),))
    link = f'<link rel="prev-archive" href="{site.put_feed("/older", posts[1:])}"/>'
    site.put("/rss", site.responses["/rss"].body.decode().replace("<item>", f"{link}<item>"))
    project.crawl()
    assert stored() == posts[:1]
    backfill()
    assert stored() == posts
