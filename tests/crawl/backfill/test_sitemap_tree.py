"""Which sitemaps a backfill reads, which of their links it follows, and what it says about the rest."""

from dataclasses import replace

import pytest

from aggregator.crawl.backfill.sitemap_tree import CROWD_SIZE, MAX_CONFIRMATIONS, MAX_OUT_OF_SCOPE
from tests.support.archive_site import Post, days_ago

pytestmark = pytest.mark.slow


def put_series(site, parts, lastmod=lambda number: None):
    lastmods = {f"/posts-{number}.xml": lastmod(number) for number in range(len(parts))}
    for path, posts in zip(lastmods, parts, strict=True):
        site.put_sitemap(path, posts)
    return site.put_index("/sitemap.xml", lastmods)


def count_read(site):
    return len({path for path, _ in site.requests if path.startswith("/posts-")})


def test_the_dates_of_a_busy_paper_save_requests(site, project, backfill):
    posts = site.add_posts([10, 200])
    sport = [Post(f"/sport/report-of-match-{number}/", "", days_ago(1 + number / 1000)) for number in range(600)]
    project.add_site("quay", sitemaps=(site.put_sitemap("/sitemap.xml", sport + posts),), sections=("story",))
    backfill()
    assert site.list_requested() == posts[:1]


@pytest.mark.parametrize("step", [1, -1])
def test_an_index_that_is_years_behind_is_doubted(site, project, backfill, stored, step):
    posts = site.add_posts([10, 30, 50, 70, 90, *range(200, 210)])
    index = put_series(site, [[post] for post in posts[::step]], lambda number: days_ago(900 - 10 * number))
    project.add_site("quay", sitemaps=(index,))
    backfill()
    assert stored() == posts[:5]


@pytest.mark.parametrize("step", [1, -1])
def test_misdated_sitemaps_in_the_middle_are_read_although_no_gap_shows(site, project, backfill, stored, step):
    posts = site.add_posts([1, 20, 40, 70, 80, 90, 200, 210, 220, 230, 240])
    parts = [posts[:4], *([post] for post in posts[4:])][::step]
    ages = [1, 3500, 3400, 3000, 3100, 4000, 4100, 1][::step]
    project.add_site("quay", sitemaps=(put_series(site, parts, lambda number: days_ago(ages[number])),))
    backfill()
    assert stored() == posts[:6]


def test_a_true_index_is_believed_after_a_few_sitemaps(site, project, backfill):
    posts = site.add_posts([10, *range(200, 220)])
    index = put_series(site, [[post] for post in posts], lambda number: posts[number].published)
    project.add_site("quay", sitemaps=(index,))
    backfill()
    assert count_read(site) == 1 + 2 * MAX_CONFIRMATIONS


def test_sitemaps_of_persons_are_left_out_but_not_sections_with_similar_names(site, project, backfill, stored):
    paths = ["/people/index.xml", "/first-person/index.xml", "/sitemaps/person/index.xml", "/person-sitemap2.xml"]
    for path in paths:
        site.put_sitemap(path, site.add_posts([10], folder="people"))
    project.add_site("quay", sitemaps=(site.put_index("/sitemap.xml", dict.fromkeys(paths)),))
    backfill()
    assert stored() == site.posts[:2]


def test_sitemaps_are_given_up_if_the_urls_of_the_feed_name_no_section(site, project, backfill):
    posts = site.add_posts(range(5, 95, 10))
    put_series(site, [[post] for post in posts])
    project.add_site("quay", feeds=(site.put_feed("/showbiz/rss", posts[:1]),))
    assert "name no section" in backfill()["why_short"]
    assert count_read(site) <= MAX_OUT_OF_SCOPE


def test_a_small_section_is_found_behind_many_sitemaps_without_it(site, project, backfill, stored):
    posts = site.add_posts([5, 60], folder="showbiz")
    others = [site.add_posts([20], folder="politics")] * 2 * MAX_OUT_OF_SCOPE
    put_series(site, [*others, posts, *others])
    project.add_site("quay", feeds=(site.put_feed("/showbiz/rss", posts[:1]),))
    backfill()
    assert stored() == posts


def test_a_skipped_gallery_of_the_period_is_counted_once(site, project, backfill):
    galleries = site.add_posts([10, 20, 200], folder="photos")
    put_series(site, [galleries, galleries])
    project.add_site("quay", feeds=(site.put_feed("/rss", galleries[:1]),))
    assert backfill()["galleries"] == 1


def test_a_spiders_own_filter_is_not_asked_about_a_sitemaps_galleries(site, project, backfill, stored):
    posts = site.add_posts([5, 10])
    project.add_site("quay", sitemaps=(site.put_sitemap("/map.xml", posts + site.add_posts([20], folder="photos")),))
    (spec,) = project.folder.rglob("quay.py")
    spec.write_text(spec.read_text() + '\n    def is_story(self, url):\n        return 1 / ("photos" not in url)\n')
    backfill()
    assert stored() == posts


def test_old_posts_that_were_saved_again_are_soon_given_up_if_the_feed_has_reached_the_day(
    site, project, backfill, stored
):
    in_feed, others = site.add_posts([5, 35, 65, 95, 130]), site.add_posts([20, 50])
    saved_at = days_ago(2)
    saved_again = [replace(post, published=saved_at) for post in (*site.add_posts([300] * 2 * CROWD_SIZE), others[0])]
    site.put_sitemap("/sitemap.xml", [others[1], *saved_again])
    project.add_site("quay", feeds=(site.put_feed("/rss", in_feed),))
    report = backfill()
    assert stored() == in_feed[:4] + others
    assert report["unchecked"] == 2 * CROWD_SIZE - report["too_old"]
    assert report["why_incomplete"] == "48 links were not checked"
