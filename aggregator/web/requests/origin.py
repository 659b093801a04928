"""Protects forms against requests that another site makes a browser send."""

from urllib.parse import urlsplit

from fastapi import HTTPException, Request

from aggregator.web.requests.dependencies import CurrentContext


def require_same_origin(request: Request, context: CurrentContext) -> None:
    """Raise HTTPException 403 if a browser sent the request from another origin.

    This is a FastAPI dependency. Browsers send Sec-Fetch-Site only to https and localhost. Elsewhere Origin
    decides, and it may be that of WEB_ADDRESS, because a proxy may replace the Host header. A request with neither
    header is not from a browser.
    """
    if "sec-fetch-site" in request.headers:
        is_same_origin = request.headers["sec-fetch-site"] in ("same-origin", "none")
    elif "origin" in request.headers:
        own_hosts = {request.url.netloc.lower(), urlsplit(context.config.web_address).netloc.lower()} - {""}
        is_same_origin = request.headers["origin"].partition("://")[2].lower() in own_hosts
    else:
        is_same_origin = True
    if not is_same_origin:
        raise HTTPException(403, "This form was sent by another site")


def is_https(request: Request) -> bool:
    """Return whether the browser that sent a form uses https, even if a proxy doesn't say so."""
    return request.url.scheme == "https" or request.headers.get("origin", "").startswith("https://")
