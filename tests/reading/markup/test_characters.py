import pytest

from tests.support.pages import BODY, PARAGRAPHS, extract_story, make_article

EXPECTED_BODY = "\n\n".join(PARAGRAPHS)


@pytest.mark.parametrize("character", ["&shy;", "&#173;", "\u00ad", "\u200b", "&#x200B;", "\u2060", "\u200f"])
def test_soft_hyphens_and_invisible_characters_are_removed_from_words(character: str) -> None:
    assert extract_story(make_article(body=BODY.replace("lighthouse", f"light{character}house"))).body == EXPECTED_BODY


def test_a_zero_width_space_between_thai_words_is_kept() -> None:
    words = "ผมรัก\u200bทะเล"
    assert words in extract_story(make_article(body=f"<p>{words} {words}.</p>{BODY}")).body


@pytest.mark.parametrize(
    ("entity", "character"), [("&amp;#8217;", "’"), ("&amp;ldquo;", "“"), ("&amp;amp;", "&"), ("&amp;#x2019;", "’")]
)
def test_a_double_encoded_entity_is_decoded(entity: str, character: str) -> None:
    markup = make_article(
        body=f"<p>Mira Solano{entity}s boat.</p>{BODY}", head=f"<meta property='og:title' content='A{entity}B'>"
    )
    story = extract_story(markup.replace("<h1>Mira Solano Buys a Lighthouse and Learns to Sail</h1>", ""))
    assert story.body.startswith(f"Mira Solano{character}s boat.")
    assert story.title == f"A{character}B"


def test_a_plain_ampersand_is_kept() -> None:
    story = extract_story(make_article(body=f"{BODY}<p>It belongs to Solano &amp;c; Brandt &amp; sons.</p>"))
    assert "Solano &c; Brandt & sons" in story.body
