"""Decides whether two stories are the same post. In doubt they stay two, because a merge can hide news.

These functions decide about a post. Each is for one situation:

- `belongs_to`: is a fetched story a version of one that its URL has, or once had? `StoredPosts.find` asks this for each
  page and each imported record. It passes the question on to one of the next two.
- `is_same_post_at_url`: has the outlet edited its post, or reused the URL for other news? `is_renamed` and
  `is_same_post_after_redirect` ask this too, so that they never merge what it would keep apart.
- `is_same_post_after_redirect`: has the post moved, or does its URL lead to another post? `StoryIdResolver` asks this
  when a request ends at another URL, and `split_false_merge` asks it about the merges of release 0.6.0.
- `is_renamed`: has the post moved, although no redirect was seen? `MoveTracker` asks this when the crawl ends, about
  each new story and the earlier ones of its site that have a similar headline.
- `is_moved_duplicate`: is a copy on the same site the post itself? `MoveTracker` asks this when the crawl ends.
- `retells`: may a new story turn out to be a known post, and can it wait? `MoveTracker` asks this before the story is
  stored. If so, alerts and digests leave it out until the crawl ends.
- `supersedes`: has a backfill found a newer version of the post at a further URL, or only another edition's copy?
  `StoryIdResolver` and `MoveTracker` ask this before they ignore a page's text.
- `is_second_story`: may both be online together? They ask this before they let that version replace the stored text.

These functions compare one aspect of two stories. The rules above are built from them, and others ask them too:

- `has_fetch`: was this very response stored before? This is how a replayed page finds its story.
- `have_same_text`: is one body a version of the other, whatever the headlines say? `StoryIdResolver` asks this when two
  pages declare one canonical URL, and `MoveTracker` when a removed post seems to be back at another URL.
- `are_duplicates`: do two pages have nearly the same text, and does neither add news? `split_false_merge` asks this.
- `have_same_news`: the same question, also for headline stories. `StoryIdResolver` asks this after a redirect.
- `has_own_news`: has a page ever said more than the stored one? This keeps a second story apart after an edit.
- `have_same_time`, `have_similar_titles` and `term_similarity` are weaker clues.
"""

import re
from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime, time, timedelta
from urllib.parse import urlsplit

from aggregator.clusters.duplicates import NEAR_DUPLICATE, ShingledText, duplicate_probability
from aggregator.clusters.same_news import CAPTION_CHARS, TOP_CHARS, StoryText, changes_claim, is_duplicate, is_rewrite
from aggregator.clusters.words import all_stems, is_negated, stems
from aggregator.happenings.detect import detect_happenings
from aggregator.index.audit_log import id_prefix
from aggregator.model import HEADLINE, Revision, Story
from aggregator.revisions.copies import corrects
from aggregator.revisions.corrections import without_corrections
from aggregator.revisions.merge import all_revisions, as_revision, have_same_rank, is_substitute
from aggregator.revisions.note_forms import is_editors_note
from aggregator.revisions.page_values import last_fetch, with_extracted_date
from aggregator.revisions.substitutes import share_of_known_words
from aggregator.utils.sentences import split_sentences
from aggregator.utils.url_paths import page_slug
lazy from aggregator.search.headlines.news import MAJOR_HAPPENINGS  # a crawl without news compares no posts
lazy from aggregator.search.turns.reversals import reverses
lazy from aggregator.search.turns.undoing import undoes

