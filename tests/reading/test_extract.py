import json

import pytest

from aggregator.model import Headline, Notice
from aggregator.reading.extract import text_hash
from tests.support.pages import BODY, PARAGRAPHS, TITLE, URL, extract_story, make_article

EXPECTED_BODY = "\n\n".join(PARAGRAPHS)
TRAILING_LINES = (
    "About NoraWrites", "Check Also", "Bridge Town", "The Mayor Opened a Second Bridge in the Rain",
    "The mayor promised a third bridge before the summer, but the town hall …", "Leave a Reply",
)  # fmt: skip


def test_all_fields_are_extracted_from_a_magazine_page() -> None:
    head = (
        '<script type="application/ld+json">{"@type": "NewsArticle", "headline": "'
        + TITLE
        + '", "articleSection": "Music", "publisher": {"@type": "Organization", "name": "The Glitter Post"},'
        '"author": {"@type": "Person", "name": "Ida Falk"}, "datePublished": "2026-11-05T15:45:00Z",'
        '"image": "/boat.jpg"}'
        "</script>"
    )
    story = extract_story(make_article(head=head, before="<p class='byline'>By Ida Falk</p>", language="en-GB"))
    assert story.title == TITLE
    assert story.authors == ("Ida Falk",)
    assert story.body == EXPECTED_BODY
    assert story.section == "Music"
    assert story.language == "en"
    assert story.kind == "story"
    assert story.image == "https://www.glitterpost.example/boat.jpg"
    assert story.publisher == "The Glitter Post"
    assert story.is_free is None
    assert story.text_hash == text_hash(TITLE, EXPECTED_BODY)


@pytest.mark.parametrize(
    ("head", "is_free"),
    [
        ('<script type="application/ld+json">{"@type": "NewsArticle", "isAccessibleForFree": false}</script>', False),
        ('<script type="application/ld+json">{"@type": "NewsArticle", "isAccessibleForFree": "True"}</script>', True),
        ("<meta property='article:content_tier' content='metered'>", False),
        ("<meta property='article:content_tier' content='free'>", True),
    ],
)
def test_is_free_comes_from_the_metadata(head: str, is_free: bool) -> None:
    assert extract_story(make_article(head=head)).is_free is is_free


def test_a_handle_or_a_url_is_not_used_as_the_publisher() -> None:
    head = "<meta name='twitter:site' content='@glitter'><meta name='publisher' content='https://x.example/glitter'>"
    assert extract_story(make_article(head=head)).publisher == "Glitter Post"


def test_the_body_ends_before_the_author_box_teaser_and_reply_form() -> None:
    after = (
        "<div class='post-footer'><h3>About NoraWrites</h3></div><section class='check-also'><h3>Check Also</h3>"
        "<h4><a href='/m'>The Mayor Opened a Second Bridge</a></h4><p>The mayor promised a third bridge …</p></section>"
        "<div id='respond'><h3>Leave a Reply</h3><form><input name='a'></form></div>"
    )
    story = extract_story(make_article(after=after))
    assert story.body == EXPECTED_BODY
    assert story.authors == ("NoraWrites",)


def test_a_story_is_extracted_from_blocks_without_classes() -> None:
    for tag in ("p", "div"):
        lines = (TITLE, *PARAGRAPHS, *TRAILING_LINES)
        story = extract_story("<html><body>" + "".join(f"<{tag}>{line}</{tag}>" for line in lines) + "</body></html>")
        assert story.title == TITLE
        assert story.body == EXPECTED_BODY
        assert story.authors == ("NoraWrites",)


def test_a_story_is_extracted_from_plain_text() -> None:
    story = extract_story("\n\n".join((TITLE, *PARAGRAPHS, *TRAILING_LINES)))
    assert story.title == TITLE
    assert story.body == EXPECTED_BODY
    assert story.authors == ("NoraWrites",)


def test_a_long_first_paragraph_is_not_used_as_the_title() -> None:
    story = extract_story(f"<html><body>{BODY}</body></html>")
    assert story.title == ""
    assert story.body == EXPECTED_BODY


def test_the_first_line_replaces_a_placeholder_title() -> None:
    for placeholder in ("x", "Untitled"):
        lines = "<br>\n".join((TITLE, *PARAGRAPHS, *TRAILING_LINES))
        story = extract_story(f"<html><head><title>{placeholder}</title></head><body>{lines}</body></html>")
        assert story.title == TITLE
        assert story.body == EXPECTED_BODY
        assert story.authors == ("NoraWrites",)


def test_a_one_word_title_is_kept_if_it_is_a_heading_or_the_only_candidate() -> None:
    story = extract_story(f"<html><body><h1>Lighthouse</h1><p>A singer buys one</p>{BODY}</body></html>")
    assert story.title == "Lighthouse"
    story = extract_story(f"<html><head><title>Lighthouse</title></head><body>{BODY}</body></html>")
    assert story.title == "Lighthouse"


def test_the_site_name_is_removed_from_the_title() -> None:
    story = extract_story(make_article(head=f"<meta property='og:title' content='{TITLE} - Glitter Post'>"))
    assert story.title == TITLE


def test_the_title_falls_back_to_the_title_element() -> None:
    markup = (
        f"<html><head><title>Glitter Post | {TITLE}</title><meta property='og:site_name' content='Glitter Post'></head>"
    )
    assert extract_story(f"{markup}<body>{BODY}</body></html>").title == TITLE


def test_the_text_hash_ignores_case_accents_and_punctuation() -> None:
    assert text_hash("Zoë’s Day", "A  b.") == text_hash("ZOE s day!", "a, b")
    assert text_hash("One", "two") != text_hash("One", "three")


