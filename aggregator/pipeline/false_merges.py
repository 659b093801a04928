"""Separates the posts that release 0.6.0 merged because one redirected to the other under a similar headline."""

from dataclasses import replace
from datetime import UTC, datetime

from aggregator.index import Index
from aggregator.model import HEADLINE, Story
from aggregator.pipeline import identity
from aggregator.revisions.corrections import with_corrections
from aggregator.revisions.merge import all_revisions, as_revision, with_history
from aggregator.text.urls import story_id


def split_false_merge(index: Index, stored: Story, story: Story) -> bool:
    """Give a replayed page its own story back, if it is the last page of a post that became a revision of another.

    Returns whether it did. Each text stays in one of the two stories.
    """
    is_old_merge = stored.canonical_url != story.canonical_url and not stored.other_ids
    if not is_old_merge or story.kind == HEADLINE or not identity.has_fetch(stored, story):
        return False
    if identity.is_same_post_after_redirect(story, stored, story.canonical_url, url_first_seen=stored.fetched):
        return False
    texts = {text.text_hash: text for text in (*all_revisions(stored), as_revision(story))}
    own_hashes = {key for key, text in texts.items() if identity.are_duplicates(text, story)}
    own = {fetch.at: fetch for fetch in stored.fetches if fetch.text_hash in own_hashes}
    others = {fetch.at: fetch for fetch in stored.fetches if fetch.at not in own}
    if max(own, default=None) != story.fetched or stored.text_hash in own_hashes:
        return False
    own[story.fetched] = replace(own[story.fetched], text_hash=story.text_hash)
    kept = with_corrections(with_history(replace(story, first_seen=min(own)), own, texts), stored.corrections)
    freed = with_history(replace(stored, first_seen=min(others)), others, texts)
    if story_id(stored.canonical_url) == stored.id:
        kept, freed = freed, kept
    freed = replace(freed, id=story_id(freed.canonical_url))
    (existing,) = index.get([freed.id])
    if existing and existing.id != stored.id and existing.fetches != freed.fetches:
        return False
    for part in (freed, replace(kept, id=stored.id)):
        mute_restored(index, part)
        index.load([replace(part, cluster=None, joined="", duplicate_of=None, duplicate_kind=None)])
    records = filter(None, index.get_pages([freed.canonical_url]))
    index.put_pages([replace(record, story=freed.id) for record in records if record.story == stored.id])
    return True


def mute_restored(index: Index, story: Story) -> None:
    """A story that a replay brings back was news when it was crawled, so no watch reports it now."""
    from aggregator.watch.muting import mute_stories  # imports searches and digests, which a crawl is spared

    mute_stories(index, [story], datetime.now(UTC))
