"""Lets an imported record repair the text that an earlier release stored for it, without that counting as an edit."""

from dataclasses import dataclass, replace

from aggregator.model import Story
from aggregator.operations.importing.suffixes import cut_title, strip_omitted_count, strip_outlet
from aggregator.operations.importing.values import flatten_written_list, html_to_text, parse_title
from aggregator.reading.extract import text_hash
from aggregator.revisions.merge import all_revisions


@dataclass(frozen=True, slots=True)
class RawBody:
    """The text of a record before it is cleaned. is_snippet: it is only a piece of the story's text."""

    text: str
    is_snippet: bool = False


NO_BODY = RawBody("")


def repair_old_release_suffixes(story: Story, stored: Story, raw_body: RawBody) -> Story:
    """Let a record replace the stored texts that differ from it only by suffixes, so that this counts as no edit.

    Before version 0.11, an import kept the outlet after a headline, and the count after a shortened text.
    Version 0.11 also cut an outlet's name that is a person's. Before version 0.13, entities and a feed's footer stayed.
    Before version 0.14, a list was stored with its brackets. Before version 0.20, a title could have any length,
    kept tags such as <o:p>, and lost words such as <A Quiet Ferry>. Before version 0.22, a snippet was left out.
    """
    bodies = {story.body, html_to_text(raw_body.text) or story.body}
    if raw_body.is_snippet:
        bodies.add("")
    titles = {story.title, " ".join(html_to_text(story.title).split())}
    bare_hashes = {hash_without_suffixes(title, body, story) for title in titles for body in bodies}
    old_hashes = set()
    for text in all_revisions(stored):
        title = " ".join(flatten_written_list("title", text.title).split())
        body = flatten_written_list("body", text.body)
        hashes = {hash_without_suffixes(form, body, story) for form in (title, parse_title(title))}
        if not hashes.isdisjoint(bare_hashes):
            old_hashes.add(text.text_hash)
    return _replace_texts(story, stored, old_hashes)


def repair_removed_tags(story: Story, stored: Story) -> Story:
    """Let a record of our own export replace the stored text that lacks its tags, so that this counts as no edit.

    Before version 0.13, what looked like a tag was removed from our own export too.
    """
    return _replace_texts(story, stored, {text_hash(story.title, html_to_text(story.body))})


def _replace_texts(story: Story, stored: Story, old_hashes: set[str]) -> Story:
    """Return a record whose text replaces the stored ones with these hashes, without an edit."""
    old_fetches = [fetch for fetch in stored.fetches if fetch.text_hash in old_hashes - {story.text_hash}]
    corrected = [replace(fetch, text_hash=story.text_hash) for fetch in old_fetches]
    return replace(story, fetches=(*corrected, *story.fetches))


def hash_without_suffixes(title: str, body: str, story: Story) -> str:
    return text_hash(cut_title(strip_outlet(title, story)), strip_omitted_count(body))
