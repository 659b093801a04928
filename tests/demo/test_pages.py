"""The demo's pages imitate the markup and the pitfalls of real sites."""

import json
import re
from dataclasses import replace

import pytest

from aggregator.demo import dispatch, scoopster
from aggregator.demo.drafts import Draft, DraftBlock
from aggregator.demo.glimmer import story_path
from aggregator.demo.outlets import SITE_RENDERERS, DemoOutlets
from aggregator.demo.rendering import OutletRenderer
from tests.support.demo_client import NOW, fetch_story_page, fetch_text, get_visible_text, xpath_strings

MAIN_SLUG = "odessa-quill-endlessly-patient-marlo-vance-mayor"


def filter_drafts(drafts: tuple[Draft, ...], outlet: str) -> list[Draft]:
    return [draft for draft in drafts if draft.outlet == outlet]


def parse_json_ld(page: str) -> dict[str, object]:
    (raw,) = xpath_strings(page, "//script[@type='application/ld+json']/text()")
    (story,) = (node for node in json.loads(raw)["@graph"] if "headline" in node)
    assert isinstance(story, dict)
    return story


def test_every_story_page_contains_its_title_and_full_text(outlets: DemoOutlets, drafts: tuple[Draft, ...]) -> None:
    for draft in drafts:
        page_text = get_visible_text(fetch_story_page(outlets, draft))
        assert draft.title in page_text
        for block in draft.blocks:
            assert block.text.upper() in page_text.upper(), draft.slug


@pytest.mark.parametrize("outlet", list(SITE_RENDERERS))
def test_no_page_loads_from_another_host(outlets: DemoOutlets, outlet: str) -> None:
    for page in outlets.resources(outlet):
        if page.content_type.startswith("text/html") and page.body:
            source = page.body.decode("windows-1252" if outlet == "farandula" else "utf-8")
            urls = xpath_strings(source, "//@src | //link[not(@rel='canonical')]/@href")
            assert all(url.startswith(("/", "data:", outlets.url(outlet))) for url in urls)
            assert not xpath_strings(source, "//script[not(@type)]")


def test_every_picture_that_a_story_shows_exists(outlets: DemoOutlets, drafts: tuple[Draft, ...]) -> None:
    for draft in drafts:
        paths = set(re.findall(r'src="([^"]+)"', fetch_story_page(outlets, draft)))
        assert paths <= {page.path for page in outlets.resources(draft.outlet)}


def test_the_magazine_surrounds_its_story_with_boilerplate(outlets: DemoOutlets, drafts: tuple[Draft, ...]) -> None:
    page = fetch_text(outlets, "glimmer", f"/celebrity/{MAIN_SLUG}/")
    page_text = get_visible_text(page)
    for phrase in ("About Polly Harrow", "Check Also", "Related Articles", "Leave a Reply", "newsletter", "Pin it"):
        assert phrase in page_text
    (teaser,) = xpath_strings(page, "//*[@id='check-also-box']//h2/a/text()")
    (teaser_draft,) = (draft for draft in filter_drafts(drafts, "glimmer") if draft.title == teaser)
    assert not set(teaser_draft.hints) & {"Odessa Quill", "Marlo Vance"}


def test_the_main_story_uses_short_names_and_cites_two_papers(drafts: tuple[Draft, ...]) -> None:
    (draft,) = (draft for draft in drafts if draft.slug == MAIN_SLUG)
    body = " ".join(block.text for block in draft.blocks)
    for phrase in ("Vance, 43", "her husband", "an insider told Velvet magazine", "The Morning Ledger’s source said"):
        assert phrase in body
    assert draft.author == "Polly Harrow"


def test_the_amp_version_names_the_story_as_canonical_and_has_the_same_text(
    outlets: DemoOutlets, drafts: tuple[Draft, ...]
) -> None:
    for draft in filter_drafts(drafts, "glimmer"):
        amp = fetch_text(outlets, "glimmer", story_path(draft) + "amp/")
        assert xpath_strings(amp, "//link[@rel='canonical']/@href") == [outlets.url("glimmer", story_path(draft))]
        paragraphs = xpath_strings(amp, "//div[@class='amp-wp-article-content']//*[self::p or self::h2]/text()")
        assert paragraphs == [block.text for block in draft.blocks]
        assert xpath_strings(fetch_story_page(outlets, draft), "//link[@rel='amphtml']/@href") == [
            outlets.url("glimmer", story_path(draft) + "amp/")
        ]


