"""Reads a page with the earlier text of its story, if the page still prints that. This runs in a worker."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from aggregator.drops import Drop
from aggregator.model import MISREAD, Page, Story
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from aggregator.reading import Reading
from aggregator.reading.kind.features import visible_text
from aggregator.revisions.merge import as_revision
from aggregator.revisions.page_values import record_misread
from aggregator.revisions.substitutes import is_much_shorter, is_teaser
from aggregator.utils.printable import comparison_key

MIN_PRINTED_SHARE = 0.9  # of what the new text lacks
PIECE_CHARS = 30  # texts are compared in pieces, because an advertisement or a caption may interrupt a paragraph


def read_with_earlier_text(
    pipeline: ReadPipeline, page: Page, story: Story, earlier_body: str, earlier_page: Page | None
) -> Story:
    """Return the story of a page with the earlier text, marked as misread, or else *story* as it is.

    story: what was read from the page. earlier_page: the one that had the earlier text, if it is still archived.
    """
    printed = comparison_key(visible_text(Reading.open(page).body))
    if not _prints_missing_text(printed, earlier_body, story.body):
        return story
    body = _confirm_loss(pipeline, earlier_page, page, story.body) if earlier_page else earlier_body
    if not body:
        return story
    restored = _read(pipeline, page, {**page.spider_values, "body": _restore_body(body, story, printed)})
    if restored is None:
        return story
    return record_misread(replace(restored, body_doubt=MISREAD), is_misread=True)


def prints_deleted_text(earlier_body: str, body: str, page: Page) -> bool:
    """Return whether the text that seems deleted is still on the page, so that the extraction must have missed it.

    It is false if the body also has new words, or if the page lacks more than a little of the missing text.
    """
    earlier_key = comparison_key(earlier_body)
    if not all(piece in earlier_key for piece in _cut_into_pieces(body)):  # new words are the outlet's own edit
        return False
    printed = comparison_key(visible_text(Reading.open(page).body))
    return _prints_missing_text(printed, earlier_body, body)


def _prints_missing_text(printed: str, earlier_body: str, body: str) -> bool:
    """Return whether a page prints nearly all that its body lacks of an earlier one. printed: its comparison key."""
    extracted = comparison_key(body)
    missing = [piece for piece in _cut_into_pieces(earlier_body) if piece not in extracted]
    return bool(missing) and _count_found(missing, printed) >= MIN_PRINTED_SHARE * len(missing)


def _confirm_loss(pipeline: ReadPipeline, earlier_page: Page, page: Page, body: str) -> str:
    """Return today's text of the earlier page. It is empty if a selector or our extraction changed, and not the page.

    body: what was read from the later page.
    """
    selected_body = str(earlier_page.spider_values.get("body") or "")
    if is_much_shorter(body, selected_body) and _has_moved(earlier_page, page, selected_body, body):
        return selected_body
    before, after = _read(pipeline, earlier_page, {}), _read(pipeline, page, {})
    if before is None or not is_much_shorter(after.body if after else "", before.body):
        return ""
    return selected_body or before.body


def _has_moved(earlier_page: Page, page: Page, earlier_body: str, body: str) -> bool:
    """Return whether most of what a body lacks is now in other markup, where an unchanged selector may miss it."""
    earlier_key, key = comparison_key(earlier_body), comparison_key(body)
    missing = {(path, text) for path, text in _locate_texts(earlier_page) if text in earlier_key and text not in key}
    moved = missing - _locate_texts(page)
    return len(moved) > len(missing) / 2


def _locate_texts(page: Page) -> set[tuple[str, str]]:
    """Return the path, as tags and classes, and the comparison key of each element that has a text of its own."""
    located = set()
    for element in Reading.open(page).body.xpath(".//*[text()[normalize-space()]]"):
        # The classes of <html> and <body> are left out, because they change without a redesign.
        nodes = element.xpath("ancestor-or-self::*[ancestor::body]")
        path = "/".join(f"{node.tag}.{node.get('class', '')}" for node in nodes)
        text = comparison_key(visible_text(element))
        if len(text) >= PIECE_CHARS:
            located.add((path, text))
    return located


def _restore_body(earlier_body: str, story: Story, printed: str) -> str:
    """Return the story's new paragraphs, which may hold a denial, above the earlier ones that the page still prints."""
    extracted = comparison_key(story.body)
    earlier = [text for text in earlier_body.split("\n\n") if _is_still_printed(text, printed, extracted)]
    known = comparison_key(" ".join((story.title, *earlier)))
    added = [text for text in story.body.split("\n\n") if comparison_key(text) not in known]
    revision = as_revision(story)
    if is_teaser(revision, replace(revision, body=earlier_body)):  # what it adds is a paywall's message
        added = [text for text in added if _is_edited_paragraph(text, earlier_body)]
    return "\n\n".join((*added, *earlier))


def _is_still_printed(paragraph: str, printed: str, extracted: str) -> bool:
    """Return False for a paragraph that the outlet has deleted, or of which the extracted text has a new version."""
    pieces = _cut_into_pieces(paragraph)
    printed_count = _count_found(pieces, printed)
    if printed_count == len(pieces):
        return True
    return printed_count - _count_found(pieces, extracted) >= len(pieces) / 2


def _is_edited_paragraph(paragraph: str, earlier_body: str) -> bool:
    """Return whether a paragraph begins like one of the earlier text."""
    return comparison_key(paragraph)[:PIECE_CHARS] in comparison_key(earlier_body)


def _cut_into_pieces(text: str) -> list[str]:
    """Return the letters and digits of each line in pieces of PIECE_CHARS.

    The last piece of a line overlaps the one before it, because a shorter one could be found anywhere by chance.
    """
    pieces = []
    for line in map(comparison_key, text.splitlines()):
        starts = range(0, len(line) - PIECE_CHARS, PIECE_CHARS)
        pieces += [line[start : start + PIECE_CHARS] for start in starts]
        if line:
            pieces.append(line[-PIECE_CHARS:])
    return pieces


def _count_found(pieces: list[str], text: str) -> int:
    return sum(piece in text for piece in pieces)


def _read(pipeline: ReadPipeline, page: Page, spider_values: Mapping[str, Any]) -> Story | None:
    """Return the story of a page with these values of a spider, or None if it has none."""
    try:
        return pipeline.read(replace(page, spider_values=spider_values)).story
    except Drop:
        return None
