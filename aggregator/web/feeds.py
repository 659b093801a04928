"""Atom, RSS and JSON feeds of searches, celebrities and threads."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from email.utils import format_datetime
from html import escape
from itertools import pairwise
from mimetypes import guess_type
from typing import Annotated, Any, Literal
from urllib.parse import urlsplit

from fastapi import APIRouter, Query, Request, Response
from feedgenerator import Atom1Feed, Enclosure, Rss201rev2Feed
from feedgenerator.django.utils.feedgenerator import SyndicationFeed

from aggregator.index import Search
from aggregator.index.audit_log import last_correction_time
from aggregator.index.query.nodes import Exact, Node
from aggregator.model import Story
from aggregator.search import SearchRequest, SearchResult
from aggregator.search.ranking.caveats import Caveat
from aggregator.utils.printable import sanitize
from aggregator.utils.templates import safe_url
from aggregator.web.api.responses import error_responses
from aggregator.web.context import AppContext
from aggregator.web.requests.dependencies import CurrentContext, Slug, ThreadId
from aggregator.web.requests.forwarded import public_url
from aggregator.web.requests.parameters import SearchParams, run_search
from aggregator.web.views.events.threads import load_thread
from aggregator.web.views.followed import search_title
from aggregator.web.views.quotations import in_quotation_marks, quote_notes
from aggregator.web.views.schemas import StorySummary
from aggregator.web.views.serializers import serialize_results

router = APIRouter(prefix="/feeds", tags=["feeds"])
FeedFormat = Literal["atom", "rss", "json"]
STORIES_PER_FEED = 50  # feed readers poll about once an hour
EPOCH = datetime(1970, 1, 1, tzinfo=UTC)  # the modification time of an empty feed
MEDIA_TYPES: dict[FeedFormat, str] = {
    "atom": "application/atom+xml; charset=utf-8",
    "rss": "application/rss+xml; charset=utf-8",
    "json": "application/feed+json; charset=utf-8",
}
_ILLEGAL_IN_XML = dict.fromkeys((0xFFFE, 0xFFFF))  # all other illegal characters are already removed from stories
_RESPONSES: dict[int | str, dict[str, Any]] = {
    200: {"content": {kind.partition(";")[0]: {} for kind in MEDIA_TYPES.values()}, "description": "The feed."},
    **error_responses(404),
}


@dataclass(frozen=True, slots=True)
class StoryFeed:
    """home: the URL of the page with the same stories. address: the URL of the feed.

    outlets: the outlet names by site. images: the picture URLs at the outlets, by story id.
    changes: for each story, when a crawl last found it changed. notes: its corrections and notes, by story id.
    """

    title: str
    home: str
    address: str
    stories: tuple[StorySummary, ...]
    outlets: Mapping[str, str] = field(default_factory=dict)
    images: Mapping[str, str] = field(default_factory=dict)
    changes: tuple[datetime, ...] = ()
    notes: Mapping[str, Sequence[Caveat]] = field(default_factory=dict)

    @property
    def changed(self) -> datetime:
        """The last of `changes`. Without them, the last time that one of the stories was first seen or updated."""
        times = (max(story.first_seen, story.updated or story.first_seen) for story in self.stories)
        return max(self.changes or times, default=EPOCH)

    def authors(self, story: StorySummary) -> list[str]:
        """Return the story's authors, followed by its outlet."""
        return [*story.authors, self.outlets.get(story.site, story.site)]

    def paragraphs(self, story: StorySummary) -> list[str]:
        """Return the text of an entry: the outlet's notes, the excerpt, and the label with its sentence and outlet."""
        paragraphs = [f"{note.heading}: {in_quotation_marks(note.text)}" for note in self.notes.get(story.id, ())]
        paragraphs += [excerpt.text for excerpt in story.excerpts[:1]]
        if not (story.shown_heading and story.sentence) or story.withdrawal:
            return paragraphs
        outlet = self.outlets.get(story.site, story.site)
        if story.sentence == story.title.text:
            return [*paragraphs, f"{story.shown_heading} in this headline by {outlet}"]
        return [*paragraphs, f"{story.shown_heading}: {in_quotation_marks(story.sentence)} ({outlet})"]


@router.get("/search.{form}", response_class=Response, responses=_RESPONSES, summary="The feed of a search")
def get_search_feed(
    form: FeedFormat, params: Annotated[SearchParams, Query()], context: CurrentContext, request: Request
) -> Response:
    """The newest stories of a search, whatever `sort` says. Stories are not grouped by event."""  # noqa: D401
    newest_first = params.model_copy(update={"sort": "newest"})
    result = run_search(
        newest_first, context.without_guesses, limit=STORIES_PER_FEED, highlighted=False, is_by_event=False
    )
    subject, path = search_title(context, params)
    return _feed_response(subject or "All stories", path, result, form, request, context)


@router.get("/celebrities/{slug}.{form}", response_class=Response, responses=_RESPONSES, summary="A celebrity's feed")
def get_celebrity_feed(slug: Slug, form: FeedFormat, context: CurrentContext, request: Request) -> Response:
    """The newest stories that name a celebrity, without duplicates."""  # noqa: D401
    person = context.person(slug)
    result = _find_newest(context, context.person_query(person))
    return _feed_response(person.name, f"/celebrities/{person.id}", result, form, request, context)