def test_the_news_site_has_date_and_author_in_json_ld(outlets: DemoOutlets, drafts: tuple[Draft, ...]) -> None:
    (draft,) = (draft for draft in filter_drafts(drafts, "dispatch") if draft.slug.startswith("marlo-vance"))
    story = parse_json_ld(fetch_story_page(outlets, draft))
    assert story["@type"] == "NewsArticle"
    assert story["datePublished"] == "2026-11-22T18:48:00-05:00"
    assert story["dateModified"] == "2026-11-22T23:54:00-05:00"
    authors = story["author"]
    assert isinstance(authors, list)
    assert [author["name"] for author in authors] == ["Harriet Osei-Lund", "Mats Corwin"]


def test_the_author_of_a_wire_copy_is_its_agency(outlets: DemoOutlets, drafts: tuple[Draft, ...]) -> None:
    (draft,) = (draft for draft in filter_drafts(drafts, "dispatch") if draft.slug.startswith("juniper-hale"))
    assert parse_json_ld(fetch_story_page(outlets, draft))["author"] == [
        {"@type": "Organization", "name": "Harbour Wire"}
    ]


def test_the_live_blog_dates_every_entry(outlets: DemoOutlets, drafts: tuple[Draft, ...]) -> None:
    (draft,) = (draft for draft in drafts if draft.kind == "live")
    story = parse_json_ld(fetch_story_page(outlets, draft))
    updates = story["liveBlogUpdate"]
    assert story["@type"] == "LiveBlogPosting"
    assert isinstance(updates, list)
    assert len(updates) == 6
    times = [update["datePublished"] for update in updates]
    assert times == sorted(times, reverse=True)
    assert all(len(update["articleBody"]) > 50 for update in updates)


def test_a_title_is_escaped(drafts: tuple[Draft, ...]) -> None:
    hostile_drafts = tuple(
        replace(
            draft,
            title="</script><script>alert(1)</script>",
            author='"><img src=x onerror=alert(1)>',
            summary="<script>alert(2)</script>",
            caption="'\"><script>alert(3)</script>",
            hints=("<script>alert(4)</script>",),
            blocks=(
                DraftBlock("text", "<script>alert(5)</script>"),
                DraftBlock("heading", "<script>alert(6)</script>"),
            ),
        )
        for draft in drafts
    )
    for name, render_site in SITE_RENDERERS.items():
        for page in render_site(OutletRenderer(name, "http://127.0.0.1:1", NOW, hostile_drafts)):
            is_markup = "html" in page.content_type or "xml" in page.content_type
            assert not is_markup or b"<script>alert" not in page.body, page.path
            assert not is_markup or b"<img src=x" not in page.body, page.path


def test_the_tabloid_has_date_and_author_only_in_visible_text(outlets: DemoOutlets, drafts: tuple[Draft, ...]) -> None:
    for draft in filter_drafts(drafts, "scoopster"):
        page = fetch_story_page(outlets, draft)
        assert not re.search(r"ld\+json|<meta property|<time|datetime=|itemprop", page)
        assert re.search(rf"By (?:<b>)?{draft.author or draft.agency}", page)
        assert re.search(r"\| (?:\d+ hours? ago|Nov\. \d+, 2026 \d+:\d\d [AP]M EST)", page)
        assert "READ MORE:" in page


def test_the_spanish_site_uses_windows_1252_without_a_charset_header(
    outlets: DemoOutlets, drafts: tuple[Draft, ...]
) -> None:
    for draft in filter_drafts(drafts, "farandula"):
        (page,) = (page for page in outlets.resources("farandula") if page.path.endswith(f"/{draft.slug}.html"))
        assert page.content_type == "text/html"
        assert "á".encode("windows-1252") in page.body
        with pytest.raises(UnicodeDecodeError):
            page.body.decode()
        assert " de noviembre de 2026, " in page.body.decode("windows-1252")


@pytest.mark.parametrize(
    ("outlet", "path", "phrase"),
    [
        ("glimmer", "/celebrity/a-story-that-was-taken-down/", "nothing was found"),
        ("glimmer", "/tag/odessa-quill/", "Read More"),
        ("glimmer", "/about/", "invented"),
        ("dispatch", dispatch.TEXTLESS_GALLERY_PATH, "(1/9)"),
        ("dispatch", dispatch.LOGIN_WALL_PATH, "Sign in to keep reading"),
        ("scoopster", scoopster.SOFT_404_PATH, "NOT FOUND"),
        ("scoopster", scoopster.QUIZ_PATH, "How well do you know"),
    ],
)
def test_non_story_pages_have_status_200(outlets: DemoOutlets, outlet: str, path: str, phrase: str) -> None:
    assert phrase in get_visible_text(fetch_text(outlets, outlet, path))
