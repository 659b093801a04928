"""Serves the static files, robots.txt, and redirects from the paths where programs expect feeds and icons."""

from fastapi import APIRouter, Request, Response
from fastapi.responses import PlainTextResponse, RedirectResponse

from aggregator.web.html.rendering import ICON, KEYS_SCRIPT, STYLE, SUGGEST_SCRIPT

router = APIRouter(include_in_schema=False)
ROBOTS = "User-agent: *\nDisallow: /api/\nDisallow: /search\n"  # /feeds stays open, because feed readers obey it too
WELL_KNOWN_PATHS = {
    "/favicon.ico": "/icon.svg",
    "/feed": "/feeds/search.atom",
    "/feeds": "/feeds/search.atom",
    "/atom.xml": "/feeds/search.atom",
    "/feed.xml": "/feeds/search.rss",
    "/rss": "/feeds/search.rss",
    "/rss.xml": "/feeds/search.rss",
    "/feed.json": "/feeds/search.json",
}
IMMUTABLE = {"Cache-Control": "public, max-age=31536000, immutable"}  # pages add a hash of the files to their URLs


@router.get("/style.css")
def style() -> Response:
    """Serve the style sheet of all pages."""
    return Response(STYLE, media_type="text/css", headers=IMMUTABLE)


@router.get("/suggest.js")
def script() -> Response:
    """Serve the script for suggestions under the search box."""
    return Response(SUGGEST_SCRIPT, media_type="text/javascript", headers=IMMUTABLE)


@router.get("/keys.js")
def keys() -> Response:
    """Serve the script for keyboard shortcuts, menus, stars and the reader's time zone."""
    return Response(KEYS_SCRIPT, media_type="text/javascript", headers=IMMUTABLE)


@router.get("/icon.svg")
def icon() -> Response:
    """Serve the favicon."""
    return Response(ICON, media_type="image/svg+xml", headers=IMMUTABLE)


@router.get("/robots.txt")
def robots() -> PlainTextResponse:
    """Serve robots.txt, which keeps crawlers out of the endless URL spaces: searches and the API."""
    return PlainTextResponse(ROBOTS)


def redirect_well_known(request: Request) -> Response:
    """Redirect from one of WELL_KNOWN_PATHS."""
    return RedirectResponse(WELL_KNOWN_PATHS[request.url.path])


for _path in WELL_KNOWN_PATHS:
    router.add_api_route(_path, redirect_well_known)