# Cosine similarity of the key terms. A first brief and the full story about an event have 0.6, others less than 0.08.
SAME_SUBJECT = 0.3
MIN_TITLE_SHARE = 0.3  # a rewritten headline keeps at least this share of its long words, such as a name
REWORDED_TITLE_SHARE = 0.75  # a headline keeps at least this share of its words if only its wording changes
REWORDED_SIMILARITY = 0.6  # and the two texts then have at least this `term_similarity`
MIN_REUSE_GAP = timedelta(hours=1)  # the dates of two posts at one URL are at least this far apart
MAX_MOVE_GAP = timedelta(days=1)  # a copy whose date is further from that of its original is another post
MAX_COMPARED_SENTENCES = 500  # of a page that may be a copy
_WORD = re.compile(r"\w+")
_NUMBER = re.compile(r"\d+")
_POST_NUMBER = re.compile(r"(?<!\d)(?!20\d\d[01]\d(?:[0-3]\d)?(?!\d))\d{5,}")  # five or more digits that are no date


def belongs_to(story: Story, stored: Story) -> bool:
    """Return whether a fetched story is a version of a stored one that is at its URL, or has been there."""
    if has_fetch(stored, story):
        return True
    # A merged story may lack an old fetch, because a page replaces the fetches of a headline story.
    is_replayed = stored.other_ids and story.fetched < stored.fetched
    if stored.canonical_url == story.canonical_url or is_replayed:
        return is_same_post_at_url(stored, story)
    return is_same_post_after_redirect(stored, story, stored.canonical_url)


def has_fetch(stored: Story, story: Story) -> bool:
    """Return whether *stored* already has the response that *story* was extracted from."""
    return any(fetch.at == story.fetched for fetch in stored.fetches)


def is_same_post_at_url(stored: Story, story: Story) -> bool:
    """Return whether a story at the URL of a stored one is an edit of that post, and not a new post.

    It is a new post only if it has other news, and something else suggests that the URL was reused.
    """
    if is_substitute(as_revision(story), as_revision(stored)):
        return True
    # A spider's date may be only a day, and so be the same for two posts.
    with_times = _with_time_of_day(stored), _with_time_of_day(story)
    may_be_new = _may_be_new_post(stored, story) or _may_be_new_post(*with_times)
    is_new_post = may_be_new and _has_other_news(stored, story)
    return not is_new_post


def is_same_post_after_redirect(
    stored: Story, story: Story, requested_url: str, *, url_first_seen: datetime | None = None
) -> bool:
    """Return whether a request for a stored post was redirected to that post, and not to another one.

    A deleted post may redirect to a related one, and a URL such as /latest redirects to each new post in turn. So a
    rewritten page, as when "Quill in hospital" leads to "Quill dies", needs a clue. That is the same post number, which
    is the outlet's id in a URL such as /41873/quill-weds, or the same time with a similar headline.

    url_first_seen: when the new URL was first listed; by default, the `first_seen` of *story*.
    """
    has_same_number = bool(_post_numbers(stored) & _post_numbers(story))
    is_in_place = requested_url == stored.canonical_url and have_same_time(stored, story)
    has_clue = has_same_number or (is_in_place and have_similar_titles(stored.title, story.title))
    # Two texts that were online at the same time are not a post and its rewrite.
    is_listed_later = (url_first_seen or story.first_seen) > stored.fetched
    is_successor = has_clue and is_listed_later
    if not is_successor and not have_same_news(stored, story):
        return False
    return is_same_post_at_url(stored, story)


def is_renamed(stored: Story, story: Story) -> bool:
    """Return whether a post has moved to a URL that was listed later, although no redirect was seen.

    The headlines must be similar, and two of three things must be the same: the number in the URL, the time of
    publication and the news.
    """
    if _post_numbers(stored) != _post_numbers(story) or not have_similar_titles(stored.title, story.title):
        return False
    if HEADLINE not in (stored.kind, story.kind) and not _is_extended_title(stored, story):
        return False  # two posts may share a template; if it has moved, the next recheck sees the redirect
    clues = bool(_post_numbers(story)), have_same_time(stored, story), have_same_news(stored, story)
    return sum(clues) >= 2 and is_same_post_at_url(stored, story)


def retells(stored: Story, story: Story) -> bool:
    """Return whether a story at a new URL may be the stored post, and has no news that could be urgent."""
    may_be_same = is_renamed(stored, story) or have_same_news(stored, story)
    return may_be_same and not _has_new_claim(stored, story)


