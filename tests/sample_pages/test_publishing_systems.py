"""Pages in the markup of publishing systems, each with what it says: the files in `systems/`.

text: a story of `stories.toml` or of the same file, for `$text`. image: empty if no picture is the story's.
caption, credit: of that picture. charset: of the bytes. declared: what the server says of them.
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


def pages() -> Iterator[Any]:
    """Each page with the paragraphs of its story."""
    for file in sorted((DATA_DIR / "systems").glob("*.toml")):
        told = tomllib.loads(file.read_text(encoding="utf-8"))
        texts = {name: story["paragraphs"] for name, story in STORIES.items()} | told.get("texts", {})
        for row in told["page"]:
            yield pytest.param(row, texts[row["text"]], id=f"{file.stem}: {row['name']}")


@pytest.mark.parametrize(("row", "paragraphs"), list(pages()))
def test_a_page_is_read_as_people_see_it(row: Mapping[str, Any], paragraphs: list[str]) -> None:
    language = row.get("language") or STORIES[row["text"]]["language"]
    text = "\n".join(f"<p>{paragraph}</p>" for paragraph in paragraphs)
    markup = f'<!doctype html><html lang="{language}"><head>{row["markup"].replace("$text", text)}</body></html>'
    headers = {"content-type": f"text/html; charset={row['declared']}"} if "declared" in row else {}
    story = extract(
        Reading.open(Page(row["url"], markup.encode(row.get("charset", "utf-8")), "", FETCHED, headers=headers))
    )
    picture = next((one for one in story.media if one.kind == "image"), None)
    found = {
        "title": story.title,
        "authors": list(story.authors),
        "image": story.image or "",
        "caption": picture.caption if picture else "",
        "credit": picture.credit if picture else "",
    }
    assert {name: value for name, value in found.items() if name in row} == {
        name: row[name] for name in found if name in row
    }
    assert [paragraph for paragraph in paragraphs if paragraph not in story.body] == []
