"""The outlets of `benchmarks.day`. They run on loopback, change their pages between fetches, and send no validators."""

import random
import re
from dataclasses import dataclass, field
from html import escape
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread

LATEST_FEED = "/feed"
DUE_FEED = "/feed-due"  # lists the pages of the current crawl, because the minimal spider has no page log
SCRIPT_OR_BODY = re.compile(rb"<script\b.*?</script>|(<body\b[^>]*>)", re.I | re.S)  # a script may contain "<body>"
PARAGRAPH_TAG = re.compile(rb"<p\b", re.I)
TEASER_WORDS = ("singer", "wedding", "tour", "actor", "returns", "film", "award", "family", "reveals", "summer", "show")


@dataclass(slots=True)
class PublishedPage:
    """crawl: the number of the crawl that finds it. html: None once it is removed."""

    path: str
    html: bytes | None
    crawl: int


@dataclass(slots=True)
class ChangingOutlet:
    """crawl: the number of the current crawl. due: its pages. requests: for pages, by all clients."""

    pages: dict[str, PublishedPage] = field(default_factory=dict)
    crawl: int = 0
    due: list[PublishedPage] = field(default_factory=list)
    requests: int = 0
    address: str = ""

    def start(self) -> ThreadingHTTPServer:
        """Serve in a thread until the returned server is shut down."""
        outlet = self

        class Handler(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_GET(self) -> None:
                status, content_type, body = outlet.respond(self.path)
                self.send_response(status)
                self.send_header("Content-Type", content_type)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, format: str, *arguments: object) -> None:
                """Requests are only counted."""

        server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.address = f"127.0.0.1:{server.server_port}"
        Thread(target=server.serve_forever, daemon=True).start()
        return server

    def url(self, path: str) -> str:
        return f"http://{self.address}{path}"

    def respond(self, path: str) -> tuple[int, str, bytes]:
        """The status, content type and body of the response."""
        if path == LATEST_FEED:
            return self._feed([page for page in self.pages.values() if page.crawl <= self.crawl])
        if path == DUE_FEED:
            return self._feed(self.due)
        if path not in self.pages:
            return 404, "text/html", b""
        self.requests += 1
        html = self.pages[path].html
        if html is None:
            return 410, "text/html", b""
        return 200, "text/html", add_surroundings(html, random.Random(f"{self.crawl} {path}"))

    def _feed(self, pages: list[PublishedPage]) -> tuple[int, str, bytes]:
        items = "".join(
            f"<item><link>{escape(self.url(page.path))}</link><title>{number}</title></item>"
            for number, page in enumerate(pages)
        )
        feed = f'<rss version="2.0"><channel><title>Outlet</title>{items}</channel></rss>'
        return 200, "application/rss+xml", feed.encode()


def add_surroundings(html: bytes, rng: random.Random) -> bytes:
    """The page with a new advertisement at its top, and new teasers at its end."""
    if not PARAGRAPH_TAG.search(html):  # scripts may draw this page, and the teasers would be its only text
        return html
    token = f"{rng.getrandbits(64):x}"
    advertisement = (
        f'<div class="ad-slot" id="ad-{token}"><script>loadAd("{token}")</script>'
        f'<a href="https://ads.example/{token}">Save {rng.randint(10, 70)}% today</a></div>'
    )
    headlines = [rng.sample(TEASER_WORDS, 7) for _ in range(5)]
    teasers = "".join(
        f'<li><a href="/news/{"-".join(words)}">{" ".join(words).capitalize()}</a> {rng.randint(2, 59)} comments</li>'
        for words in headlines
    )
    if start := next((match.end() for match in SCRIPT_OR_BODY.finditer(html) if match[1]), None):
        html = html[:start] + advertisement.encode() + html[start:]
    before, end, after = html.rpartition(b"</body>")
    if not end:
        return html
    return before + f'<div class="trending"><h3>Trending</h3><ul>{teasers}</ul></div>'.encode() + end + after
