"""Keeps the URL, site and date of a story's page where a spider or a pipeline has replaced them.

Readers are shown the project's values. But those don't say where a page was fetched, or whether it has a date, which
takedowns and the rules about posts need to know. A fetch that was stored before version 0.12 has no such record.

Rechecks, AMP and numbered pages, and the statistics of a crawl use the page's URL and site. Takedowns and `search=no`
use both the page's values and the shown ones, and a takedown scans all stories for them. A move without a redirect
needs two stories that show the same site, because one spider may store the copies of several outlets.

If a spider makes two stories of one page, the second is stored under the `url` that the spider has set. That story is
not marked as removed if the page disappears.
"""

from dataclasses import replace

from aggregator.model import HEADLINE, ExtractedDate, Fetch, Page, Story


def record_origin(story: Story, page: Page) -> Story:
    """Return a page's story with the URL and the site of that page in its fetch, if the story shows others."""
    url = "" if story.url == page.url else page.url
    if url and story.kind == HEADLINE:  # the request may have ended at a wall, whose URL is not the story's
        url = "" if story.url == page.requested else story.canonical_url
    site = "" if story.site == page.site else page.site
    return _with_last_fetch(story, replace(last_fetch(story), page_url=url, page_site=site))


def record_extracted_date(story: Story, date: ExtractedDate | None) -> Story:
    """Return the story with the date that its spider has replaced in its fetch."""
    return _with_last_fetch(story, replace(last_fetch(story), extracted_date=date))


def record_brief(story: Story, is_brief: bool) -> Story:
    """Return the story with `is_brief` in its fetch."""
    return _with_last_fetch(story, replace(last_fetch(story), is_brief=is_brief))


def record_misread(story: Story, is_misread: bool) -> Story:
    """Return the story with `is_misread` in its fetch."""
    return _with_last_fetch(story, replace(last_fetch(story), is_misread=is_misread))


def page_url(story: Story) -> str:
    """Return the URL at which the story was last fetched."""
    return last_fetch(story).page_url or story.url


def page_site(story: Story) -> str:
    """Return the site whose spider has last fetched the story."""
    return last_fetch(story).page_site or story.site


def with_extracted_date(story: Story) -> Story:
    """Return the story with the date that it would have if its spider had set none."""
    date = last_fetch(story).extracted_date
    if date is None:
        return story
    return replace(story, published=date.published, published_source=date.source, published_precision=date.precision)


def last_fetch(story: Story) -> Fetch:
    """Return the record of the fetch at the time `story.fetched`. It is blank if the story has none yet."""
    blank = Fetch(story.fetched, story.text_hash, story.notices)
    return next((fetch for fetch in story.fetches if fetch.at == story.fetched), blank)


def _with_last_fetch(story: Story, fetch: Fetch) -> Story:
    if fetch == last_fetch(story):
        return story
    others = [other for other in story.fetches if other.at != fetch.at]
    return replace(story, fetches=(*others, fetch))