@router.get("/threads/{key}.{form}", response_class=Response, responses=_RESPONSES, summary="A thread's feed")
def get_thread_feed(key: ThreadId, form: FeedFormat, context: CurrentContext, request: Request) -> Response:
    """The newest stories of a running story, without duplicates. It follows the thread if that merges into another."""  # noqa: D401
    thread = load_thread(context, key)
    result = _find_newest(context, Exact("thread", thread.id))
    return _feed_response(thread.credited_title, f"/threads/{thread.id}", result, form, request, context)


def last_modified(story: StorySummary) -> datetime:
    """Return when a story was updated, or else when it was published, or else when it was first seen."""
    return story.updated or story.published or story.first_seen


def render_feed(feed: StoryFeed, form: FeedFormat) -> str:
    """Render the feed as Atom, RSS or JSON text."""
    if form == "json":
        return json.dumps(_json_feed(feed), ensure_ascii=False)
    generator_class = Atom1Feed if form == "atom" else Rss201rev2Feed
    generator: SyndicationFeed = generator_class(
        title=feed.title, link=feed.home, description=feed.title, language="en", feed_url=feed.address
    )
    if not feed.stories:
        generator.latest_post_date = lambda: EPOCH  # the default is now, so the feed would change on every request
    for story in feed.stories:
        image = feed.images.get(story.id)
        generator.add_item(
            title=_entry_title(story),
            link=story.url,
            description="<br><br>".join(map(escape, feed.paragraphs(story))),  # both formats read this as HTML
            author_name=", ".join(feed.authors(story)),
            unique_id=_entry_id(story),
            unique_id_is_permalink=False,
            pubdate=story.published or story.first_seen,
            updateddate=last_modified(story),
            categories=_subjects(story),
            enclosures=[Enclosure(image, "0", guess_type(urlsplit(image).path)[0] or "image/jpeg")] if image else [],
        )
    text: str = generator.writeString("utf-8")
    return text.translate(_ILLEGAL_IN_XML)


def _json_feed(feed: StoryFeed) -> dict[str, Any]:
    return {
        "version": "https://jsonfeed.org/version/1.1",
        "title": feed.title,
        "home_page_url": feed.home,
        "feed_url": feed.address,
        "items": [_json_item(feed, story) for story in feed.stories],
    }


def _json_item(feed: StoryFeed, story: StorySummary) -> dict[str, Any]:
    item = {
        "id": _entry_id(story),
        "url": story.url,
        "title": _entry_title(story),
        "content_text": "\n\n".join(feed.paragraphs(story)),
        "date_published": (story.published or story.first_seen).isoformat(),
        "date_modified": last_modified(story).isoformat(),
        "authors": [{"name": name} for name in feed.authors(story)],
        "tags": _subjects(story),
    }
    if story.id in feed.images:
        item["image"] = feed.images[story.id]
    return item


def _entry_title(story: StorySummary) -> str:
    """Return the headline, with a warning such as "[Retracted]" in front if the outlet has withdrawn the story."""
    if story.withdrawal:
        return f"[{story.withdrawal.capitalize()}] {story.title.text}"
    return story.title.text


def _entry_id(story: StorySummary) -> str:
    return f"urn:celebrity-aggregator:story:{story.id}"


def _subjects(story: StorySummary) -> list[str]:
    return [sanitize(person.name) for person in story.people if person.role == "about"]


def _find_newest(context: AppContext, query: Node) -> SearchResult:
    search = Search(query, "newest", STORIES_PER_FEED)
    return context.searcher.find(SearchRequest("", search, is_by_event=False))


def _find_last_change(story: Story) -> datetime:
    """Return when a story was last found new, updated, rewritten, with another notice, removed or restored."""
    times = [story.first_seen, story.revised or story.first_seen]
    if story.updated:
        times.append(min(story.updated, story.fetched))  # a date in the future would hide all changes until then
    if story.removed:
        times += [absence.at for absence in story.absences]  # it may have taken a second one to be certain
    for previous, fetch in pairwise(story.fetches):
        is_restored = any(previous.at < absence.at < fetch.at for absence in story.absences)
        if is_restored or fetch.notices != previous.notices:
            times.append(fetch.at)
    return max(times)


def _feed_response(
    subject: str, page_path: str, result: SearchResult, form: FeedFormat, request: Request, context: AppContext
) -> Response:
    feed_path = f"{request.url.path}?{request.url.query}".removesuffix("?")
    page = serialize_results(result)
    stored = [hit.story for hit in result.response.hits]
    feed = StoryFeed(
        title=f"{sanitize(subject)} · celebrity news",
        home=public_url(request, context.config, page_path),
        address=public_url(request, context.config, feed_path),
        stories=page.stories,
        outlets={story.site: context.site_name(story.site) for story in page.stories},
        images={story.id: safe_url(story.image) for story in stored if story.image},
        changes=tuple(map(_find_last_change, stored)),
        notes=quote_notes(stored),
    )
    headers = {}
    # After a correction, no date is right: its own could hide a story that was fetched before it, but stored after it.
    if feed.changed >= (last_correction_time(context.index) or EPOCH):
        headers["Last-Modified"] = format_datetime(feed.changed.astimezone(UTC), usegmt=True)
    return Response(render_feed(feed, form), media_type=MEDIA_TYPES[form], headers=headers)
