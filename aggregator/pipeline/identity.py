"""Decides whether a fetched story and a stored one are the same post. docs/revisions.md has the rules as a table."""

import re
from datetime import timedelta
from urllib.parse import urlsplit

from aggregator.clusters.duplicates import NEAR_DUPLICATE, ShingledText, duplicate_probability
from aggregator.model import HEADLINE, Story
from aggregator.revisions.merge import as_revision, is_substitute
from aggregator.revisions.substitutes import share_of_known_words
from aggregator.text.url_paths import identifies_page

# Cosine similarity of the key terms. A first brief and the full story about an event have 0.6, others less than 0.08.
SAME_SUBJECT = 0.3
MIN_TITLE_SHARE = 0.3  # of the long words of a headline, such as a name, stay when it is rewritten
MIN_REUSE_GAP = timedelta(hours=1)  # between the dates of two stories at one URL
_POST_NUMBER = re.compile(r"(?<!\d)(?!20\d\d[01]\d(?:[0-3]\d)?(?!\d))\d{5,}")  # but no date


def is_same_post_at_url(stored: Story, story: Story) -> bool:
    """A URL has another post only if the date, the people and the subject have all changed."""
    if not (stored.published and story.published) or abs(story.published - stored.published) < MIN_REUSE_GAP:
        return True
    if story.kind == "live" or story.notices or is_substitute(as_revision(story), as_revision(stored)):
        return True
    return bool(_subjects(stored) & _subjects(story)) or term_similarity(stored, story) >= SAME_SUBJECT


def is_same_post_after_redirect(stored: Story, story: Story, requested_url: str) -> bool:
    """A deleted post may also redirect to an older or unrelated one, and a URL such as /latest to each new one."""
    if have_same_text(stored, story) or have_same_time(stored, story) or _post_numbers(stored) & _post_numbers(story):
        return True
    is_own_url = requested_url == stored.canonical_url
    return is_own_url and story.time >= stored.time and have_similar_titles(stored.title, story.title)


def is_renamed_headline(stored: Story, story: Story) -> bool:
    """Without its page, no redirect shows that a post has moved. So two things must be as they were."""
    if HEADLINE not in (stored.kind, story.kind) or _post_numbers(stored) != _post_numbers(story):
        return False
    has_same_words = stored.title == story.title or bool(story.body and story.body == stored.body)
    clues = bool(_post_numbers(story)), have_same_time(stored, story), has_same_words
    return sum(clues) >= 2 and have_similar_titles(stored.title, story.title)


def is_moved_duplicate(original: Story, duplicate: Story) -> bool:
    """Whether a duplicate on the same site is certainly the story itself.

    An outlet may also print the same notice at many URLs. Those are different stories.
    """
    if original.published and duplicate.published and abs(original.published - duplicate.published) > timedelta(days=1):
        return False
    is_gone = any(absence.at > original.fetched for absence in original.absences)
    is_in_two_sections = original.text_hash == duplicate.text_hash and _slug(original) == _slug(duplicate)
    return (is_gone or is_in_two_sections) and original.title.casefold() == duplicate.title.casefold()


def have_same_text(first: Story, second: Story) -> bool:
    """Whether one text is a version of the other. Only meaningful if one URL leads to the other."""
    if first.text_hash == second.text_hash:
        return True
    if HEADLINE in (first.kind, second.kind):
        return term_similarity(first, second) >= SAME_SUBJECT
    return duplicate_probability(ShingledText.of(first.body), ShingledText.of(second.body), 1.0) >= NEAR_DUPLICATE


def have_same_time(first: Story, second: Story) -> bool:
    """Whether both have a time of publication, and it is the same."""
    return first.published_precision == "minute" and first.published == second.published


def have_similar_titles(first: str, second: str) -> bool:
    """Whether one may be a rewrite of the other."""
    return max(share_of_known_words(first, second), share_of_known_words(second, first)) >= MIN_TITLE_SHARE


def term_similarity(first: Story, second: Story) -> float:
    """The cosine similarity of the key terms of two stories, 0..1. It is 1 if either has no profile."""
    if first.profile is None or second.profile is None:
        return 1.0
    terms = second.profile.terms
    return sum(weight * terms.get(term, 0.0) for term, weight in first.profile.terms.items())


def _slug(story: Story) -> str:
    """The last segment of the URL, which is the same in all sections. It has the query if that identifies the story."""
    path, _, query = story.canonical_url.partition("?")
    url = path if identifies_page(path) else f"{path}?{query}"
    return url.rpartition("/")[2].casefold()


def _subjects(story: Story) -> set[str]:
    return {*story.subject_ids, *(person.name for person in story.names if person.role == "about")}


def _post_numbers(story: Story) -> set[str]:
    url = urlsplit(story.canonical_url)
    return set(_POST_NUMBER.findall(f"{url.path}?{url.query}"))
