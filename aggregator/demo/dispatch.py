"""The Limelight Dispatch: a news site with JSON-LD, live blogs, galleries, and sitemaps for news and its archive."""

import gzip
import json
from collections.abc import Iterator
from dataclasses import replace
from datetime import timedelta
from typing import Any

from markupsafe import Markup

from aggregator.demo.date_formats import iso
from aggregator.demo.drafts import Draft, DraftBlock
from aggregator.demo.rendering import OutletRenderer, Resource

TIMEZONE = "America/New_York"
LISTING_PATH = "/celebrity"
NEWS_SITEMAP_MAX_AGE = timedelta(hours=48)  # the limit in the specification of news sitemaps
SCHEMA_TYPES = {"story": "NewsArticle", "live": "LiveBlogPosting", "gallery": "NewsArticle"}
PATH_PREFIXES = {"story": "news", "live": "live", "gallery": "gallery"}
TEXTLESS_GALLERY_PATH = "/gallery/meridian-awards-every-look-90017"
LOGIN_WALL_PATH = "/members/the-private-island-diaries-90042"


def story_path(draft: Draft) -> str:
    """Return the URL path of a story, with its number at the end."""
    return f"/{PATH_PREFIXES[draft.kind]}/{draft.slug}-{draft.number}"


def render_site(outlet: OutletRenderer) -> Iterator[Resource]:
    """Yield all responses that the demo outlet The Limelight Dispatch serves."""
    index_path, news_path, archive_path = "/sitemap-index.xml", "/sitemaps/news.xml", "/sitemaps/archive.xml.gz"
    yield outlet.robots("Disallow: /account/", "", f"Sitemap: {outlet.origin}{index_path}")
    yield outlet.xml(
        "/atom.xml", "atom.xml", "application/atom+xml; charset=utf-8", drafts=outlet.drafts[:12], story_path=story_path
    )
    yield outlet.xml(index_path, "sitemap_index.xml", children=(news_path, archive_path))
    recent = [draft for draft in outlet.drafts if outlet.now - draft.published <= NEWS_SITEMAP_MAX_AGE]
    yield outlet.xml(news_path, "sitemap_news.xml", drafts=recent, story_path=story_path, zone=TIMEZONE)
    entries = [(story_path(draft), draft.modified) for draft in outlet.drafts]
    entries += [(TEXTLESS_GALLERY_PATH, outlet.last_modified), (LOGIN_WALL_PATH, outlet.last_modified)]
    uncompressed = outlet.xml(archive_path, "sitemap.xml", "application/gzip", entries=entries)
    yield replace(uncompressed, body=gzip.compress(uncompressed.body, mtime=0))  # mtime=0 makes the bytes reproducible
    for path, path_template in ((LISTING_PATH, LISTING_PATH + "?page={number}"), ("/", "/?page={number}")):
        for listing in outlet.paginate(path, path_template):
            yield outlet.page(
                listing.path, "dispatch_listing.html", listing=listing, story_path=story_path, zone=TIMEZONE
            )
    for draft in outlet.drafts:
        yield outlet.page(
            story_path(draft),
            "dispatch_story.html",
            draft.modified,
            draft=draft,
            zone=TIMEZONE,
            story_path=story_path,
            json_ld=render_json_ld(outlet, draft),
            related=outlet.related_drafts(draft, 4),
        )
        yield outlet.picture(draft)
    yield outlet.page(TEXTLESS_GALLERY_PATH, "dispatch_pictures.html", drafts=outlet.drafts[:9])
    yield outlet.page(LOGIN_WALL_PATH, "dispatch_wall.html")


def render_json_ld(outlet: OutletRenderer, draft: Draft) -> Markup:
    """Return the JSON-LD of a story, escaped for a script element."""
    url = outlet.origin + story_path(draft)
    publisher = {"@id": outlet.origin + "/#organization"}
    names = [name for name in draft.author.split(" and ") if name]
    authors = [{"@type": "Person", "name": name, "url": f"{outlet.origin}/staff/{_slug(name)}"} for name in names]
    if draft.agency:
        authors = [{"@type": "Organization", "name": draft.agency}]
    story: dict[str, Any] = {
        "@type": SCHEMA_TYPES[draft.kind],
        "@id": url + "#article",
        "mainEntityOfPage": {"@type": "WebPage", "@id": url},
        "headline": draft.title,
        "description": draft.summary,
        "datePublished": iso(draft.published, TIMEZONE),
        "dateModified": iso(draft.modified, TIMEZONE),
        "author": authors,
        "publisher": publisher,
        "articleSection": draft.section,
        "keywords": list(draft.hints),
        "inLanguage": "en-US",
        "isAccessibleForFree": True,
        "image": [f"{outlet.origin}/media/{draft.slug}.svg"],
    }
    if draft.kind == "live":
        story |= {
            "coverageStartTime": iso(draft.published, TIMEZONE),
            "liveBlogUpdate": _live_blog_updates(draft.blocks),
        }
    organization = {
        "@type": "NewsMediaOrganization",
        **publisher,
        "name": "The Limelight Dispatch",
        "url": outlet.origin,
    }
    breadcrumbs = {
        "@type": "BreadcrumbList",
        "itemListElement": [
            {"@type": "ListItem", "position": 1, "name": "Celebrity", "item": outlet.origin + LISTING_PATH}
        ],
    }
    text = json.dumps(
        {"@context": "https://schema.org", "@graph": [organization, breadcrumbs, story]}, ensure_ascii=False
    )
    return Markup(text.replace("<", "\\u003c"))  # a "</script>" in a title must not end the element


def _live_blog_updates(blocks: tuple[DraftBlock, ...]) -> list[dict[str, Any]]:
    updates: list[dict[str, Any]] = []
    for block in blocks:
        if block.kind == "entry" and block.at:
            updates.append(
                {
                    "@type": "BlogPosting",
                    "headline": block.text,
                    "datePublished": iso(block.at, TIMEZONE),
                    "articleBody": "",
                }
            )
        elif updates:
            updates[-1]["articleBody"] = f"{updates[-1]['articleBody']} {block.text}".strip()
    return updates


def _slug(name: str) -> str:
    return name.lower().replace(" ", "-")
