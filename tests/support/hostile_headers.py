"""Routes of the hostile server with oversized, malformed or special headers."""

from tests.support.exchange import HTML, STORY_HTML, Exchange, Handler

ETAG = '"wilma-1"'
LAST_MODIFIED = "Fri, 20 Nov 2026 09:30:00 GMT"


async def many(exchange: Exchange) -> None:
    """A story with 5,000 header lines (`?lines=`)."""
    lines = int(exchange.query.get("lines", 5000))
    await exchange.page(headers=[(f"X-Padding-{number}", "x" * 40) for number in range(lines)])


async def long_line(exchange: Exchange) -> None:
    """A story with one header line of 1 MB (`?mb=`)."""
    await exchange.page(headers=[("X-Padding", "x" * exchange.size_bytes(1))])


async def cookies(exchange: Exchange) -> None:
    """A story with 1,000 cookies (`?lines=`). A later request shows whether the client stored them."""
    lines = int(exchange.query.get("lines", 1000))
    await exchange.page(headers=[("Set-Cookie", f"tracker{number}={'c' * 100}; Path=/") for number in range(lines)])


async def etag(exchange: Exchange) -> None:
    """A story with validators, or 304 if the request has one of them."""
    validators = [("ETag", ETAG), ("Last-Modified", LAST_MODIFIED)]
    if_none_match = exchange.headers.get("if-none-match")
    if_modified_since = exchange.headers.get("if-modified-since")
    if if_none_match == ETAG or (if_none_match is None and if_modified_since == LAST_MODIFIED):
        await exchange.head(304, validators)
        return
    await exchange.page(headers=validators)


async def noindex(exchange: Exchange) -> None:
    """A story whose headers forbid indexing and reserve text and data mining."""
    await exchange.page(headers=[("X-Robots-Tag", "noindex, noarchive"), ("TDM-Reservation", "1")])


async def no_status_line(exchange: Exchange) -> None:
    """Neither status line nor headers: not HTTP at all."""
    await exchange.send(STORY_HTML.encode())


async def bare_newlines(exchange: Exchange) -> None:
    """Header lines that end in a bare newline."""
    body = STORY_HTML.encode()
    head = f"HTTP/1.1 200 OK\nContent-Type: {HTML}\nContent-Length: {len(body)}\nConnection: close\n\n"
    await exchange.send(head.encode() + body)


ROUTES: dict[str, Handler] = {
    "/headers/many": many,
    "/headers/long": long_line,
    "/headers/cookies": cookies,
    "/headers/bare-newlines": bare_newlines,
    "/no-status-line": no_status_line,
    "/etag": etag,
    "/noindex": noindex,
}
