"""Measures what a story adds: the text that it neither credits to others nor shares with an earlier story."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from aggregator.attribution.english import speakers
from aggregator.attribution.passage import Passage
from aggregator.clusters.duplicates import ShingledText
from aggregator.model import Span
from aggregator.search.sourcing import cues
from aggregator.search.sourcing.prepared_stories import OutletReport
from aggregator.utils.sentences import sentence_spans

MAX_BODY_CHARS = 20_000
MAX_SENTENCES = 400
MIN_COPIED_SHARE = 0.5  # of a sentence's three-word runs that earlier stories have, for it to count as copied
MIN_REWORDED_SHARE = 0.8  # of a sentence's words that a followed story has, for it to count as reworded
MIN_FRESH_WORDS = 25  # about one long sentence
MIN_FRESH_SHARE = 0.15
MIN_QUOTATION_WORDS = 4  # shorter text in quotation marks is usually a title


@dataclass(frozen=True, slots=True)
class Novelty:
    """What a story adds to the earlier ones.

    words: how many words were examined. fresh: how many of them are neither credited nor repeated.
    repeated_story: the id of the earlier story from which most was copied; None if nothing was.
    sources: the kinds of source in the fresh text, as phrases ("a quotation").
    """

    words: int
    fresh: int
    repeated_story: str | None
    sources: tuple[str, ...]

    @property
    def share(self) -> float:
        """The share of fresh words, 0..1."""
        return self.fresh / self.words if self.words else 0.0

    @property
    def is_negligible(self) -> bool:
        """Whether a reader of the earlier stories would learn next to nothing."""
        return self.fresh < MIN_FRESH_WORDS or self.share < MIN_FRESH_SHARE


@dataclass
class NoveltyTracker:
    """Remembers the text of the stories so far.

    runs: the hash of each three-word run, with the id of the first story that had it. words: a cache, by story id.
    """

    runs: dict[int, str] = field(default_factory=dict)
    words: dict[str, frozenset[bytes]] = field(default_factory=dict)

    def add(self, report: OutletReport) -> None:
        """Count the text of this story as published from now on."""
        for run in ShingledText.of(report.story.body[:MAX_BODY_CHARS]).runs:
            self.runs.setdefault(run, report.id)

    def measure(self, report: OutletReport, followed: Sequence[OutletReport]) -> Novelty:
        """Compare a story with all that were added. followed: the stories whose news it may have reworded."""
        passage = Passage("body", report.story.body[:MAX_BODY_CHARS])
        followed_words = frozenset[bytes]().union(*map(self._vocabulary, followed))
        credited_spans = _find_credited_spans(report, passage)
        word_count = fresh_count = 0
        copied_runs: Counter[str] = Counter()
        sources: list[str] = []
        for span in sentence_spans(passage.original)[:MAX_SENTENCES]:
            sentence = ShingledText.of(passage.original[span.start : span.end])
            word_count += len(sentence.words)
            earlier_runs = Counter(self.runs[run] for run in sentence.runs if run in self.runs)
            if earlier_runs.total() >= MIN_COPIED_SHARE * len(sentence.runs):
                copied_runs += earlier_runs
            elif not _is_credited(span, passage, credited_spans) and not _is_reworded(sentence, followed_words):
                fresh_count += len(sentence.words)
                sources += _find_sources(passage, span)
        repeated_story = copied_runs.most_common(1)[0][0] if copied_runs else None
        return Novelty(word_count, fresh_count, repeated_story, tuple(dict.fromkeys(sources)))

    def _vocabulary(self, report: OutletReport) -> frozenset[bytes]:
        if report.id not in self.words:
            self.words[report.id] = frozenset(ShingledText.of(report.story.body[:MAX_BODY_CHARS]).words)
        return self.words[report.id]


def _find_credited_spans(report: OutletReport, passage: Passage) -> tuple[Span, ...]:
    """Return the spans of the body that a story credits to other outlets.

    They are the names and claims of those outlets, and every quotation after the first credit.
    """
    if not report.attributions:
        return ()
    spans = []
    for attribution in report.attributions:
        if attribution.field == "body":
            spans.append(Span(attribution.start, attribution.end))
            if attribution.claim:
                spans.append(attribution.claim)
    if not spans:
        return passage.quotations  # the credit is in the title
    first_offset = min(span.start for span in spans)
    return (*spans, *(span for span in passage.quotations if span.end > first_offset))


def _is_credited(sentence: Span, passage: Passage, credited_spans: Sequence[Span]) -> bool:
    if not credited_spans:
        return False
    if any(span.start < sentence.end and span.end > sentence.start for span in credited_spans):
        return True
    return bool(cues.CONTINUES_CREDIT.search(passage.original, sentence.start, sentence.end))


def _is_reworded(sentence: ShingledText, followed_words: frozenset[bytes]) -> bool:
    words = frozenset(sentence.words)
    return len(words & followed_words) >= MIN_REWORDED_SHARE * len(words)


def _find_sources(passage: Passage, sentence: Span) -> Iterator[str]:
    """Yield the kinds of source that a sentence cites, as phrases such as "a document"."""
    for quotation in passage.quotations_near(sentence.start + 1, sentence.end - 1, 0):
        word_count = len(passage.original[quotation.start : quotation.end].split())
        if quotation.start < sentence.end and word_count >= MIN_QUOTATION_WORDS:
            yield "a quotation"
    text = passage.original[sentence.start : sentence.end]
    if speakers.INSIDER_SAYS.search(text):
        yield "an unnamed source"
    if cues.FROM_DOCUMENT.search(text):
        yield "a document"
    if speakers.NAMED_SPEAKER.search(text):
        yield "a named source"
