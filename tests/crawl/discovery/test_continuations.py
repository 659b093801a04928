"""Which numbered pages continue a story."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from aggregator.config import Config
from aggregator.crawl.discovery.continuations import Continuation, FirstPage, NoContinuation
from aggregator.drops import Drop
from aggregator.model import Page
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from tests.support.paged_story import PATH, TITLE, make_html, make_paragraphs

pytestmark = pytest.mark.usefixtures("small_gazetteer")
FIRST, SECOND = make_paragraphs(1), make_paragraphs(2)
APPENDED, UNRELATED, DOUBTFUL = Continuation(tuple(SECOND), ()), NoContinuation.UNRELATED, NoContinuation.DOUBTFUL
COMMENTS = '<div class="comment-list">' + "".join(f"<p>{text}</p>" for text in SECOND) + "</div>"
DATE = '<meta property="article:published_time" content="2026-11-{}T09:15:00Z">'
CANONICAL = f'<link rel="canonical" href="{PATH}{{}}">'


def read(html, suffix=""):
    page = Page(f"https://news.example{PATH}{suffix}", html.encode(), "news", datetime(2026, 11, 23, tzinfo=UTC))
    try:
        return page, ReadPipeline.of(Config.load()).read(page).story
    except Drop as drop:
        return page, drop.read


PAGES = {
    "same headline": ("-2", make_html(SECOND), APPENDED),
    "numbered headline": ("?page=2", make_html(SECOND, title=f"{TITLE} - Page 2 of 3"), APPENDED),
    "canonical": ("?page=2", make_html(SECOND, title="The second day", head=CANONICAL.format("")), APPENDED),
    "repeated lead": ("?page=2", make_html([FIRST[0], *SECOND]), APPENDED),
    "other headline": ("?page=2", make_html(SECOND, title="The second day"), DOUBTFUL),
    "next post": ("-2", make_html(SECOND, title=f"{TITLE} 2"), UNRELATED),
    "other date": ("-2", make_html(SECOND, head=DATE.format(22)), UNRELATED),
    "own canonical": ("-2", make_html(SECOND, head=CANONICAL.format("-2")), DOUBTFUL),
    "same text": ("?page=2", make_html(FIRST), UNRELATED),
    "story and comments": ("?page=2", make_html(FIRST, after=COMMENTS), UNRELATED),
    "only comments": ("?page=2", make_html((), after=COMMENTS), UNRELATED),
    "unmarked comments": ("?page=2", make_html(FIRST + SECOND), DOUBTFUL),
    "no text": ("?page=2", make_html(()), DOUBTFUL),
}


@pytest.mark.parametrize(("suffix", "html", "expected"), PAGES.values(), ids=PAGES)
def test_a_page_needs_the_headline_or_the_canonical_url_and_new_text(suffix, html, expected):
    first = FirstPage(*read(make_html(FIRST, head=DATE.format(21))))
    assert first.find_continuation(*read(html, suffix), is_in_slug=suffix == "-2") == expected


def test_a_merged_page_has_all_paragraphs_in_order_and_no_others(rng):
    for _ in range(5):
        texts = [make_paragraphs(number)[: rng.randint(1, 3)] for number in range(2, rng.randint(3, 8))]
        html = make_html(FIRST)
        if rng.random() < 0.5:
            html = html.replace("<p>", "").replace("</p>", "<br><br>")
        merged = FirstPage(*read(html)).merge(replace(APPENDED, paragraphs=tuple(text)) for text in texts)
        _, story = read(merged.decode())
        assert story.body.split("\n\n") == [line for text in (FIRST, *texts) for line in text]
