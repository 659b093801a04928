"""The Daily Scoopster: a tabloid with untidy markup, whose pages give date and author only in the visible text."""

from collections.abc import Iterator

from aggregator.demo.drafts import Draft
from aggregator.demo.rendering import OutletRenderer, Resource

TIMEZONE = "America/New_York"
LISTING_PATH = "/showbiz/"
SOFT_404_PATH = "/showbiz/88123/the-selfie-they-deleted/"  # linked from the listing; says "not found" with status 200
QUIZ_PATH = "/showbiz/tag/quiz/"  # linked from the listing; has only links


def story_path(draft: Draft) -> str:
    """Return the URL path of a story, with its number in the middle."""
    return f"/showbiz/{draft.number}/{draft.slug}/"


def render_site(outlet: OutletRenderer) -> Iterator[Resource]:
    """Yield all responses that the demo outlet The Daily Scoopster serves. It has neither feed nor sitemap."""
    yield outlet.robots("Disallow: /search")
    for path, path_template in ((LISTING_PATH, LISTING_PATH + "?page={number}"), ("/", "/?page={number}")):
        for listing in outlet.paginate(path, path_template):
            yield outlet.page(
                listing.path,
                "scoopster_listing.html",
                listing=listing,
                story_path=story_path,
                soft_404_path=SOFT_404_PATH,
                quiz=QUIZ_PATH,
                zone=TIMEZONE,
            )
    for draft in outlet.drafts:
        yield outlet.page(
            story_path(draft),
            "scoopster_story.html",
            draft.modified,
            draft=draft,
            zone=TIMEZONE,
            story_path=story_path,
            related=outlet.related_drafts(draft, 7),
        )
        yield outlet.picture(draft)
    yield outlet.page(SOFT_404_PATH, "scoopster_lost.html", story_path=story_path)
    yield outlet.page(QUIZ_PATH, "scoopster_quiz.html", story_path=story_path)
