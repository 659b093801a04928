"""Extraction from pages in the markup of common publishing systems. The cases are in `systems/`.

In a case, `text` names the story that replaces `$text`, from `stories.toml` or from the same file. `image`, `caption`
and `credit` describe the story's picture; `image` is empty if there is none. `charset` is the page's encoding, and
`declared` the charset in its Content-Type header.
"""

import tomllib
from collections.abc import Iterator, Mapping
from typing import Any

import pytest

from aggregator.model import Page
from aggregator.reading import Reading
from aggregator.reading.extract import extract
from tests.support.sample_pages import DATA_DIR, FETCHED

STORIES = tomllib.loads((DATA_DIR / "stories.toml").read_text(encoding="utf-8"))


def load_cases() -> Iterator[Any]:
    """Yield each case with the paragraphs of its story."""
    for file in sorted((DATA_DIR / "systems").glob("*.toml")):
        cases = tomllib.loads(file.read_text(encoding="utf-8"))
        texts = {name: story["paragraphs"] for name, story in STORIES.items()} | cases.get("texts", {})
        for case in cases["page"]:
            yield pytest.param(case, texts[case["text"]], id=f"{file.stem}: {case['name']}")


@pytest.mark.parametrize(("case", "paragraphs"), list(load_cases()))
def test_the_expected_fields_and_all_paragraphs_are_extracted(case: Mapping[str, Any], paragraphs: list[str]) -> None:
    language = case.get("language") or STORIES[case["text"]]["language"]
    text = "\n".join(f"<p>{paragraph}</p>" for paragraph in paragraphs)
    markup = f'<!doctype html><html lang="{language}"><head>{case["markup"].replace("$text", text)}</body></html>'
    headers = {"content-type": f"text/html; charset={case['declared']}"} if "declared" in case else {}
    story = extract(
        Reading.open(Page(case["url"], markup.encode(case.get("charset", "utf-8")), "", FETCHED, headers=headers))
    )
    picture = next((media for media in story.media if media.kind == "image"), None)
    actual = {
        "title": story.title,
        "authors": list(story.authors),
        "image": story.image or "",
        "caption": picture.caption if picture else "",
        "credit": picture.credit if picture else "",
    }
    expected = {name: case[name] for name in actual if name in case}
    assert {name: actual[name] for name in expected} == expected
    assert [paragraph for paragraph in paragraphs if paragraph not in story.body] == []
