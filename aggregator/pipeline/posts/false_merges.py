"""Separates the posts that release 0.6.0 merged because one redirected to the other under a similar headline."""

from collections.abc import Callable
from dataclasses import replace

from aggregator.index import Index
from aggregator.model import HEADLINE, Story
from aggregator.pipeline.posts import same_post
from aggregator.revisions.corrections import with_corrections
from aggregator.revisions.merge import all_revisions, as_revision, with_history
from aggregator.utils.urls import story_id


def split_false_merge(index: Index, stored: Story, story: Story, mute_restored: Callable[[Story], None]) -> bool:
    """Give a replayed page its own story back, if it is the last page of a post that became a revision of another.

    Returns whether it did. Each text stays in one of the two stories.
    """
    if not _is_false_merge(stored, story):
        return False
    parts = _split_history(stored, story)
    if parts is None:
        return False
    replayed, other = parts

    # One part keeps the stored id. The other leaves, and gets the id of its URL.
    if story_id(stored.canonical_url) == stored.id:
        staying, leaving = other, replayed
    else:
        staying, leaving = replayed, other
    staying = replace(staying, id=stored.id)
    leaving = replace(leaving, id=story_id(leaving.canonical_url))

    (existing,) = index.get([leaving.id])
    if existing and existing.id != stored.id and existing.fetches != leaving.fetches:
        return False  # a third story has that id
    for part in (leaving, staying):  # in this order, an interruption loses no text
        mute_restored(part)
        ungrouped = replace(part, cluster=None, joined="", duplicate_of=None, duplicate_kind=None)
        index.load([ungrouped])

    records = [record for record in index.get_pages([leaving.canonical_url]) if record and record.story == stored.id]
    index.put_pages([replace(record, story=leaving.id) for record in records])
    return True


def _is_false_merge(stored: Story, story: Story) -> bool:
    """Return whether release 0.6.0 merged a replayed page into a story that is another post by today's rules."""
    is_old_merge = stored.canonical_url != story.canonical_url and not stored.other_ids  # today's merges add other ids
    if not is_old_merge or story.kind == HEADLINE or not same_post.has_fetch(stored, story):
        return False
    # The replayed post is the one that redirected, so here it takes the place of the stored one.
    return not same_post.is_same_post_after_redirect(story, stored, story.canonical_url, url_first_seen=stored.fetched)


def _split_history(stored: Story, story: Story) -> tuple[Story, Story] | None:
    """Divide the fetches and texts of *stored*, and return the post of the replayed page and the other post.

    Returns None if the page is not the last fetch of its post, or if the current text of *stored* is of that post too.
    """
    texts = {text.text_hash: text for text in (*all_revisions(stored), as_revision(story))}
    own_hashes = {text_hash for text_hash, text in texts.items() if same_post.are_duplicates(text, story)}
    own_fetches = {fetch.at: fetch for fetch in stored.fetches if fetch.text_hash in own_hashes}
    other_fetches = {fetch.at: fetch for fetch in stored.fetches if fetch.at not in own_fetches}
    is_last_own_fetch = story.fetched == max(own_fetches, default=None)
    if not is_last_own_fetch or stored.text_hash in own_hashes:
        return None

    own_fetches[story.fetched] = replace(own_fetches[story.fetched], text_hash=story.text_hash)
    replayed = replace(story, first_seen=min(own_fetches))
    replayed = with_history(replayed, own_fetches, texts)
    replayed = with_corrections(replayed, stored.corrections)

    other = replace(stored, first_seen=min(other_fetches))
    other = with_history(other, other_fetches, texts)
    other = with_corrections(other, stored.corrections)
    return replayed, other