def supersedes(story: Story, stored: Story) -> bool:
    """Return whether a post at a further URL has a correction or news that the stored one has never had.

    "Quill dies in hospital" supersedes "Quill in hospital". The reverse is not true, since an edition may lag behind.
    """
    if corrects(story, stored):
        return True
    if _lags_behind(story, stored):
        return False
    if stored.kind == HEADLINE and story.kind != HEADLINE:  # any page says more, and even a copy's text is then stored
        return _has_new_claim(stored, story)
    return has_own_news([story], stored)


def has_own_news(texts: Iterable[Story | Revision], stored: Story) -> bool:
    """Return whether one of these texts of a page has news that no version of a stored story has had."""
    known_texts = [_text(version) for version in all_revisions(stored)]
    return any(all(_says_more(_text(text), known) for known in known_texts) for text in texts)


def is_second_story(story: Story, stored: Story) -> bool:
    """Return whether a post at a further URL, while the stored one may still be online, must stay apart from it.

    As a copy, its news would be lost. As a new version, it would accuse the outlet of a silent edit of a page that has
    never changed. A correction announces itself, and a page is no edit of a feed's headline, so these may be versions.
    """
    return have_same_rank(stored, story) and not corrects(story, stored) and supersedes(story, stored)


def is_moved_duplicate(original: Story, duplicate: Story) -> bool:
    """Return whether a duplicate on the same site is certainly the post itself, at another URL.

    An example is /tv/quill-weds and /film/quill-weds. But an outlet may also print the same notice at many URLs, and
    those are different posts.
    """
    if _was_hidden(original, duplicate.first_seen):  # its text must not come back under another URL
        return is_same_post_at_url(original, duplicate)
    if _date_gap(original, duplicate) > MAX_MOVE_GAP:
        return False
    has_same_title = original.title.casefold() == duplicate.title.casefold()
    has_same_slug = page_slug(original.canonical_url) == page_slug(duplicate.canonical_url)
    is_in_two_sections = original.text_hash == duplicate.text_hash and has_same_slug
    return has_same_title and (is_gone(original) or is_in_two_sections)


def is_gone(story: Story) -> bool:
    """Return whether the last request for a story's URL found it missing."""
    return any(absence.at > story.fetched for absence in story.absences)


def have_same_news(first: Story, second: Story) -> bool:
    """Return whether two stories report the same news in nearly the same words.

    Two pages do if they `are_duplicates`. For a headline story, its title or summary stands in for the text.

    "Quill in hospital" and "Quill dies" may share most paragraphs. Then they `have_same_text`, which ignores headlines,
    but are no duplicates, and so don't have the same news.
    """
    if HEADLINE not in (first.kind, second.kind):
        return are_duplicates(first, second)
    if _is_extended_title(first, second):
        return True
    return _have_same_summary(first, second) and have_similar_titles(first.title, second.title)


def are_duplicates(first: Story | Revision, second: Story) -> bool:
    """Return whether one text was derived from the other, and neither has news of its own."""
    return first.text_hash == second.text_hash or is_duplicate(_text(first), _text(second), cosine=1.0)


def have_same_text(first: Story, second: Story) -> bool:
    """Return whether one text is a version of the other. This only has a meaning if one URL leads to the other."""
    if first.text_hash == second.text_hash:
        return True
    if HEADLINE in (first.kind, second.kind):
        return term_similarity(first, second) >= SAME_SUBJECT
    probability = duplicate_probability(ShingledText.of(first.body), ShingledText.of(second.body), cosine=1.0)
    return probability >= NEAR_DUPLICATE


def have_same_time(first: Story, second: Story) -> bool:
    """Return whether both have the same time of publication. A date without a time doesn't count."""
    first, second = _with_time_of_day(first), _with_time_of_day(second)
    return first.published_precision == "minute" and first.published == second.published


