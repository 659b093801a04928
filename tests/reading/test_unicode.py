"""Extraction from pages that contain every character of the first two Unicode planes."""

import pytest

from tests.support.pages import BODY, PARAGRAPHS, extract_story, make_article

STEP = 0x4000
SURROGATES = range(0xD800, 0xE000)


@pytest.mark.parametrize("first", range(0, 0x20000, STEP))
def test_no_character_breaks_extraction(first: int) -> None:
    letters = [chr(code) for code in range(first, first + STEP) if code not in SURROGATES and chr(code) not in "<>&\"'"]
    names = "".join(f"<span class='byline'>By Ida{letter}a Falk{letter}</span>" for letter in letters[:: STEP // 30])
    words = "".join(f"<p>{''.join(letters[start : start + 300])}</p>" for start in range(0, len(letters), 300))
    header = f"{names}<time>{''.join(letters[:30])} November 5, 2026</time>"
    assert PARAGRAPHS[1] in extract_story(make_article(body=BODY + words, before=header)).body
