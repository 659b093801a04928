"""Routes of the hostile server whose bodies are broken, or don't match their headers."""

import calendar
from collections.abc import Iterator

from tests.support.exchange import HTML, STORY_HTML, Exchange, Handler

CHUNK_BYTES = 64 * 1024
SOFT_404 = """<!DOCTYPE html><html lang="en"><head><title>Page not found – The Test Herald</title></head><body>
<h1>404</h1><p>Sorry, the page that you are looking for does not exist or has been moved.</p></body></html>"""


async def story(exchange: Exchange) -> None:
    """A valid page, for comparison."""
    await exchange.page()


async def soft_404(exchange: Exchange) -> None:
    """An error page with status 200."""
    await exchange.page(SOFT_404)


async def empty(exchange: Exchange) -> None:
    """Status 200 with an empty body."""
    await exchange.page(b"")


async def binary(exchange: Exchange) -> None:
    """An image that is served as HTML."""
    await exchange.page(b"\x89PNG\r\n\x1a\n" + bytes(range(256)) * 1024)


async def no_content_type(exchange: Exchange) -> None:
    """A story without a Content-Type header."""
    await exchange.page(content_type=None)


async def wrong_header_charset(exchange: Exchange) -> None:
    """A UTF-8 page that declares UTF-8, while the header declares ISO-8859-1."""
    await exchange.page(content_type="text/html; charset=iso-8859-1")


async def unknown_charset(exchange: Exchange) -> None:
    """A UTF-8 page whose header declares a charset that does not exist."""
    await exchange.page(content_type="text/html; charset=x-klingon")


async def short_length(exchange: Exchange) -> None:
    """The whole story is sent, but Content-Length covers only half of it."""
    body = STORY_HTML.encode()
    await exchange.head(200, [("Content-Type", HTML), ("Content-Length", str(len(body) // 2))])
    await exchange.send(body)


async def long_length(exchange: Exchange) -> None:
    """The whole story is sent, but Content-Length promises 1,000 bytes more."""
    body = STORY_HTML.encode()
    await exchange.head(200, [("Content-Type", HTML), ("Content-Length", str(len(body) + 1000))])
    await exchange.send(body)


async def cut_by_length(exchange: Exchange) -> None:
    """Half of the story, less than Content-Length promised."""
    body = STORY_HTML.encode()
    await exchange.head(200, [("Content-Type", HTML), ("Content-Length", str(len(body)))])
    await exchange.send(body[: len(body) // 2])


async def cut_chunks(exchange: Exchange) -> None:
    """Half of the story in chunked encoding, without the final chunk."""
    body = STORY_HTML.encode()
    await exchange.stream([body[: len(body) // 2]], [("Content-Type", HTML)], is_complete=False)


def _generate_long_page(size_bytes: int) -> Iterator[bytes]:
    paragraph = b"<p>Wilma Castellane sang on, and the night was not over yet, said nobody in particular.</p>\n"
    chunk = paragraph * (CHUNK_BYTES // len(paragraph))
    yield b"<!DOCTYPE html><html><head><title>A very long evening</title></head><body><article>"
    for _ in range(size_bytes // len(chunk) + 1):
        yield chunk
    yield b"</article></body></html>"


async def huge(exchange: Exchange) -> None:
    """50 MB of HTML (`?mb=`) without a Content-Length."""
    await exchange.stream(_generate_long_page(exchange.size_bytes(50)), [("Content-Type", HTML)])


async def huge_declared(exchange: Exchange) -> None:
    """50 MB of HTML (`?mb=`) with a Content-Length."""
    size_bytes = exchange.size_bytes(50)
    length = sum(map(len, _generate_long_page(size_bytes)))
    await exchange.head(200, [("Content-Type", HTML), ("Content-Length", str(length))])
    for chunk in _generate_long_page(size_bytes):
        await exchange.send(chunk)


async def changing(exchange: Exchange) -> None:
    """A story whose text changes after the first request."""
    old, new = "gone within an hour", "gone within the hour, and so was the cake"
    await exchange.page(STORY_HTML if exchange.number == 1 else STORY_HTML.replace(old, new))


async def endless_calendar(exchange: Exchange) -> None:
    """An endless calendar, in which each month links to the next: /calendar/2026/11."""
    parts = exchange.path.strip("/").split("/")
    year, month = (int(parts[1]), int(parts[2])) if len(parts) == 3 else (2026, 11)
    next_path = f"/calendar/{year + month // 12}/{month % 12 + 1}"
    days = " ".join(f'<a href="{exchange.path}?day={day}">{day}</a>' for day in range(1, 29))
    title = f"{calendar.month_name[month]} {year}"
    await exchange.page(
        f"<html><head><title>{title}</title><link rel='next' href='{next_path}'></head><body><h1>{title}</h1>"
        f"<p>{days}</p><a class='next' rel='next' href='{next_path}'>Next month</a></body></html>"
    )


ROUTES: dict[str, Handler] = {
    "/story": story,
    "/soft-404": soft_404,
    "/empty": empty,
    "/binary": binary,
    "/no-content-type": no_content_type,
    "/charset/header-lies": wrong_header_charset,
    "/charset/unknown": unknown_charset,
    "/short-length": short_length,
    "/long-length": long_length,
    "/cut/length": cut_by_length,
    "/cut/chunked": cut_chunks,
    "/huge": huge,
    "/huge/declared": huge_declared,
    "/changing": changing,
    "/calendar": endless_calendar,
}
