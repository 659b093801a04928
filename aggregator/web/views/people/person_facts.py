"""A celebrity's facts for the API and the pages, with the recent reports that bear on them."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from functools import partial

from aggregator.happenings.detect import has_english_headline
from aggregator.happenings.news import news_happenings
from aggregator.index import Search
from aggregator.index.query.nodes import Between, Exact, Node, all_of, any_of
from aggregator.index.query.parties import match_news
from aggregator.model import Person, Story
from aggregator.people.facts import GroupMembership, PersonFacts, RelatedPerson
from aggregator.people.gazetteer.entry import Provenance
from aggregator.people.whose_news import find_introducing_bands
from aggregator.search.ranking.caveat_reading import read_caveats
from aggregator.search.ranking.caveats import NO_CAVEATS, Caveats
from aggregator.search.ranking.describe import choose_headline
from aggregator.search.stand_ins import Matches, count_matches
from aggregator.utils.printable import sanitize
from aggregator.utils.templates import safe_url
from aggregator.web.context import AppContext

RELATIONSHIP_HAPPENINGS = ("split", "married")
REPORT_AGE = timedelta(days=90)
REPORTS_TTL_S = 60
MAX_REPORT_CANDIDATES = 100


@dataclass(frozen=True, slots=True)
class RecentReport:
    """An outlet's headline on a topic that may change a fact. It is not a fact itself, and may be a rumour or a denial.

    happening: "split" or "married". related: the id of the partner whom the story also names, if any.
    story, url, at: the id, the URL and the publication time of the story. caveats: show them with the headline.
    """

    happening: str
    related: str | None
    headline: str
    language: str | None
    outlet: str
    story: str
    url: str
    at: datetime
    caveats: Caveats = NO_CAVEATS


@dataclass(frozen=True, slots=True)
class CelebrityProfile:
    """What the gazetteer says about a celebrity. Show `notice` with it: most facts are unverified.

    The facts and aliases that the site's operator has entered are left out.
    aliases: for matching, not for display. Some are insults, or names that the person no longer uses.
    qid: the Wikidata item. stories: how many name them, without duplicates.
    died: null doesn't mean that they are alive. origins: where `born` and `died` come from.
    stories_only: they are a minor or a private person, so no facts are given.
    """

    id: str
    name: str
    aliases: tuple[str, ...]
    occupations: tuple[str, ...]
    born: int | None
    qid: str | None
    stories: int
    related: tuple[RelatedPerson, ...] = ()
    groups: tuple[GroupMembership, ...] = ()
    died: int | None = None
    origins: dict[str, Provenance] = field(default_factory=dict)
    notice: str = ""
    stories_only: bool = False
    reports: tuple[RecentReport, ...] = ()


def build_profile(context: AppContext, person: Person, stories: Matches | None = None) -> CelebrityProfile:
    """Build a person's profile, with the facts that may be shown about them and the number of their stories.

    stories: the result of `count_stories`.
    """
    facts = context.person_facts(person.id)
    return CelebrityProfile(
        id=person.id,
        name=person.name,
        aliases=facts.aliases,
        occupations=facts.occupations,
        born=facts.born,
        qid=facts.qid,
        stories=(stories or count_stories(context, person)).total,
        related=facts.related,
        groups=facts.groups,
        died=facts.died,
        origins=facts.origins,
        notice=facts.notice,
        stories_only=facts.stories_only,
        reports=recent_reports(context, person),
    )


def count_stories(context: AppContext, person: Person) -> Matches:
    """Count the stories that name a person, as a search lists them."""
    return count_matches(context.index, context.person_query(person))


def recent_reports(context: AppContext, person: Person) -> tuple[RecentReport, ...]:
    """Return the headlines that may change a fact about a person."""
    return context.cache.get_or_set(("reports", person.id), REPORTS_TTL_S, partial(_find_reports, context, person))


def without_unsourced_romances(related: Iterable[RelatedPerson]) -> list[RelatedPerson]:
    """Leave out each partner or ex whom Wikidata does not name. On a page, that would be our gossip."""
    return [relative for relative in related if relative.kind not in ("partner", "ex") or _is_sourced(relative)]


def _is_sourced(relative: RelatedPerson) -> bool:
    return relative.origin is not None and relative.origin.source == "wikidata"


def _find_reports(context: AppContext, person: Person) -> tuple[RecentReport, ...]:
    facts = context.person_facts(person.id)
    if facts.stories_only:
        return ()
    about = any_of(Exact("about", slug) for slug in context.gazetteer.ids(person.id))
    recent = all_of(about, Between(context.now().now - REPORT_AGE, None))
    return tuple(_find_relationship_reports(context, person, facts, recent))


def _find_relationship_reports(
    context: AppContext, person: Person, facts: PersonFacts, recent: Node
) -> Iterator[RecentReport]:
    """Yield the recent reports on a person's relationships, such as a wedding or a split.

    For each known partner, that is the newest event about the two. For news without a known partner, it is the
    newest event that several outlets report. Headlines also name wedding guests and friends, so a story about any
    other person doesn't count.
    """
    statuses = {relative.id: relative.status for relative in facts.related if relative.status}
    has_topic = any_of(Exact("happening", happening) for happening in RELATIONSHIP_HAPPENINGS)
    query = all_of(recent, has_topic, any_of(map(match_news, RELATIONSHIP_HAPPENINGS)))
    events: dict[tuple[str | None, str, str], list[Story]] = {}
    for hit in context.index.search(Search(query, "newest", MAX_REPORT_CANDIDATES)).hits:
        story = hit.story
        others = _find_subjects(context, story) - {person.id}
        partner = next(iter(others & statuses.keys()), None)
        if not others <= {partner} or not may_be_report(story):
            continue
        news = news_happenings(story, context.gazetteer.ids(person.id))  # slow, so it comes after the other checks
        happening = next((kind for kind in RELATIONSHIP_HAPPENINGS if kind in news), None)
        is_known_end = happening == "split" and partner is not None and statuses[partner] == "former"
        if happening and not is_known_end:
            events.setdefault((partner, happening, story.event_id), []).append(story)
    newest: dict[str | None, tuple[str, Story]] = {}
    for (partner, happening, _), stories in events.items():
        if partner not in newest and (partner or len({story.site for story in stories}) > 1):
            newest[partner] = happening, choose_headline(stories)
    caveats = read_caveats(context.index, [lead for _, lead in newest.values()])
    for partner, (happening, lead) in newest.items():
        if not caveats[lead.id].is_taken_back:
            yield _to_report(context, lead, happening, partner, caveats[lead.id])


def may_be_report(story: Story) -> bool:
    """Return whether a story may be singled out as a report: it is news, not withdrawn, and has an English headline.

    Only in English would we notice that it is taken back.
    """
    return story.is_news and not story.is_withdrawn and has_english_headline(story)


def _find_subjects(context: AppContext, story: Story) -> set[str]:
    """Return the ids of the known people whom a story is about, and the names of the unknown ones."""
    subjects = set(story.subject_ids) - find_introducing_bands(story)
    ids = {context.gazetteer.ids(person)[0] for person in subjects}
    return ids | {name.name for name in story.names if name.role == "about"}


def _to_report(
    context: AppContext, story: Story, happening: str, partner: str | None, caveats: Caveats
) -> RecentReport:
    return RecentReport(
        happening=happening,
        related=partner,
        headline=sanitize(story.title),
        language=story.language,
        outlet=sanitize(context.site_name(story.site)),
        story=story.id,
        url=safe_url(story.url),
        at=story.time,
        caveats=caveats.localize(context.site_name, UTC),
    )
