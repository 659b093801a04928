"""Farándula Sur: a Spanish site in Windows-1252. The encoding is declared in the HTML, not in the headers."""

import json
from collections.abc import Iterator
from dataclasses import replace

from aggregator.demo.date_formats import iso
from aggregator.demo.drafts import Draft
from aggregator.demo.rendering import OutletRenderer, Resource

TIMEZONE = "America/Mexico_City"
LISTING_PATH = "/famosos/"
CRAWL_DELAY_S = 0.2  # long enough to be seen in a log, short enough for a demo


def story_path(draft: Draft) -> str:
    """Return the URL path of a story."""
    return f"/famosos/{draft.slug}.html"


def render_site(outlet: OutletRenderer) -> Iterator[Resource]:
    """Yield all responses that the demo outlet Farándula Sur serves."""
    yield outlet.robots(f"Crawl-delay: {CRAWL_DELAY_S}", "Disallow: /buscar")
    yield _render_json_feed(outlet)
    for path, path_template in ((LISTING_PATH, LISTING_PATH + "pagina/{number}/"), ("/", "/pagina/{number}/")):
        for listing in outlet.paginate(path, path_template):
            page = outlet.page(
                listing.path, "farandula_listing.html", listing=listing, story_path=story_path, zone=TIMEZONE
            )
            yield _encode_as_windows_1252(page)
    for draft in outlet.drafts:
        values = {
            "draft": draft,
            "zone": TIMEZONE,
            "story_path": story_path,
            "related": outlet.related_drafts(draft, 3),
        }
        yield _encode_as_windows_1252(outlet.page(story_path(draft), "farandula_story.html", draft.modified, **values))
        yield outlet.picture(draft)


def _encode_as_windows_1252(page: Resource) -> Resource:
    body = page.body.decode().encode("windows-1252", "xmlcharrefreplace")
    return replace(page, body=body, content_type="text/html")


def _render_json_feed(outlet: OutletRenderer) -> Resource:
    items = [
        {
            "id": outlet.origin + story_path(draft),
            "url": f"{outlet.origin}{story_path(draft)}?utm_source=jsonfeed&utm_campaign=lectores",
            "title": draft.title,
            "summary": draft.summary,
            "content_text": draft.summary,
            "date_published": iso(draft.published, TIMEZONE),
            "date_modified": iso(draft.modified, TIMEZONE),
            "authors": [{"name": draft.author}],
            "language": "es",
        }
        for draft in outlet.drafts
    ]
    feed = {
        "version": "https://jsonfeed.org/version/1.1",
        "title": "Farándula Sur",
        "home_page_url": outlet.origin + LISTING_PATH,
        "feed_url": outlet.origin + "/feed.json",
        "language": "es",
        "items": items,
    }
    body = json.dumps(feed, ensure_ascii=False, indent=1).encode()
    return Resource("/feed.json", body, "application/feed+json; charset=utf-8", outlet.last_modified)