def have_similar_titles(first: str, second: str) -> bool:
    """Return whether one title may be a rewrite of the other."""
    return max(share_of_known_words(first, second), share_of_known_words(second, first)) >= MIN_TITLE_SHARE


def term_similarity(first: Story, second: Story) -> float:
    """Return the cosine similarity of the key terms of two stories, 0..1. It is 1 if either has no profile."""
    if first.profile is None or second.profile is None:
        return 1.0
    terms = second.profile.terms
    return sum(weight * terms.get(term, 0.0) for term, weight in first.profile.terms.items())


def _with_time_of_day(story: Story) -> Story:
    """Return the story with its extracted date if its spider has given only a day, or midnight for a day."""
    if story.published is None:
        return story
    local = story.published + timedelta(minutes=story.published_offset or 0)
    if story.published_precision == "day" or local.time() == time():
        return with_extracted_date(story)
    return story


def _date_gap(first: Story, second: Story) -> timedelta:
    """Return how far apart the two dates of publication are. It is zero if one is missing."""
    if first.published is None or second.published is None:
        return timedelta()
    return abs(first.published - second.published)


def _may_be_new_post(stored: Story, story: Story) -> bool:
    """Return whether other news at the URL of a stored story would be a new post, and not an edit.

    That usually takes a new date. It takes less where an edit would be hidden, or would leave no revision.

    A poorer source never replaces a richer one. So if a sitemap's headline says "Quill dies" after a page has said
    "Quill in hospital", it must become a second story, or readers would miss it.
    """
    has_new_date = _date_gap(stored, story) >= MIN_REUSE_GAP
    if last_fetch(story).is_selector_change:
        has_new_date = False  # the page is the same, so a selector has corrected the date
    if not have_same_rank(stored, story):
        # One text would replace the other without a revision. But a feed and a page often disagree on the date and the
        # headline, so a new date only counts if it is later than our first fetch.
        is_published_later = has_new_date and story.time > stored.first_seen
        return _has_new_claim(stored, story) or is_published_later
    if _was_hidden(stored, story.fetched):
        return has_new_date or stored.title != story.title
    if not has_new_date:
        return False
    is_update = story.kind == "live" or _reports_change(story, stored) or reverses(story, stored)
    return not is_update


def _reports_change(story: Story, stored: Story) -> bool:
    """Return whether a page has a notice. An editor's note that both pages have may stand above every post."""
    shared = [notice for notice in story.notices if notice in stored.notices or notice.text in stored.body]
    standing = [notice for notice in shared if notice.kind == "update" and is_editors_note(notice.text, None)]
    return len(story.notices) > len(standing)


def _has_new_claim(stored: Story, story: Story) -> bool:
    """Return whether the new headline adds a negation or a major happening, or reverses the stored one."""
    return changes_claim(_text(story), _text(stored)) or reverses(story, stored)


def _lags_behind(story: Story, stored: Story) -> bool:
    """Return whether a page seems not to know the major news of the stored headline, and has none of its own."""
    if story.updated and stored.updated and story.updated > stored.updated:
        return False
    news = MAJOR_HAPPENINGS.intersection(detect_happenings(stored.title))
    sentences = [story.title, *split_sentences(_text(story).top)]
    if not news or any(MAJOR_HAPPENINGS.intersection(detect_happenings(sentence)) for sentence in sentences):
        return False
    return not reverses(story, stored) and not undoes(story, replace(stored, happenings=tuple(news)))


def _says_more(new: StoryText, known: StoryText) -> bool:
    """Return whether a text adds a sentence with a new happening, or has a new headline that may be news."""
    known_sentences = set(split_sentences(known.original))
    known_happenings = {*detect_happenings(known.title), *detect_happenings(known.top)}
    sentences = split_sentences(new.original)[:MAX_COMPARED_SENTENCES]
    for sentence in set(sentences) - known_sentences:
        if not known_happenings.issuperset(detect_happenings(sentence[:TOP_CHARS])):
            return True
    if new.title.casefold() == known.title.casefold():
        return False
    has_new_opening = not known_sentences.issuperset(sentences[:1])
    new_words = stems(new.title) - stems(known.title) - all_stems(known.top)
    return has_new_opening or bool(new_words) or changes_claim(new, known)


