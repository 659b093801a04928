"""Finds the sentence of a story that contains a name."""

import re

from aggregator.model import Story
from aggregator.people.spelling.fold import fold, key
from aggregator.utils.sentences import sentence_starts

MAX_EXCERPT_CHARS = 240


def sentence(name: str, story: Story) -> str:
    """The first sentence of the body that contains the name, on one line. The title if there is none."""
    body = fold(story.body)
    match = re.search(f" {' +'.join(key(name).split())} ", body.words)
    if match is None:
        return _excerpt(story.title, 0)
    return sentence_around(story.body, *body.span(match.start() + 1, match.end() - 1))


def sentence_around(text: str, start: int, end: int) -> str:
    """The sentence that contains text[start:end], on one line."""
    sentence_start, sentence_end = 0, len(text)
    for offset in sentence_starts(text):
        if offset <= start:
            sentence_start = offset
        elif offset >= end:
            sentence_end = offset
            break
    return _excerpt(text[sentence_start:sentence_end], start - sentence_start)


def _excerpt(text: str, offset: int) -> str:
    """The text on one line. A long one is cut down to the part around the offset."""
    start = max(0, offset - MAX_EXCERPT_CHARS // 2) if len(text) > MAX_EXCERPT_CHARS else 0
    end = start + MAX_EXCERPT_CHARS
    prefix = "… " if start else ""
    suffix = " …" if end < len(text) else ""
    return prefix + " ".join(text[start:end].split()) + suffix
