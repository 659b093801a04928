"""An invented outlet whose posts change. It answers requests without a socket."""

import random
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from email.utils import format_datetime

from tests.support.invented_events import make_events

HOME = "http://www.quay.example"
FEED, SITEMAP = f"{HOME}/feed/", f"{HOME}/news.xml"
PEOPLE = ("Odessa Quill", "Barnaby Thorne")
EVENTS = make_events(random.Random(11))
MENU = "<nav>" + '<a href="/news/">News</a>' * 10 + "</nav>"  # a page of few bytes is not read under an error status
NAMESPACES = (
    'xmlns="http://www.sitemaps.org/schemas/sitemap/0.9" xmlns:news="http://www.google.com/schemas/sitemap-news/0.9"'
)


@dataclass(eq=False)
class Post:
    """news: its first headline, with which all later ones start. urls: the current one is last.

    target: the post that its URLs redirect to while it is deleted. changes: the kinds that it has gone through.
    updated: what its page says. has_time: False if the outlet gives only the day of publication.
    category: of its entry in the feed. section: the one that its page names.
    brief: what its page shows in place of its text and date. status: that of its page.
    """

    number: int
    news: str
    title: str
    paragraphs: list[str]
    published: datetime
    urls: list[str] = field(default_factory=list)
    is_deleted: bool = False
    is_in_feed: bool = True
    target: Post | None = None
    changes: set[str] = field(default_factory=set)
    updated: datetime | None = None
    has_time: bool = True
    category: str = ""
    section: str = ""
    brief: str = ""
    status: int = 200

    @property
    def printed_date(self) -> str:
        return (self.published if self.has_time else self.published.date()).isoformat()

    @property
    def summary(self) -> str:
        return f"{self.paragraphs[0].rpartition('. ')[0]}."


