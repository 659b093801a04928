"""Prepares the stories of an event for analysis: who published each, when, and which outlets it credits."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from aggregator.attribution import Outlets
from aggregator.attribution.cue import ON_AIR_KINDS
from aggregator.attribution.outlet_names import outlet_name
from aggregator.clusters.lead import LEAD_CHARS
from aggregator.model import HEADLINE, Attribution, Story
from aggregator.people.spelling.fold import key
from aggregator.revisions.datelines import as_extracted
from aggregator.search.sourcing import cues
from aggregator.search.sourcing.results import OutletCredit
from aggregator.search.sourcing.timing import PublicationTime
from aggregator.utils.sentences import sentence_spans
from aggregator.utils.urls import site_of
from aggregator.utils.wordlists import read_list

OPENING_CHARS = 250  # about two sentences, which state the news itself
ON_AIR_NEWS = frozenset(read_list(Path(__file__).parent / "data" / "on_air_news.txt"))
MIN_IMPORTED_WORDS = 100  # a shorter text from another program's records is only a summary


@dataclass(frozen=True, slots=True)
class OutletReport:
    """A story with its publisher and credits.

    outlet, name: the id and the name of its publisher.
    credits: the other outlets that it credits, each once, in the order of the text.
    attributions: every place where it credits them.
    own_sources: the kinds of source that the publisher cites as its own.
    copy_of: the id of the story that it duplicates.
    original: the id and the name of the other outlet that its canonical link points to.
    main_sources: the ids of the outlets that it credits in its headline or opening, or for being first.
    """

    story: Story
    outlet: str
    name: str
    time: PublicationTime
    credits: tuple[OutletCredit, ...] = ()
    attributions: tuple[Attribution, ...] = ()
    own_sources: tuple[str, ...] = ()
    copy_of: str | None = None
    original: tuple[str, str] | None = None
    main_sources: frozenset[str] = frozenset()

    @property
    def id(self) -> str:
        """The id of the story."""
        return self.story.id

    @property
    def has_full_text(self) -> bool:
        """Whether we have read the story, and not only its headline and a summary."""
        is_imported = as_extracted(self.story).published_source == "record"
        is_summary = is_imported and len(self.story.body.split()) < MIN_IMPORTED_WORDS
        return self.story.kind != HEADLINE and not is_summary

    @property
    def sources(self) -> tuple[OutletCredit, ...]:
        """The credited outlets without the social platforms."""
        return tuple(credit for credit in self.credits if not credit.is_platform)


@dataclass(frozen=True, slots=True)
class Publishers:
    """Gives the publisher of a story and a credited outlet the same id, so that a credit can be linked to a story.

    unlisted: the domains of publishers that are not in the table of outlets, by each name they may be credited under.
    """

    outlets: Outlets
    unlisted: Mapping[str, str]

    @classmethod
    def of(cls, stories: Iterable[Story], outlets: Outlets) -> Publishers:
        """Build the lookup for the publishers of these stories, including those that the outlet table lacks.

        An unlisted publisher is recognised by its own name, its site's name, and its domain.
        """
        unlisted: dict[str, str] = {}
        for story in stories:
            if outlets.find_by_url(story.canonical_url) is None:
                domain = _domain(story.canonical_url)
                names = domain, domain.partition(".")[0], story.site, story.publisher or domain
                unlisted |= dict.fromkeys(map(_without_spaces, names), domain)
        return cls(outlets, unlisted)

    def of_story(self, story: Story) -> tuple[str, str]:
        """Return the id and the name of a story's publisher. The id of an unlisted one is its domain."""
        outlet_id, _ = self.of_url(story.canonical_url)
        return outlet_id, outlet_name(story, self.outlets)

    def of_url(self, url: str) -> tuple[str, str]:
        """Return the id and the name of the outlet at a URL. For an unlisted one, both are its domain."""
        if listed := self.outlets.find_by_url(url):
            return listed.id, listed.name
        return _domain(url), _domain(url)

    def of_credit(self, credit: Attribution) -> str:
        """Return the id of a credited outlet. For an unlisted one without a story here, that is its normalised name."""
        return credit.outlet_id or self.unlisted.get(_without_spaces(credit.outlet)) or key(credit.outlet)

    def kind(self, outlet: str) -> str:
        """Return the kind of an outlet, such as "platform", or an empty string if it is unlisted."""
        listed = self.outlets.entries.get(outlet)
        return listed.kind if listed else ""

    def reports_news(self, outlet: str, credit: Attribution) -> bool:
        """Return whether a credited outlet is a news outlet.

        An unknown place where somebody spoke doesn't count, because it is often a show.
        """
        if outlet in self.outlets.entries:
            return self.kind(outlet) not in ON_AIR_KINDS or outlet in ON_AIR_NEWS
        return credit.kind != "named_person" or outlet in self.unlisted.values()


