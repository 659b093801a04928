"""The opening of a story: enough to decide whether to read it, never the whole text."""

from functools import lru_cache
from itertools import dropwhile, islice

from aggregator.clusters.openings import skip_front_matter
from aggregator.search.ranking.summary import is_note
from aggregator.utils.sentences import iter_spans, split_sentences

MAX_SENTENCES = 2
MAX_CHARS = 320  # two long sentences
MAX_SHARE = 0.5  # of the words of the body
CACHE_SIZE = 256  # stories; today's digest is composed again whenever one arrives


@lru_cache(maxsize=CACHE_SIZE)
def excerpt(body: str, title: str = "") -> str:
    """Return the first sentences of a story on one line.

    If even the first sentence is too long, it is cut after a word and ends in "…".
    """
    max_words = int(len(body.split()) * MAX_SHARE)
    opening = skip_front_matter(body, title)
    all_sentences = (opening[span.start : span.end] for span in iter_spans(opening))
    after_notes = dropwhile(is_note, all_sentences)
    sentences = list(islice(after_notes, MAX_SENTENCES))
    for count in range(MAX_SENTENCES, 0, -1):
        text = " ".join(sentences[:count])
        if len(text.split()) <= max_words and len(text) <= MAX_CHARS:
            return text
    return _cut_sentence(sentences[0], max_words)


def _cut_sentence(sentence: str, max_words: int) -> str:
    text = " ".join(sentence.split()[:max_words])
    if len(text) > MAX_CHARS:
        text = text[:MAX_CHARS].rsplit(" ", 1)[0]
    if not text:
        return ""
    return text.rstrip(" ,;:.–—-") + " …"


def first_sentence(text: str) -> str:
    """Return the first sentence of a text, or an empty string if it has none."""
    return next(iter(split_sentences(text)), "")
