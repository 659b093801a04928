"""Crawls of stories that are spread over several pages."""

from contextlib import closing
from datetime import UTC, datetime, timedelta

import pytest

from aggregator.cli.terminal.progress import site_lines
from aggregator.crawl.discovery.pagination import MAX_PAGES
from aggregator.index import open_index
from aggregator.index.pagelog import story_at
from aggregator.revisions.marks import story_marks
from aggregator.revisions.merge import all_revisions
from settings import ITEM_PIPELINES
from tests.support.mock_site import MockResponse
from tests.support.paged_story import PATH, make_html, make_paragraphs

pytestmark = pytest.mark.slow


def serve(site, form, count=3, **options):
    """Serve a story on *count* pages, and return their paths."""
    paths = [PATH, *(PATH + form.format(number) for number in range(2, count + 1))]
    for number, path in enumerate(paths, 1):
        next_path = paths[number] if number < count else ""
        site.put(path, make_html(make_paragraphs(number), next_path, **options), has_validators=False)
    return paths


def crawl(runner, site, paths=(PATH,), hours=0):
    urls = "".join(f"<url><loc>{site.url(path)}</loc></url>" for path in paths)
    site.put("/sitemap.xml", f"<urlset>{urls}</urlset>")
    return crawl_spec(runner, site, {"sitemaps": (site.url("/sitemap.xml"),)}, hours)


def crawl_spec(runner, site, spec, hours=0):
    at = datetime.now(UTC) + timedelta(hours=hours)
    return runner.crawl(spec, [site.address], at=at, ITEM_PIPELINES=ITEM_PIPELINES, READ_PROCESSES=1)


def get_story(runner, site, path=PATH):
    with closing(open_index(runner.index)) as index:
        return story_at(site.url(path), index)


def body_of(*numbers):
    return "\n\n".join(text for number in numbers for text in make_paragraphs(number))


@pytest.mark.parametrize("form", ["?page={}", "/{}/", "-{}"])
def test_pages_in_plain_divs_are_one_story_even_if_a_sitemap_lists_them_first(runner, site, form):
    paths = serve(site, form)
    result = crawl(runner, site, paths[::-1])
    assert get_story(runner, site).body == body_of(1, 2, 3)
    assert (result.counts.new, result.counts.cut_short, result.counts.unasked, result.warnings) == (1, 0, 0, [])


def test_a_page_beyond_the_limit_is_reported_and_does_not_replace_the_story(runner, site):
    paths = serve(site, "?page={}", MAX_PAGES + 2, head=f'<link rel="canonical" href="{PATH}">')
    result = crawl(runner, site, [paths[-1], PATH])
    assert get_story(runner, site).body == body_of(*range(1, MAX_PAGES + 2))
    assert get_story(runner, site, paths[-1]).body == body_of(MAX_PAGES + 2)
    assert "only up to page 13, because that is the limit" in result.warnings[0]
    assert "1 cut short" in "".join(site_lines({"site": result.counts}))


@pytest.mark.parametrize("name", ["page", "start"])
def test_a_site_may_count_its_pages_from_zero(runner, site, name):
    paths = [PATH, f"{PATH}?{name}=1", f"{PATH}?{name}=2", ""]
    for number in (1, 2, 3):
        html = make_html(make_paragraphs(number), paths[number])
        site.put(paths[number - 1], html.replace('rel="next"', 'rel="nofollow next"'))
    crawl(runner, site)
    assert get_story(runner, site).body == body_of(1, 2, 3)


def test_an_empty_page_is_reported(runner, site):
    site.put(serve(site, "/{}/")[2], "")
    result = crawl(runner, site)
    assert get_story(runner, site).body == body_of(1, 2)
    assert "could not be merged" in result.warnings[0]


def test_a_post_with_its_own_entry_in_the_feed_is_no_further_page(runner, site):
    result = crawl_spec(runner, site, {"feeds": (site.add_feed("/feed", *serve(site, "-{}", 2)),)})
    assert get_story(runner, site).body == body_of(1)
    assert (result.counts.new, result.warnings) == (2, [])


