"""Finds every case of each judgement in a set of news, with the functions that the pages and messages use."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, time, timedelta
from functools import partial
from zoneinfo import ZoneInfo

from aggregator.attribution.outlet_names import outlet_name
from aggregator.cli.terminal.formatting import format_shown_label
from aggregator.digest.contents.items import UPDATE_HEADINGS
from aggregator.happenings.kinds import HAPPENINGS
from aggregator.model import Story
from aggregator.people.describe import describe_identity
from aggregator.people.facts import is_listed
from aggregator.search.analytics.trending import DEFAULT_PAST, MIN_SHOWN_STORIES, find_trending
from aggregator.search.event_stories import group_by_event
from aggregator.search.ranking.describe import choose_headline
from aggregator.search.sites import load_outlets
from aggregator.search.sourcing import Coverage, analyse_coverage
from aggregator.search.sourcing.citations import denial_of
from aggregator.search.sourcing.denials import denies
from aggregator.search.sourcing.shown_labels import show_label
from aggregator.search.threads import get_thread
from aggregator.search.turns.aftermaths import judge_aftermath
from aggregator.utils.days import Clock
from aggregator.web.context import AppContext
from aggregator.web.html.tree import OutletBranch, credit_tree
from aggregator.web.views.people.person_facts import REPORT_AGE, build_profile
from benchmarks.statements.news import IndexedNews

STORY_CHARS = 8_000  # of the one story that a case is about
OPENING_CHARS = 600  # of each of several stories
CREDIT_CHARS = 200  # on each side of a credit
MAX_EVENT_STORIES = 25
MAX_TRENDING = 10
DAY = timedelta(days=1)
MORNING = time(6, tzinfo=UTC)
ENTRY_JUDGEMENTS = {"credits": "credits", "cites": "cites-directly"}  # by the first word of an entry's reason


@dataclass(frozen=True, slots=True)
class Case:
    """One use of a judgement. shown: what the reader sees. text: what is needed to judge it."""

    judgement: str
    shown: str
    text: str


def find_cases(news: IndexedNews) -> Iterator[Case]:
    """Yield all cases of a set, always in the same order."""
    events = {id: stories for id, stories in group_by_event(news.stories).items() if len(stories) > 1}
    for id, stories in events.items():
        yield from _timeline_cases(analyse_coverage(id, stories, load_outlets()), stories)
        yield from _event_denial_cases(stories)
    if news.source.is_for_events_only:
        return
    for stories in events.values():
        yield from _later_report_cases(stories)
    for story in news.stories:
        yield from _story_cases(story)
    yield from _thread_cases(news)
    yield from _person_cases(news)
    if news.source.has_daily_news:
        first, last = (datetime.combine(news.stories[place].time.date(), MORNING) for place in (0, -1))
        for days in range(DEFAULT_PAST.days + 1, (last - first).days + 1):
            yield from _trending_cases(news, first + days * DAY)


def _describe(story: Story, chars: int = STORY_CHARS) -> str:
    """Return a story's headline, the start of its text, and the passages further down that name another outlet."""
    heading = f"**{story.title}** ({outlet_name(story)}, {story.time:%Y-%m-%d %H:%M})"
    late_credits = [credit for credit in story.attributions if credit.field == "body" and credit.end > chars]
    passages = [story.body[max(0, credit.start - CREDIT_CHARS) : credit.end + CREDIT_CHARS] for credit in late_credits]
    parts = [heading, story.body[:chars], *(f"[…] {passage}" for passage in passages)]
    return "\n> ".join(" ".join(part.split()) for part in parts)


def _describe_all(stories: Iterable[Story], chars: int = OPENING_CHARS) -> str:
    return "\n\n".join(_describe(story, chars) for story in stories)


def _story_cases(story: Story) -> Iterator[Case]:
    case = partial(Case, text=_describe(story))
    if label := show_label(story):
        shown = format_shown_label(story, outlet_name(story), story.title)
        yield case(label.heading.lower().replace(" ", "-"), f"{story.title}\n\n{shown}")
    in_headline = {mention.person for mention in story.mentions if mention.field == "title"}
    for person in story.people:
        if person.role == "about":
            yield case("main-subject", f"{person.name}: main subject")
        elif person.id not in in_headline:
            yield case("passing-mention", f"In a search for {person.name}: Mentioned in the text")
    for happening in story.happenings:
        yield case("topics", f"Topic: {HAPPENINGS[happening].topic}")
    if story.promotion:
        yield case("promotions", "Marked as a promotion, and left out of the news")


def _event_denial_cases(stories: Sequence[Story]) -> Iterator[Case]:
    lead = choose_headline(stories)
    denial = denial_of(lead, stories)
    label = show_label(denial)
    if denial and label and label.is_red and denial.story != lead.id:
        source = next(story for story in stories if story.id == denial.story)
        shown = f"{lead.title}\n\n{format_shown_label(denial, outlet_name(source), lead.title)}"
        yield Case("denial-of-another-headline", shown, _describe_all([lead, source]))