class ChangingOutlet:
    """has_numbers: each URL has the number of its post. has_summaries: in the feed."""

    def __init__(self, *, has_numbers: bool = False, has_summaries: bool = True) -> None:
        self.posts: list[Post] = []
        self.is_blocking = False
        self.prints_dates = True
        self.has_sitemap = True
        self.served: dict[Post, str] = {}  # the headline of the latest page of each post
        self._has_numbers = has_numbers
        self._has_summaries = has_summaries
        self._copies: list[Post] = []
        self._by_url: dict[str, Post] = {}

    @property
    def online(self) -> list[Post]:
        return [post for post in self.posts if not post.is_deleted]

    def find_post(self, title: str) -> Post:
        (post,) = (post for post in self.posts if title.startswith(post.news))
        return post

    def publish(self, who: str = PEOPLE[0], url: str = "") -> Post:
        """All posts about a person end in the same background."""
        number = len(self.posts)
        event, rng = EVENTS[number], random.Random(number)
        title, *paragraphs = (
            text.replace(event.who, who) for text in (event.make_title(rng), *event.make_paragraphs(rng))
        )
        paragraphs.append(f"{who} became famous in a television series, and has lived by the sea ever since it ended.")
        post = Post(number, title, title, paragraphs, _current_minute())
        self.posts.append(post)
        self._add_url(post, url)
        return post

    def edit(self, post: Post) -> None:
        post.paragraphs[2] += f" A spokesman later put the number of guests at {len(post.paragraphs[2])}."
        post.changes.add("text")

    def shorten(self, post: Post) -> None:
        """Show a brief in place of a post. That is no edit of its text."""
        post.brief = f"{post.news}, as a neighbour told this paper on the quay in the morning."

    def complete(self, post: Post) -> None:
        post.brief, post.status = "", 200

    def withdraw(self, post: Post, status: int) -> None:
        """Answer with an error status and a short apology under the headline."""
        post.brief = f"We reported that {post.news}. That was wrong, and we apologise to all who were hurt."
        post.status = status
        post.changes.add("deletion")

    def retitle(self, post: Post) -> None:
        post.title += " again"
        post.changes.add("text")

    def copy(self, post: Post) -> None:
        """Print a post again today, under another URL and headline."""
        copy = replace(post, title=f"{post.title} today", published=_current_minute(), urls=[])
        self._copies.append(copy)
        self._add_url(copy)

    def rename(self, post: Post, *, redirects: bool = True) -> None:
        """redirects: from its earlier URLs to the new one."""
        if not redirects:
            del self._by_url[post.urls[-1]]
        self.retitle(post)
        self._add_url(post)
        post.changes.add("url")

    def move(self, post: Post, url: str) -> None:
        """Give a post another URL, and change nothing else."""
        self._add_url(post, url)
        post.changes.add("url")

    def redate(self, post: Post) -> None:
        post.published = _current_minute()
        post.changes.add("date")

    def drop_from_feed(self, post: Post) -> None:
        post.is_in_feed = False

    def delete(self, post: Post, target: Post | None = None) -> None:
        post.is_deleted, post.target = True, target
        post.changes.add("deletion")

    def restore(self, post: Post) -> None:
        if self._by_url[post.urls[-1]] is post:
            post.is_deleted, post.target = False, None

    def reuse_url(self, post: Post, who: str = PEOPLE[0]) -> Post:
        self.delete(post)
        successor = self.publish(who, post.urls[-1])
        for each in (post, successor):
            each.changes.add("reuse")
        return successor

    def reuse_old_url(self, post: Post, who: str = PEOPLE[0]) -> Post:
        """Publish another post at the URL that this one has moved away from."""
        successor = self.publish(who, post.urls[-2])
        for each in (post, successor):
            each.changes.add("reuse")
        return successor

    def respond(self, url: str) -> tuple[int, str, str]:
        """The status, the URL after redirects, and the body."""
        if url in (FEED, SITEMAP):
            return 200, url, self._render_feed() if url == FEED else self._render_sitemap()
        post = self._by_url.get(url)
        if post and self.is_blocking:
            return 403, url, "Forbidden"
        while post and post.is_deleted:
            post = post.target
        if post is None:
            return 404, url, ""
        self.served[post] = post.title
        date = f'<meta property="article:published_time" content="{post.printed_date}">'
        if post.updated:
            date += f'<meta property="article:modified_time" content="{post.updated.isoformat()}">'
        text = "".join(f"<p>{paragraph}</p>" for paragraph in post.paragraphs)
        if post.brief:
            date, text = "", f"<p>{post.brief}</p>{MENU}"
        head = f'<html lang="en"><head><title>{post.title}</title>{date if self.prints_dates else ""}'
        if post.section:
            head += f'<meta property="article:section" content="{post.section}">'
        page = f"{head}</head><body><article><h1>{post.title}</h1>{text}</article></body></html>"
        return post.status, post.urls[-1], page

    def _add_url(self, post: Post, url: str = "") -> None:
        folder = f"news/{870_001 + post.number}" if self._has_numbers else "news"
        post.urls.append(url or f"{HOME}/{folder}/{post.title.lower().replace(',', '').replace(' ', '-')}/")
        self._by_url[post.urls[-1]] = post

    def _render_feed(self) -> str:
        items = "".join(
            f"<item><title>{post.title}</title><link>{post.urls[-1]}</link>"
            f"<pubDate>{format_datetime(post.published) if post.has_time else ''}</pubDate>"
            f"{f'<category>{post.category}</category>' if post.category else ''}"
            f"<description>{post.summary if self._has_summaries else ''}</description></item>"
            for post in reversed(self.online + self._copies)
            if post.is_in_feed
        )
        return f'<rss version="2.0"><channel><title>Quay</title>{items}</channel></rss>'

    def _render_sitemap(self) -> str:
        """Every other post has another headline here."""
        entries = "".join(
            f"<url><loc>{post.urls[-1]}</loc><news:news>"
            f"<news:title>{post.title}{' in pictures' if post.number % 2 else ''}</news:title>"
            f"<news:publication_date>{post.printed_date}</news:publication_date></news:news></url>"
            for post in self.online
            if self.has_sitemap
        )
        return f"<urlset {NAMESPACES}>{entries}</urlset>"


def _current_minute() -> datetime:
    return datetime.now(UTC).replace(second=0, microsecond=0) - timedelta(minutes=1)
