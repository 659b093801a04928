"""Sample pages in many layouts and languages, their expected fields, and scores for what is extracted from them."""

import re
import tomllib
from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from statistics import fmean

from jinja2 import Environment, FileSystemLoader

from aggregator.drops import Drop
from aggregator.model import Page, Story
from aggregator.reading import Reading
from aggregator.reading.dates import dates
from aggregator.reading.extract import extract
from aggregator.reading.kind import kinds

DATA_DIR = Path(__file__).parents[1] / "sample_pages"
FETCHED = datetime(2026, 11, 20, 12, tzinfo=UTC)
SHINGLE_SIZE = 4  # in words, or in characters for scripts without spaces


@dataclass(frozen=True, slots=True)
class SamplePage:
    """A page and its expected fields. A page whose kind is not "story" has no title, authors, date or body."""

    id: str
    page: Page
    kind: str = "story"
    title: str = ""
    authors: tuple[str, ...] = ()
    published: datetime | None = None
    body: str = ""


@dataclass(frozen=True, slots=True)
class Extraction:
    """The detected kind of a page, and its story unless the page was dropped."""

    kind: str
    story: Story | None


def load_sample_pages() -> Iterator[SamplePage]:
    """Render each page that `pages.toml` lists."""
    layouts = Environment(loader=FileSystemLoader([DATA_DIR / "layouts", DATA_DIR / "others"]), autoescape=True)
    stories = tomllib.loads((DATA_DIR / "stories.toml").read_text(encoding="utf-8"))
    for row in tomllib.loads((DATA_DIR / "pages.toml").read_text(encoding="utf-8"))["page"]:
        story = stories.get(row.get("story"), {})
        name = row.get("layout") or row["other"]
        markup = layouts.get_template(f"{name}.html").render(s=story)
        page = Page(row["url"], markup.encode(), "written", FETCHED)
        if not story:
            yield SamplePage(name, page, row["kind"])
            continue
        body = "\n\n".join(story["paragraphs"])
        yield SamplePage(
            f"{name} {row['story']}", page, "story", story["title"], tuple(story["authors"]), story["published"], body
        )


def extract_page(page: Page) -> Extraction:
    """Extract the story and its dates, and classify the page."""
    try:
        reading = Reading.open(page)
        reading.story = extract(reading)
        reading.story = dates.extract_dates(reading)
        kind = kinds.classify_page(reading)
    except Drop as drop:
        return Extraction(drop.kind, None)
    return Extraction(kind, reading.story)


def score_extractions(extractions: Mapping[str, tuple[SamplePage, Extraction]]) -> dict[str, float]:
    """Return scores from 0 to 1: the accuracy of kind, authors, time and title, and F1 for the body."""
    pairs = list(extractions.values())
    stories = [(expected, actual.story) for expected, actual in pairs if expected.kind == "story"]
    bodies = [_score_text(expected.body, story.body if story else "") for expected, story in stories]
    precision, recall = fmean(pair[0] for pair in bodies), fmean(pair[1] for pair in bodies)
    return {
        "kind": fmean(actual.kind == expected.kind for expected, actual in pairs),
        "body_f1": 2 * precision * recall / (precision + recall) if precision + recall else 0.0,
        "body_p": precision,
        "body_r": recall,
        "authors": fmean(story is not None and story.authors == expected.authors for expected, story in stories),
        "minute": fmean(story is not None and story.published == expected.published for expected, story in stories),
        "title": fmean(story is not None and story.title == expected.title for expected, story in stories),
    }


def _score_text(expected: str, actual: str) -> tuple[float, float]:
    """Return the precision and recall of the extracted text's shingles."""
    expected_shingles, actual_shingles = _count_shingles(expected), _count_shingles(actual)
    shared = (expected_shingles & actual_shingles).total()
    return shared / max(1, actual_shingles.total()), shared / max(1, expected_shingles.total())


def _count_shingles(text: str) -> Counter[tuple[str, ...]]:
    words = re.findall(r"[぀-ヿ一-鿿]|\w+", text)
    return Counter(tuple(words[start : start + SHINGLE_SIZE]) for start in range(len(words) - SHINGLE_SIZE + 1))
