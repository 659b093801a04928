"""Recognises a story that gains or loses further pages only because a fetch has missed them. That is no edit.

No watch reports such a story again, unless it was reported as cut. Pages count as missed if the previous fetch was cut,
or if its archived page links to the second one. The archive records this with the merged page, so a replay agrees.
"""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import datetime
from itertools import pairwise

from aggregator.model import Fetch, Revision
from aggregator.revisions.copies import is_copy
from aggregator.revisions.marks import remove_notices

MAX_PAGER_CHARS = 40


def gains_pages(previous: Fetch, fetch: Fetch) -> bool:
    """Return whether a fetch has pages that the previous one missed, rather than pages that the outlet has added."""
    return fetch.parts > previous.parts and (previous.is_cut or fetch.has_missed_parts)


def only_gains_pages(previous: Fetch, fetch: Fetch, texts: Mapping[str, Revision]) -> bool:
    """Return whether a fetch `gains_pages`, and begins with the previous text. texts: those of the story, by hash."""
    return gains_pages(previous, fetch) and _is_start(texts.get(previous.text_hash), texts.get(fetch.text_hash))


def loses_pages(previous: Fetch, fetch: Fetch) -> bool:
    """Return whether a fetch has missed pages that the previous one had."""
    return fetch.is_cut and fetch.parts < previous.parts


def only_loses_pages(previous: Fetch, fetch: Fetch, texts: Mapping[str, Revision]) -> bool:
    """Return whether a fetch `loses_pages`, and has only the start of the previous text, apart from notices."""
    part, whole = texts.get(fetch.text_hash), texts.get(previous.text_hash)
    if not loses_pages(previous, fetch) or part is None or whole is None:
        return False
    new_notices = set(fetch.notices).difference(previous.notices)
    start = remove_notices(part.body, new_notices)
    return start != "" and _is_start(replace(part, body=start), whole)


def without_losses(fetches: Iterable[Fetch]) -> list[Fetch]:
    """Leave out the copies and cut fetches that replaced nothing. The next one is compared with the whole text."""
    result: list[Fetch] = []
    for fetch in fetches:
        is_loss = result and loses_pages(result[-1], fetch) and fetch.text_hash == result[-1].text_hash
        is_further_copy = result and is_copy(fetch)
        if not is_loss and not is_further_copy:
            result.append(fetch)
    return result


def complete_first_text(fetches: Mapping[datetime, Fetch], texts: Mapping[str, Revision]) -> dict[datetime, Fetch]:
    """Count the fetches of a story's first pages as fetches of its whole text.

    A story that was edited before keeps its texts, because the new pages would otherwise count towards that edit.
    """
    result = dict(sorted(fetches.items()))
    for previous, fetch in pairwise(without_losses(result.values())):
        if not gains_pages(previous, fetch):
            continue
        earlier = [each for each in result.values() if each.at < fetch.at]
        hashes = {each.text_hash for each in earlier} - {fetch.text_hash}
        if len(hashes) == 1 and _is_start(texts.get(hashes.pop()), texts.get(fetch.text_hash)):
            result |= {each.at: replace(each, text_hash=fetch.text_hash) for each in earlier}
    return result


def _is_start(part: Revision | None, whole: Revision | None) -> bool:
    """Return whether a text begins with another. A last line such as "Next page" may be missing."""
    if part is None or whole is None or part.title != whole.title:
        return False
    start, _, last_line = part.body.rpartition("\n\n")
    is_label = len(last_line) <= MAX_PAGER_CHARS and not last_line.endswith(".")
    return whole.body.startswith(start if start and is_label else part.body)