def test_a_data_uri_is_not_used_as_the_image() -> None:
    story = extract_story(make_article(head="<meta property='og:image' content='data:image/png;base64,xx'>"))
    assert story.image is None


def test_the_language_is_detected_if_none_is_declared() -> None:
    assert extract_story(f"<html><body><h1>{TITLE}</h1>{BODY}</body></html>", url=URL).language == "en"


def test_the_body_falls_back_to_structured_data() -> None:
    data = json.dumps({"@type": "NewsArticle", "articleBody": " ".join(PARAGRAPHS)})
    head = f"<script type='application/ld+json'>{data}</script>"
    markup = f"<html><head><title>{TITLE}</title>{head}</head><body><h1>{TITLE}</h1><div id='app'></div></body></html>"
    assert PARAGRAPHS[-1] in extract_story(markup).body


def test_a_story_without_p_tags_is_preferred_to_a_long_teaser() -> None:
    teaser = (
        "<article><p>"
        + "A teaser of the week tells of a dog and of a town where nobody sleeps. " * 7
        + "</p></article>"
    )
    story = "".join(f"<div class='x'><span>{paragraph}</span></div>" for paragraph in PARAGRAPHS * 2)
    assert all(
        paragraph in extract_story(f"<html><body>{teaser}<div>{story}</div></body></html>").body
        for paragraph in PARAGRAPHS
    )


@pytest.mark.parametrize(
    "parts",
    [
        {"after": "<p>An earlier version of this article named another harbour.</p>"},
        {"after": "<footer class='correction'>An earlier version of this article named another harbour.</footer>"},
        {"before": "<div id='editors-note'>An earlier version of this article named another harbour.</div>"},
        {"body": f"{BODY}<p>An earlier version of this article named another harbour.</p>"},
    ],
)
def test_a_correction_notice_is_found_anywhere_in_the_article(parts: dict[str, str]) -> None:
    story = extract_story(make_article(**parts))
    assert story.notices == (Notice("correction", "An earlier version of this article named another harbour."),)


def test_a_notice_in_the_comments_is_ignored() -> None:
    story = extract_story(make_article(after="<div class='comments'><p>Correction: it was Friday.</p></div>"))
    assert story.notices == ()


def test_a_notice_that_is_removed_from_the_body_is_still_recorded() -> None:
    story = extract_story(make_article(after="<p>This story has been updated with a word of the mayor.</p>"))
    assert story.body == EXPECTED_BODY
    assert [notice.kind for notice in story.notices] == ["update"]


@pytest.mark.parametrize("declared", ["x-default", "{{ lang }}", "german"])
def test_an_invalid_language_code_falls_back_to_the_next_declaration(declared: str) -> None:
    markup = make_article(head="<meta property='og:locale' content='ga_IE'>", language=declared)
    assert extract_story(markup).language == "ga"


@pytest.mark.parametrize(
    ("head", "expected"),
    [
        (
            "<meta name='copyright' content='Lantern Holdings'><meta property='og:site_name' content='Lantern'>",
            "Lantern",
        ),
        ("<meta name='application-name' content='Our app'><meta property='og:site_name' content='Lantern'>", "Lantern"),
        (
            "<meta name='publisher' content='© 2026 Lantern Holdings'><meta name='application-name' content='Lantern'>",
            "Lantern",
        ),
        ("<meta name='dc.publisher' content='Lantern Holdings. All rights reserved.'>", None),
        ("<meta name='copyright' content='Lantern Holdings'>", None),
        ("<meta property='og:site_name' content='Lantern©'>", "Lantern©"),
    ],
)
def test_the_publisher_is_the_name_of_the_site_and_no_copyright_notice(head: str, expected: str | None) -> None:
    assert extract_story(f"<html><head>{head}</head><body><h1>{TITLE}</h1>{BODY}</body></html>").publisher == expected


@pytest.mark.parametrize(
    ("declared", "expected"),
    [
        ("Lantern | All the gossip", "Lantern"),
        (f"{TITLE} - Lantern", "Lantern"),
        ("Wick - Flame", "Wick - Flame"),
    ],
)
def test_the_publisher_has_no_slogan_or_headline_beside_its_name(declared: str, expected: str) -> None:
    head = f'<meta property="og:site_name" content="{declared}"><meta name="application-name" content="lantern">'
    assert extract_story(f"<html><head>{head}</head><body><h1>{TITLE}</h1>{BODY}</body></html>").publisher == expected


@pytest.mark.parametrize(
    "name",
    [
        "Odalys Merrowick<span popover='hint'>Singer, 41</span>",
        "<button popovertarget='card'>Odalys Merrowick</button><span id='card' popover>Singer, 41</span>",
        f"Odalys Merrowick<span popover='auto'>{'She was once a baker. ' * 20}</span>",
        "<span popover='Singer, 41'>Odalys Merrowick</span>",
    ],
)
def test_a_popover_is_no_part_of_the_sentence(name: str) -> None:
    story = extract_story(make_article(f"{BODY}<p>The captain says that {name} has paid for the mooring.</p>"))
    assert story.body.endswith("The captain says that Odalys Merrowick has paid for the mooring.")


@pytest.mark.parametrize(
    ("head", "expected"), [("", "Food & Drink"), ("<meta property='article:section' content='Music'>", "Music")]
)
def test_the_category_in_the_feed_is_the_section_unless_the_page_names_one(head: str, expected: str) -> None:
    entry = Headline(TITLE, section="Food &amp; Drink")
    assert extract_story(make_article(head=head), headline=entry).section == expected