def build_reports(stories: Sequence[Story], outlets: Outlets) -> tuple[OutletReport, ...]:
    """Build one report for each story, in order of publication."""
    publishers = Publishers.of(stories, outlets)
    times = {story.id: PublicationTime.of(story) for story in stories}
    originals = _find_originals(stories, times)
    reports = [_build_report(story, times[story.id], publishers, originals.get(story.id)) for story in stories]
    return tuple(sorted(reports, key=lambda report: (report.time.latest, report.time.seen, report.id)))


def _build_report(story: Story, time: PublicationTime, publishers: Publishers, copy_of: str | None) -> OutletReport:
    outlet, name = publishers.of_story(story)
    own, others = [], []
    by_outlet: dict[str, list[Attribution]] = defaultdict(list)
    for attribution in story.attributions:
        credited = publishers.of_credit(attribution)
        # An unlisted publisher may call itself anything, but it is never one of the listed outlets.
        if credited == outlet or (attribution.self_credit and attribution.outlet_id is None):
            own.append(attribution)
        else:
            others.append(attribution)
            by_outlet[credited].append(attribution)
    credits = tuple(_merge_credits(credited, group, story, publishers) for credited, group in by_outlet.items())
    original = publishers.of_url(story.original_url) if story.original_url else None
    if original and original[0] == outlet:
        original = None
    main = frozenset(publishers.of_credit(credit) for credit in others if _is_main_source(credit))
    return OutletReport(story, outlet, name, time, credits, tuple(others), _source_kinds(own), copy_of, original, main)


def _source_kinds(own: Iterable[Attribution]) -> tuple[str, ...]:
    """Return the kinds of an outlet's own sources. What it "previously reported" is not a source."""
    kinds = (credit.kind for credit in own if credit.kind != "outlet_itself" or cues.OWN_FINDING.search(credit.cue))
    return tuple(dict.fromkeys(kinds))


def _merge_credits(outlet: str, credits: Sequence[Attribution], story: Story, publishers: Publishers) -> OutletCredit:
    outlet_kind = publishers.kind(outlet)
    return OutletCredit(
        outlet=outlet,
        name=credits[0].outlet,
        kinds=tuple(dict.fromkeys(credit.kind for credit in credits)),
        stance=next((credit.stance for credit in credits if credit.stance), None),
        leads=any(
            publishers.reports_news(outlet, credit) and _is_for_the_news(credit, story, outlet_kind)
            for credit in credits
        ),
        is_platform=outlet_kind == "platform",
        is_news_outlet=any(publishers.reports_news(outlet, credit) for credit in credits),
    )


def _is_for_the_news(credit: Attribution, story: Story, outlet_kind: str) -> bool:
    """Return whether the credit is for the news itself.

    It is not if it is for a picture, an old interview, background, or a broadcaster's own announcement.
    """
    sentence = _sentence_of(credit, story)
    if cues.PICTURE_CREDIT.match(credit.cue) or cues.LONG_AGO.search(sentence):
        return False
    is_broadcaster = outlet_kind in ("broadcaster", "programme") and credit.kind == "outlet_itself"
    if is_broadcaster and not cues.REPORTED.search(credit.cue):
        return False
    return credit.field == "title" or credit.start < LEAD_CHARS


def _is_main_source(credit: Attribution) -> bool:
    return credit.field == "title" or credit.start < OPENING_CHARS or bool(cues.FIRST.search(credit.cue))


def _sentence_of(credit: Attribution, story: Story) -> str:
    text = (story.title if credit.field == "title" else story.body)[: 2 * LEAD_CHARS]
    return next((text[span.start : span.end] for span in sentence_spans(text) if credit.start < span.end), "")


def _find_originals(stories: Sequence[Story], times: Mapping[str, PublicationTime]) -> dict[str, str]:
    """Map the id of each duplicate to the id of its original.

    The original is the stored one, unless a canonical link names another, or another is certainly older.
    """
    groups: dict[str, list[Story]] = defaultdict(list)
    for story in stories:
        groups[story.duplicate_of or story.id].append(story)
    originals: dict[str, str] = {}
    for original, group in groups.items():
        linked_urls = {story.original_url for story in group}
        if linked := next((story for story in group if story.canonical_url in linked_urls), None):
            original = linked.id
        elif original in times:
            for story in group:
                if times[story.id].is_surely_before(times[original]):
                    original = story.id
        originals |= {story.id: original for story in group if story.id != original}
    return originals


def _domain(url: str) -> str:
    return site_of(url).removeprefix("www.")


def _without_spaces(name: str) -> str:
    """Return a name as it would appear in a domain: in lower case, without spaces or a leading "the"."""
    return key(name).replace(" ", "").removeprefix("the")
