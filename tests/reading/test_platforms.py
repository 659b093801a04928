"""Markup of live blogs, Next.js and newsletter platforms, and paragraphs that are links."""

import json

import pytest

from aggregator.drops import LoginWall
from aggregator.reading.byline.authors import parse_names
from tests.support.pages import BODY, PARAGRAPHS, TITLE, extract_author_names, extract_story, make_article

STORY = {"@type": "NewsArticle", "headline": TITLE, "author": {"@type": "Person", "name": "Ida Falk"}}
PAYWALL = "<div><h2>This post is for paying subscribers only</h2><a href='/join'>Subscribe now</a></div>"
SHORT_SENTENCE = "Her two sisters were there to watch him do it."
SENTENCE = "On Friday the harbour master, who has run the quay for thirty years, signed the papers for the new mooring."


def make_paragraphs(*texts: str) -> str:
    return "".join(f"<p>{text}</p>" for text in texts)


def test_the_author_of_a_live_blog_is_not_taken_from_an_entry() -> None:
    entry = {"@type": "BlogPosting", "articleBody": "It rains.", "author": {"@type": "Person", "name": "Jonas Lind"}}
    blog = STORY | {"@context": "https://schema.org", "@type": "LiveBlogPosting", "liveBlogUpdate": [entry]}
    authors = extract_author_names(make_article(head=f"<script type='application/ld+json'>{json.dumps(blog)}</script>"))
    assert authors == ("Ida Falk",)


@pytest.mark.parametrize(
    "content", [{"children": json.dumps(STORY)}, {"dangerouslySetInnerHTML": {"__html": json.dumps(STORY)}}]
)
def test_json_ld_that_a_script_adds_is_read(content: dict[str, object]) -> None:
    payload = json.dumps([0, {"type": "application/ld+json", **content}])
    assert extract_author_names(make_article(head=f"<script>self.__next_s.push({payload})</script>")) == ("Ida Falk",)


@pytest.mark.parametrize(
    ("line", "names"),
    [
        ("By Ida Falk For Glitter Post and Jonas Lind For Glitter Post", ("Ida Falk", "Jonas Lind")),
        ("By Ida Falk for Town and Country Magazine", ("Ida Falk",)),
    ],
)
def test_a_coauthor_may_follow_the_outlet_of_the_first_author(line: str, names: tuple[str, ...]) -> None:
    assert parse_names(line) == names


def test_a_linked_sentence_between_paragraphs_is_part_of_the_body() -> None:
    body = make_paragraphs(PARAGRAPHS[0], f"<a href='/earlier'>{SENTENCE}</a>", SHORT_SENTENCE, *PARAGRAPHS[1:])
    assert SENTENCE in extract_story(make_article(body)).body


def test_a_linked_headline_between_paragraphs_is_removed() -> None:
    body = make_paragraphs(PARAGRAPHS[0], f"<a href='/earlier'>{SENTENCE[:-1]}</a>", *PARAGRAPHS[1:])
    assert "new mooring" not in extract_story(make_article(body)).body


def test_an_embedded_post_inside_a_link_is_kept_as_extra_text() -> None:
    post = "<div class='tweet'><a href='https://posts.example/1'><div class='tweet-text'>I bought it.</div></a></div>"
    assert extract_story(make_article(BODY + post)).extra_text == "I bought it."


def test_a_post_that_ends_at_a_paywall_is_not_free() -> None:
    story = extract_story(make_article(BODY + make_paragraphs(*(f"{SENTENCE} {n}." for n in range(6))), after=PAYWALL))
    assert story.is_free is False


def test_a_short_preview_before_a_paywall_is_dropped() -> None:
    with pytest.raises(LoginWall):
        extract_story(make_article(make_paragraphs(PARAGRAPHS[0]), after=PAYWALL))


def test_a_hidden_paywall_is_ignored() -> None:
    assert extract_story(make_article(after=f"<div hidden>{PAYWALL}</div>")).is_free is None
