"""Chooses the evidence to show for an event. An event has no verdict of its own."""

import re
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass

from aggregator.model import Citation, Story
from aggregator.people.spelling.fold import key
from aggregator.search.sourcing.denials import denies
from aggregator.search.sourcing.shown_labels import has_red_label, show_label

MIN_SHARED_WORDS = 0.7  # share of the words of two sentences that both must have to count as one statement
_WORD = re.compile(r"\w+")


@dataclass(frozen=True, slots=True)
class CitationGroup:
    """The earliest citation of a statement, and the later ones that repeat it or rely on the same source."""

    citation: Citation
    repeats: tuple[Citation, ...] = ()


def cite(story: Story) -> Citation | None:
    """Return the evidence of a story together with its outlet and time, or None if it has no evidence."""
    if story.evidence is None:
        return None
    return Citation(story.evidence, story.id, story.site, story.url, story.time, evidence_start=story.evidence_start)


def latest_denial(citations: Iterable[Citation | None]) -> Citation | None:
    """Return the most recent citation that reports a denial, or None.

    A denial in a headline or an opening is preferred to one further down, which may be about something else.
    """
    denials = [citation for citation in citations if citation and citation.evidence.label == "denial"]
    return max(denials, key=lambda citation: (has_red_label(citation), citation.at, citation.story), default=None)


def denial_of(shown: Story, stories: Iterable[Story]) -> Citation | None:
    """Return the latest denial of what the headline of *shown* claims, among the stories of its event, or None."""
    return latest_denial(cite(story) for story in stories if not story.is_withdrawn and denies(story, shown))


def choose_citation(stories: Iterable[Story], shown: Story) -> Citation | None:
    """Return the citation for a story in a list of events: the latest denial of it, or else its own evidence."""
    return denial_of(shown, stories) or cite(shown)


def group_citations(stories: Iterable[Story]) -> tuple[CitationGroup, ...]:
    """Return the evidence of an event's stories, oldest first, with repeats of a source grouped under the earliest.

    Stories that their outlet has taken down or retracted are left out.
    """
    quotable = (story for story in stories if not story.is_withdrawn)
    statements = [_parse_statement(story, citation) for story in quotable if (citation := cite(story))]
    statements.sort(key=lambda statement: (statement.citation.at, statement.citation.story))
    groups: list[list[_Statement]] = []
    for statement in statements:
        group = next((group for group in groups if statement.repeats(group[0])), None)
        if group:
            group.append(statement)
        else:
            groups.append([statement])
    return tuple(CitationGroup(first.citation, tuple(later.citation for later in rest)) for first, *rest in groups)


def group_shown_citations(stories: Iterable[Story]) -> tuple[CitationGroup, ...]:
    """Group the evidence of an event's stories like `group_citations`, but only for the labels that readers see.

    Only labels with the same heading are grouped, so that a plain heading never hides a red one.
    """
    by_heading: dict[str, list[Story]] = defaultdict(list)
    for story in stories:
        if label := show_label(story):
            by_heading[label.heading].append(story)
    groups = [*group_citations(alike) for alike in by_heading.values()]
    return tuple(sorted(groups, key=lambda group: (group.citation.at, group.citation.story)))


def compact_name(name: str) -> str:
    """Return an outlet's name as it would appear in a domain: "The Daily Mail" becomes "dailymail"."""
    return "".join(filter(str.isalnum, key(name))).removeprefix("the")


def credited_outlet(story: Story) -> str:
    """Return the other outlet that a story's evidence sentence credits, or an empty string if it credits none."""
    if story.evidence is None:
        return ""
    field, sentence = story.evidence.field, story.evidence.sentence
    start = (story.title if field == "title" else story.body).find(sentence)
    if start < 0:
        return ""
    for credit in story.attributions:
        if credit.field == field and start <= credit.start < start + len(sentence) and not credit.self_credit:
            return credit.outlet
    return ""


@dataclass(frozen=True, slots=True)
class _Statement:
    """A citation prepared for comparison. source: the outlet that the sentence credits, or else its publisher."""

    citation: Citation
    source: str
    words: frozenset[str]

    def repeats(self, earlier: _Statement) -> bool:
        evidence, earlier_evidence = self.citation.evidence, earlier.citation.evidence
        if evidence.label != earlier_evidence.label:
            return False
        if len(self.words & earlier.words) >= MIN_SHARED_WORDS * len(self.words | earlier.words):
            return True
        # An outlet that returns to a story may have something new, so only another outlet can repeat its source.
        is_other_site = self.citation.site != earlier.citation.site
        speakers = {key(evidence.speaker), key(earlier_evidence.speaker)} - {""}
        return is_other_site and self.source == earlier.source and len(speakers) <= 1


def _parse_statement(story: Story, citation: Citation) -> _Statement:
    source = compact_name(credited_outlet(story) or story.publisher or story.site)
    words = frozenset(_WORD.findall(citation.evidence.sentence.casefold()))
    return _Statement(citation, source, words)