def _has_other_news(stored: Story, story: Story) -> bool:
    """Return whether two stories at one URL report different news."""
    if have_same_rank(stored, story):
        if is_rewrite(_text(story), _text(stored), story.kind):
            return not _is_reworded(stored, story)
        if story.body:
            return term_similarity(stored, story) < SAME_SUBJECT
    # There are no two texts of the same kind to compare, as with a feed entry and a page.
    poorer, richer = sorted((stored, story), key=lambda one: len(one.body))
    return _lacks_headline_words(richer, poorer.title) and not _have_same_summary(stored, story)


def _lacks_headline_words(story: Story, headline: str) -> bool:
    """Return whether the title and the lead of a story lack at least half of the words of another headline.

    The names of the story's people don't count, because other news about them has these names too.
    """
    words = stems(headline)
    for person in story.people:
        words -= stems(person.name)
    for unlinked in story.names:
        words -= stems(unlinked.name)
    if not words:
        return False
    lead = StoryText(_text(story).top)
    missing_words = words - stems(story.title) - lead.body_stems
    return len(missing_words) >= len(words) / 2


def _is_reworded(stored: Story, story: Story) -> bool:
    """Return whether a new headline only says the stored news in other words.

    "Arrested after fight" is reworded as "arrested after brawl", but not as "released after fight".
    """
    if _headline_facts(stored) != _headline_facts(story) or reverses(story, stored):
        return False
    shorter, longer = sorted((stems(stored.title), stems(story.title)), key=len)
    has_same_words = len(shorter & longer) >= REWORDED_TITLE_SHARE * len(shorter)
    return has_same_words and term_similarity(stored, story) >= REWORDED_SIMILARITY


def _headline_facts(story: Story) -> tuple[object, ...]:
    """Return what rewording a headline can't change: its people, happenings, negation and numbers."""
    mentions = without_corrections(story).mentions
    people = {mention.person for mention in mentions if mention.field == "title"}
    return people, detect_happenings(story.title), is_negated(story.title), _NUMBER.findall(story.title)


def _is_extended_title(first: Story, second: Story) -> bool:
    """Return whether one title has all the words of the other, and fewer than twice as many."""
    shorter, longer = sorted((_title_words(first), _title_words(second)), key=len)
    return shorter.issubset(longer) and len(longer) < 2 * len(shorter)


def _title_words(story: Story) -> set[str]:
    return set(_WORD.findall(story.title.casefold()))


def _have_same_summary(first: Story, second: Story) -> bool:
    """Return whether the longer body begins with the shorter one. A caption may come before it."""
    summary, text = sorted((first.body, second.body), key=len)
    opening = text[: len(summary) + CAPTION_CHARS]
    return bool(summary) and summary in opening


def _was_hidden(story: Story, at: datetime) -> bool:
    """Return whether an editor had hidden the story before that time."""
    hiding_ids = [correction.id for correction in story.corrections if correction.kind == "hide"]
    if not hiding_ids:
        return False
    # A correction has no field for its time, but its id begins with that time. So ids sort from oldest to newest.
    first_later_id = id_prefix(at)
    return min(hiding_ids) < first_later_id


def _text(story: Story | Revision) -> StoryText:
    return StoryText(story.body, story.title)


def _post_numbers(story: Story) -> set[str]:
    """Return the numbers in the story's URL that may be the outlet's id of the post, as in /41873/quill-weds."""
    url = urlsplit(story.canonical_url)
    return set(_POST_NUMBER.findall(f"{url.path}?{url.query}"))
