"""The reasons why a page is dropped instead of indexed. Crawl statistics count each by its `reason`."""

from typing import ClassVar

from aggregator.errors import AggregatorError
from aggregator.model import Story

QUARANTINED = "quarantined"  # stands in the page log instead of such a reason, if processing the page has failed
FURTHER_PAGE = "further_page"  # likewise, if its text is stored in the story of its first page

MIN_STORY_WORDS = 40  # a shorter body may be a caption, a notice or a teaser
MIN_BRIEF_WORDS = 15  # of a page that shows no sign of being one of those, or declares an article with a date
LENGTH_RULE = f"a story needs {MIN_BRIEF_WORDS} words, or {MIN_STORY_WORDS} if it may be a teaser or a notice"


class Drop(AggregatorError):
    """Raised for a page that was fetched but is not to be indexed, such as a login page.

    read: the story that was extracted from the page, if any.
    dropped_by: the import path of the stage in READ_STAGES that raised it, if one did.
    """

    reason: ClassVar[str] = "dropped"  # the name under which it is counted
    kind: ClassVar[str] = "other"  # what the page is instead of a story
    read: Story | None = None
    dropped_by: str = ""


class NotHtml(Drop):
    """Binary data or another format, whatever the content type says."""

    reason = "not_html"
    kind = "binary"


class EmptyPage(Drop):
    """No text at all."""

    reason = "empty"
    kind = "empty"


class NoText(Drop):
    """A page with a title but too little text for a story (video, embedded post)."""

    reason = "no_text"
    kind = "no_text"


class Video(Drop):
    """A video with one or two lines of text."""

    reason = "video"
    kind = "video"


class Listing(Drop):
    """A section, tag, author or home page."""

    reason = "listing"
    kind = "listing"


class Gallery(Drop):
    """Pictures with captions, but no story."""

    reason = "gallery"
    kind = "gallery"


class LoginWall(Drop):
    """A page that asks to sign in or subscribe before it shows the story."""

    reason = "login_wall"
    kind = "login_wall"


class PasswordProtected(LoginWall):
    """A post that its author has locked. It is not public, so not even its headline is stored."""


class Refused(Drop):
    """The site blocks crawlers from the page (401, 402, 403, 451)."""

    reason = "refused_programs"
    kind = "refused"


class Consent(Drop):
    """A page that asks for consent before it shows the story."""

    reason = "consent_wall"
    kind = "consent_wall"


class RedirectedHome(Drop):
    """The request for a story was redirected to the home page."""

    reason = "led_home"
    kind = "listing"


class SoftError(Drop):
    """An error page with status 200 ("page not found")."""

    reason = "soft_404"
    kind = "error"


class Product(Drop):
    """Something for sale."""

    reason = "product"
    kind = "product"


class Forum(Drop):
    """A thread or question with its answers."""

    reason = "forum"
    kind = "forum"


class Documentation(Drop):
    """A manual, a reference, a tutorial."""

    reason = "documentation"
    kind = "documentation"


class NotAStory(Drop):
    """Another kind of page, such as a service, a company or legal text."""

    reason = "not_a_story"
    kind = "other"


class NoIndex(Drop):
    """The page asks robots not to index it."""

    reason = "noindex"
    kind = "story"


class SearchRefused(Drop):
    """The site's robots.txt has `Content-Signal: search=no` for the page."""

    reason = "search=no"
    kind = "story"


class TakedownRequested(Drop):
    """A page that was taken down with `aggregator forget`."""

    reason = "forgotten"
    kind = "story"


class MovedAfterTakedown(TakedownRequested):
    """A story that was taken down with `aggregator forget`, at a new URL. Another story may still get that URL."""

    reason = "forgotten_moved"


class TooOld(Drop):
    """A story that `crawl --since` fetched, and that is dated before the day of that command."""

    reason = "too_old"
    kind = "story"


class PipelineDrop(Drop):
    """One of the project's own pipelines raised Scrapy's DropItem."""

    reason = "by_pipeline"
    kind = "story"


class NotFound(SoftError):
    """A page with status 200 which says that there is no such page."""


class TakenDown(SoftError):
    """A page which says that its story was removed."""


class ReplacedByNotice(TakenDown):
    """A page which says so in words that count only because the text of its stored story is gone."""


class Gone(Drop):
    """The URL of a story returned 404 or 410."""

    reason = "gone"
    kind = "error"