def _timeline_cases(coverage: Coverage, stories: Sequence[Story]) -> Iterator[Case]:
    by_id = {story.id: story for story in stories}
    if coverage.origin_note and len({story.site for story in stories}) > 1:
        named = [story for place, story in enumerate(stories) if place < MAX_EVENT_STORIES or story.attributions]
        shown = f"{choose_headline(stories).title}\n\n{coverage.origin_note}"
        yield Case(_origin_judgement(coverage), shown, _describe_all(named))
    for entry in coverage.timeline:
        story, shown = by_id[entry.story], f"{entry.name} {entry.reason}"
        if entry.reason and entry.copy_of in by_id:
            yield Case("copy-of", shown, _describe_all([story, by_id[entry.copy_of]], STORY_CHARS // 4))
        elif entry.role != "broke" and (judgement := ENTRY_JUDGEMENTS.get(entry.reason.partition(" ")[0])):
            yield Case(judgement, shown, _describe(story))
    for parent, child in _pairs(credit_tree(coverage)):
        entries = [entry for entry in coverage.timeline if entry.name == child.name]
        ids = [id for entry in entries for id in (entry.story, entry.copy_of) if id is not None and id in by_id]
        shown = f"Who credits whom\n\n- {parent.name}\n    - {child.name}"
        yield Case("who-credits-whom", shown, _describe_all(by_id[id] for id in ids))


def _origin_judgement(coverage: Coverage) -> str:
    origin = coverage.origin
    if origin.is_established:
        return "had-it-first"
    if origin.is_post:
        return "mention-a-platform"
    return "earliest-we-saw" if origin.earliest else "origin-without-verdict"


def _pairs(branches: Iterable[OutletBranch]) -> Iterator[tuple[OutletBranch, OutletBranch]]:
    for branch in branches:
        yield from ((branch, child) for child in branch.children)
        yield from _pairs(branch.children)


def _thread_cases(news: IndexedNews) -> Iterator[Case]:
    by_id = {story.id: story for story in news.stories}
    events_by_thread: dict[str, set[str]] = defaultdict(set)
    for story in news.stories:
        if story.thread:
            events_by_thread[story.thread].add(story.event_id)
    for id, events in events_by_thread.items():
        thread = get_thread(news.index, id) if len(events) > 1 else None
        if thread is None:
            continue
        title = by_id[thread.main_event.headline_id]
        points = "\n".join(f"- {point.at:%Y-%m-%d} {point.headline}" for point in thread.turning_points)
        for point in thread.turning_points:
            if point.id != thread.main_event.id:
                text = f"{_describe_all([title, by_id[point.headline_id]])}\n\nThe whole list:\n\n{points}"
                yield Case("turning-points", f"{thread.title}\n\nSelected events: {point.headline}", text)
            for event in (point, *point.related):
                if event.id != thread.main_event.id:
                    text = _describe_all([title, by_id[event.headline_id]])
                    yield Case("related-stories", f"{thread.title}\n\nRelated stories: {event.headline}", text)


def _person_cases(news: IndexedNews) -> Iterator[Case]:
    """Yield what the page of each main subject says, at a time when all stories of the set count as recent."""
    clock = Clock(ZoneInfo("UTC"), news.stories[0].time + REPORT_AGE)
    context = AppContext(news.config, news.index, news.gazetteer, lambda: clock)
    by_id = {story.id: story for story in news.stories}
    latest_stories = {id: story for story in news.stories for id in story.subject_ids}
    for id, story in latest_stories.items():
        profile = build_profile(context, news.gazetteer.person(id))
        if words := describe_identity(profile.occupations, profile.born, profile.died):
            shown = f"{profile.name}\n\nListed as {words}\n\n{profile.notice}"
            yield Case("listed-as", shown, _describe(story, OPENING_CHARS))
        for report in profile.reports:
            beside = f", beside {news.gazetteer.person(report.related).name}" if report.related else ""
            shown = f"On the page of {profile.name}{beside}: Recent report “{report.headline}” ({report.outlet})"
            yield Case("recent-report", shown, _describe(by_id[report.story], OPENING_CHARS))


def _later_report_cases(stories: Sequence[Story]) -> Iterator[Case]:
    """Yield each later report of an event once, below the first headline that it overtakes.

    They are too rare in real digests, so every story counts as a headline that a digest may have shown.
    """
    standing = [story for story in stories if not story.promotion and not story.duplicate_of]
    seen = set()
    for earlier in standing[:MAX_EVENT_STORIES]:
        later = judge_aftermath(earlier, standing).overtaking
        if later is None or later.id in seen or denies(later, earlier):  # a denial has a heading of its own
            continue
        seen.add(later.id)
        shown = f"{earlier.title}\n\n{UPDATE_HEADINGS['overtaken']}: “{later.title}” ({outlet_name(later)})"
        yield Case("later-report", shown, _describe_all([earlier, later]))


def _trending_cases(news: IndexedNews, now: datetime) -> Iterator[Case]:
    may_list = partial(is_listed, news.gazetteer, today=now.date())
    for trend in find_trending(news.index, now, MAX_TRENDING, is_listed=may_list):
        if trend.stories < MIN_SHOWN_STORIES:
            continue
        recent = [story for story in news.stories if now - DAY <= story.time < now and trend.id in story.subject_ids]
        shown = f"In the news more than usual: {news.gazetteer.person(trend.id).name}, {trend.stories} stories"
        past = f"Stories about the person in the {DEFAULT_PAST.days} days before: {trend.before}."
        yield Case("trending", shown, f"{past}\n\n{_describe_all(recent[:MAX_EVENT_STORIES])}")