def test_a_page_that_failed_is_added_without_an_edit_and_a_later_edit_is_seen(runner, site):
    _, second = serve(site, "?page={}", 2)
    site.responses[second] = MockResponse(b"", 404)
    assert "the next page failed (http 404)" in crawl(runner, site).warnings[0]
    serve(site, "?page={}", 2)
    assert crawl(runner, site, hours=2).counts.changed == 0
    site.put(second, make_html(make_paragraphs(3)))
    crawl(runner, site, hours=7)
    story = get_story(runner, site)
    assert [text.body for text in story.revisions] == [body_of(1, 2)]
    assert [edit.kind for edit in story.edits] == ["silent"]
    assert [fetch.is_cut for fetch in story.fetches] == [True, False, False]


@pytest.mark.parametrize("status", [402, 403])
def test_refused_further_pages_cost_no_first_page(runner, site, status, monkeypatch):
    monkeypatch.setattr("aggregator.fetch.throttle.MAX_BLOCKED", 1)
    paths = [f"{PATH}-at-pier-{letter}" for letter in "abcdefgh"]
    for number, path in enumerate(paths):
        site.put(path, make_html(make_paragraphs(number), f"{path}?page=2"))
        site.responses[f"{path}?page=2"] = MockResponse(b"For members only", status)
    result = crawl(runner, site, paths)
    assert (result.counts.new, result.counts.cut_short) == (len(paths), len(paths))
    assert not [warning for warning in result.warnings if "skipping a host" in warning]


def test_a_gallery_with_a_heading_for_each_slide_may_begin_at_1(runner, site):
    for number, title in enumerate(("Nova Vale on her ferry", "The cabins", "A new bridge"), 1):
        html = make_html(make_paragraphs(number), f"{PATH}/{number + 1}/" if number < 3 else "", title)
        site.put(f"{PATH}/{number}/", html.replace("div>", "article>"))
    crawl(runner, site, [f"{PATH}/1/"])
    assert get_story(runner, site, f"{PATH}/1/").body == body_of(1, 2, 3)


@pytest.mark.parametrize(("count", "is_list_story"), [(2, False), (3, True)])
def test_linked_headlines_are_teasers_if_only_the_last_page_has_them(runner, site, count, is_list_story):
    paths = [*serve(site, "?page={}", count), ""]
    for number in range(2, count + 1):
        texts = make_paragraphs(number)
        cards = "".join(
            f'<section><h3><a href="/a">On how {text[:34]}</a></h3><p>{text}</p></section>' for text in texts
        )
        site.put(paths[number - 1], make_html([], paths[number]).replace("<div>", f"<div>{cards}"))
    result = crawl(runner, site)
    assert (make_paragraphs(count)[1] in get_story(runner, site).body) == is_list_story
    assert any("only teasers" in warning for warning in result.warnings) != is_list_story


CORRECTION = "Correction: An earlier version of this story said that the ferry had carried trains."


@pytest.mark.parametrize("is_rewritten", [False, True])
def test_a_correction_is_noticed_while_the_next_page_fails(runner, site, is_rewritten):
    _, second = serve(site, "?page={}", 2)
    crawl(runner, site)
    texts = [*make_paragraphs(7 if is_rewritten else 1), CORRECTION]
    site.put(PATH, make_html(texts, second), has_validators=False)
    site.responses[second] = MockResponse(b"", 503)
    crawl(runner, site, hours=73)  # the last recheck
    story = get_story(runner, site)
    assert list(story_marks(story)) == ["corrected"]
    assert body_of(1, 2) in [text.body for text in all_revisions(story)]

    site.put(second, make_html(make_paragraphs(2)), has_validators=False)
    crawl(runner, site, hours=145)
    story = get_story(runner, site)
    assert story.body == "\n\n".join([*texts, body_of(2)])
    assert list(story_marks(story)) == ["corrected"]


def test_a_change_without_a_correction_waits_for_the_next_page(runner, site):
    _, second = serve(site, "?page={}", 2)
    crawl(runner, site)
    site.put(PATH, make_html([*make_paragraphs(7), "Update: She has moved in."], second), has_validators=False)
    site.responses[second] = MockResponse(b"", 503)
    crawl(runner, site, hours=2)
    assert get_story(runner, site).body == body_of(1, 2)
