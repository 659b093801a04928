"""Routes of the hostile server that hang, reset the connection or return an error, either once or always."""

import asyncio
import time
from email.utils import formatdate

from tests.support.exchange import HTML, STORY_HTML, Exchange, Handler


async def _send_half_a_story(exchange: Exchange) -> None:
    body = STORY_HTML.encode()
    await exchange.head(200, [("Content-Type", HTML), ("Content-Length", str(len(body)))])
    await exchange.send(body[: len(body) // 2])


async def hang_before_headers(exchange: Exchange) -> None:
    """Accept the request and never respond."""
    await exchange.hang()


async def hang_in_body(exchange: Exchange) -> None:
    """Send half a story, then hang."""
    await _send_half_a_story(exchange)
    await exchange.hang()


async def reset(exchange: Exchange) -> None:
    """Reset the connection without a response."""
    exchange.reset()


async def reset_in_body(exchange: Exchange) -> None:
    """Send half a story, then reset the connection."""
    await _send_half_a_story(exchange)
    exchange.reset()


def fail_once(handler: Handler) -> Handler:
    """Return a handler that passes the first request to *handler*, and serves a story after that."""

    async def first_only(exchange: Exchange) -> None:
        await (handler(exchange) if exchange.number == 1 else exchange.page())

    return first_only


async def retry_after(exchange: Exchange) -> None:
    """Reject the first `?times=` requests (default 1) with a Retry-After header, then serve a story.

    Options: `?status=` (429), `?after=` in seconds (1), and `?as=date` for an HTTP date in place of seconds.
    """
    if exchange.number > int(exchange.query.get("times", 1)):
        await exchange.page()
        return
    after_s = int(exchange.query.get("after", 1))
    is_date = exchange.query.get("as") == "date"
    value = formatdate(time.time() + after_s, usegmt=True) if is_date else str(after_s)
    await exchange.page("Slow down.", int(exchange.query.get("status", 429)), headers=[("Retry-After", value)])


async def status(exchange: Exchange) -> None:
    """Respond with the status in the path: /status/410."""
    await exchange.page("<h1>No.</h1>", int(exchange.path.rsplit("/", 1)[-1]))


async def drip(exchange: Exchange) -> None:
    """Send a story at one byte every `?interval=` seconds (0.05)."""
    interval_s = float(exchange.query.get("interval", 0.05))
    body = STORY_HTML.encode()
    await exchange.head(200, [("Content-Type", HTML), ("Content-Length", str(len(body)))])
    for start in range(len(body)):
        await exchange.send(body[start : start + 1])
        await asyncio.sleep(interval_s)


async def slow(exchange: Exchange) -> None:
    """Send a story after `?seconds=` (0.1). Useful for counting concurrent requests."""
    await asyncio.sleep(float(exchange.query.get("seconds", 0.1)))
    await exchange.page()


ROUTES: dict[str, Handler] = {
    "/hang/headers": hang_before_headers,
    "/hang/headers/once": fail_once(hang_before_headers),
    "/hang/body": hang_in_body,
    "/hang/body/once": fail_once(hang_in_body),
    "/reset": reset,
    "/reset/once": fail_once(reset),
    "/reset/body": reset_in_body,
    "/reset/body/once": fail_once(reset_in_body),
    "/retry-after": retry_after,
    "/status": status,
    "/drip": drip,
    "/slow": slow,
}
