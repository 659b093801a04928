"""Pages as `crawl --since` fetches them, and what the index has after they are processed."""

import random
from contextlib import closing
from dataclasses import replace
from datetime import UTC, datetime, timedelta

from aggregator.config import Config
from aggregator.index import open_index
from aggregator.model import Page, PageRecord
from aggregator.pipeline.writing.backfill_pages import needs_fetch
from aggregator.runs import replay
from aggregator.utils.urls import canonical
from tests.support.archived_pages import FETCHED, write_unfinished_file
from tests.support.changing_outlet import ChangingOutlet
from tests.support.inline_crawl import inline_workers
from tests.support.mock_blog import EVENTS

YEAR_AGO = FETCHED - timedelta(days=365)


def make_dated_page(
    number: int, published: datetime | str | None, *, site: str = "quay", fetched: datetime = FETCHED, **fields: object
) -> Page:
    """Return the page of an invented story. The same number gives the same text, and a string is the date's markup."""
    title = EVENTS[number].make_title(random.Random(number))
    text = "".join(f"<p>{line}</p>" for line in EVENTS[number].make_paragraphs(random.Random(number)))
    date = published.isoformat() if isinstance(published, datetime) else published
    meta = f'<meta property="article:published_time" content="{date}">' if date else ""
    html = f'<html lang="en"><title>{title}</title>{meta}<article><h1>{title}</h1>{text}</article></html>'
    return Page(f"https://{site}.example/news/story-of-the-day-{number}", html.encode(), site, fetched, **fields)


def make_backfilled_page(number: int, published: datetime | str | None, **fields: object) -> Page:
    """Return such a page from a backfill, which by default goes back a year."""
    return make_dated_page(number, published, **{"is_backfill": True, "not_before": YEAR_AGO, **fields})


def process_pages(config: Config, *pages: Page) -> None:
    """Archive the pages as one crawl, and recover it, which sends them through the pipelines."""
    with inline_workers(config):
        replay(config, [write_unfinished_file(config, *pages)])


def backfill_outlet(config: Config, outlet: ChangingOutlet, since: datetime) -> None:
    """Fetch the posts that a backfill has yet to fetch, as if a list without dates had them all."""
    urls = [post.urls[-1] for post in outlet.online]
    with closing(open_index(config.index)) as index:
        records = index.get_pages([canonical(url) for url in urls])
    pages = []
    for url, record in zip(urls, records, strict=True):
        if needs_fetch(record, since):
            status, final_url, html = outlet.respond(url)
            page = Page(final_url, html.encode(), "quay", datetime.now(UTC), status, requested=url)
            pages.append(replace(page, is_backfill=True, not_before=since))
    if pages:
        replay(config, [write_unfinished_file(config, *pages)])


def get_record(config: Config, page: Page) -> PageRecord | None:
    with closing(open_index(config.index)) as index:
        return index.get_pages([page.url])[0]
