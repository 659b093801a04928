"""Chooses which steps of a running story are shown: on a person's page, and beside an event or a story."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass

from aggregator.index.base import MAX_BUCKETS
from aggregator.index.query.nodes import Exact, all_of
from aggregator.model import Story
from aggregator.search.event_stories import NOT_WITHDRAWN
from aggregator.search.headlines.news import is_major_news
from aggregator.search.headlines.wording import has_wording
from aggregator.search.turns import classify_turn
from aggregator.web.context import AppContext
from aggregator.web.views.events.cards import EventCard
from aggregator.web.views.events.hidden_outlets import OutletFilter
from aggregator.web.views.lines import EventLine, event_lines

SHOWN_STEPS = 3
STEPS_TTL_S = 60


@dataclass(frozen=True, slots=True)
class RunningStory:
    """The running story to which an event belongs.

    id: that of the thread. events: how many it has. lines: a few of them, newest first.
    """

    id: str
    events: int
    lines: Sequence[EventLine]


def choose_folded_steps(
    cards: Sequence[EventCard], stories: Mapping[str, Story], people: Collection[str], further: Iterable[Story] = ()
) -> set[str]:
    """Return the events of a thread that a person's page folds away.

    The first card and the SHOWN_STEPS others with most outlets stay, and so does all major news. So does each step
    that may deny, settle or take back one that stays, because a reader must not be left with outdated news.

    cards: newest first. stories: the story of each card, by the id of its event. people: the person's ids.
    further: the stories that the page shows further down, which may be steps of the same thread.
    """
    by_outlets = sorted(cards[1:], key=lambda card: -card.other_outlets)
    visible = [stories[card.id] for card in (cards[0], *by_outlets[:SHOWN_STEPS])]
    visible += [story for story in further if story.thread == cards[0].thread]
    folded = set()
    for card in sorted(by_outlets[SHOWN_STEPS:], key=lambda card: stories[card.id].time):
        story = stories[card.id]
        earlier = [shown for shown in visible if shown.time <= story.time]
        if is_major_news(story, people) or _may_answer(card, story, earlier):
            visible.append(story)
        else:
            folded.add(card.id)
    return folded


def load_running_story(thread_id: str | None, event_id: str, outlets: OutletFilter) -> RunningStory | None:
    """Return the newest and the largest events of a thread, apart from this one. None if there is no thread."""
    if thread_id is None:
        return None
    context = outlets.context
    largest, newest = _rank_events(context, thread_id)
    others = [id for id in largest if id != event_id]
    chosen = [id for id in newest if id != event_id][:1]
    chosen += [id for id in others if id not in chosen][: SHOWN_STEPS - 1]
    lines = outlets.filter_lines(event_lines(context, chosen, {}, outlets.languages).values())
    by_time = sorted(lines.values(), key=lambda line: line.when.timestamp() if line.when else 0, reverse=True)
    return RunningStory(thread_id, len(largest), by_time)


def _may_answer(card: EventCard, story: Story, earlier: Sequence[Story]) -> bool:
    """Return whether a story may deny or turn one of the earlier steps of its running story.

    Within one running story, a denial probably answers an earlier step. In doubt, the step is shown.
    """
    if not earlier:
        return False
    if has_wording(story.title, "denial") or card.caveats.objections:
        return True
    return any(classify_turn(story, shown) for shown in earlier)


def _rank_events(context: AppContext, thread_id: str) -> tuple[list[str], list[str]]:
    """Return the ids of a thread's events twice: the largest first, and by their newest story."""

    def rank() -> tuple[list[str], list[str]]:
        query = all_of(Exact("thread", thread_id), NOT_WITHDRAWN)
        rows = context.index.top_values(query, "cluster", MAX_BUCKETS, deduplicated=False)
        newest = sorted(rows, key=lambda row: row.last.timestamp() if row.last else 0, reverse=True)
        return [row.value for row in rows], [row.value for row in newest]

    return context.cache.get_or_set(("thread events", thread_id), STEPS_TTL_S, rank)
