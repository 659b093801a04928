"""The quotations in digests and alerts. A label is only ever shown together with its sentence and its outlet."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import UTC, datetime

from aggregator.attribution.outlet_names import outlet_name
from aggregator.config.translation import gettext, in_quotes, with_colon
from aggregator.model import EVIDENCE_HEADINGS, Citation, Evidence, EvidenceLabel, Story
from aggregator.search.ranking.summary import choose_summary
from aggregator.search.sourcing.citations import choose_citation
from aggregator.search.sourcing.shown_labels import show_label
from aggregator.utils.printable import comparison_key

MAX_SENTENCE_CHARS = 1_000  # a longer sentence is left out with its label, because cutting it could change its meaning
MAX_OUTLET_CHARS = 300
MAX_URL_CHARS = 1_000


@dataclass(frozen=True, slots=True)
class CreditedQuote:
    """A labelled sentence, with the id, URL and outlet of its story.

    speaker: empty unless the sentence names one.
    shown_heading: what readers see of the label; None if they see no label. is_red: it says that the news is denied.
    """

    story: str
    url: str
    outlet: str
    label: EvidenceLabel
    sentence: str
    speaker: str = ""
    shown_heading: str | None = ""
    is_red: bool = False

    def __post_init__(self) -> None:
        """Decide how to show a quotation that an earlier release stored. It is taken to be from the opening."""
        if self.shown_heading != "":
            return
        evidence = Evidence(self.label, self.sentence, "body")
        any_time = datetime.fromtimestamp(0, UTC)
        shown = show_label(Citation(evidence, self.story, self.outlet, self.url, any_time))
        object.__setattr__(self, "shown_heading", shown.heading if shown else None)
        object.__setattr__(self, "is_red", bool(shown and shown.is_red))

    @property
    def heading(self) -> str:
        """Return `shown_heading`, or the name of the label if readers see none."""
        return gettext(self.shown_heading or EVIDENCE_HEADINGS[self.label])

    @property
    def text(self) -> str:
        """Return the label if readers see it, the sentence and the outlet on one line."""
        quotation = f"{in_quotes(self.sentence)} ({self.outlet})"
        return f"{with_colon(self.heading)} {quotation}" if self.shown_heading else quotation

    def is_headline(self, title: str) -> bool:
        """Return whether the sentence is this headline, so that it need not be printed again."""
        return bool(title) and comparison_key(self.sentence) == comparison_key(title)

    def adds_to(self, title: str) -> bool:
        """Return whether the quotation is worth showing below this headline.

        It is not if readers see no label, or if it would only label the headline itself as "On the record".
        """
        if self.shown_heading is None:
            return False
        return self.label != "on_record" or not self.is_headline(title)

    def text_below(self, title: str) -> str:
        """Return `text`, but without the sentence if that is the headline."""
        if not self.is_headline(title):
            return self.text
        label = gettext("%(label)s, in this headline", label=self.heading)
        return f"{label} ({self.outlet})"

    def contains(self, excerpt: str) -> bool:
        """Return whether an excerpt, which may be cut off with "…", only repeats the start of the sentence."""
        return self.sentence.startswith(excerpt.removesuffix(" …"))


@dataclass(frozen=True, slots=True)
class CreditedSummary:
    """A complete sentence that explains a headline, with the id, URL and outlet of the story that it is from."""

    story: str
    url: str
    outlet: str
    sentence: str


def summarise_event(stories: Iterable[Story], shown: Story) -> CreditedSummary | None:
    """Return a sentence that sums up the event, with its source, or None if no story has a suitable one."""
    summary = choose_summary(stories, shown)
    if summary is None:
        return None
    source = summary.story
    url = source.url if len(source.url) <= MAX_URL_CHARS else ""
    return CreditedSummary(source.id, url, outlet_name(source)[:MAX_OUTLET_CHARS], summary.sentence)


def quote_story(story: Story) -> CreditedQuote | None:
    """Return the story's evidence as a credited quote, or None if it has none, or was removed or retracted."""
    evidence = story.evidence
    if evidence is None or len(evidence.sentence) > MAX_SENTENCE_CHARS or story.is_withdrawn:
        return None
    shown = show_label(story)
    return CreditedQuote(
        story=story.id,
        url=story.url if len(story.url) <= MAX_URL_CHARS else "",
        outlet=outlet_name(story)[:MAX_OUTLET_CHARS],
        label=evidence.label,
        sentence=" ".join(evidence.sentence.split()),
        speaker=evidence.speaker,
        shown_heading=shown.heading if shown else None,
        is_red=bool(shown and shown.is_red),
    )


def choose_quote(stories: Iterable[Story], shown: Story) -> CreditedQuote | None:
    """Return the latest denial among the stories of an event, or else the evidence of the story that is shown."""
    candidates = {story.id: story for story in (*stories, shown) if not story.is_withdrawn}
    citation = choose_citation(candidates.values(), shown)
    if citation is None or citation.story not in candidates:
        return None
    return quote_story(candidates[citation.story])
