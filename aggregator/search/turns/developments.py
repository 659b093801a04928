"""Finds out whether the news of an event has changed, as when a missing person is found."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import timedelta

from aggregator.clusters.words import stems
from aggregator.happenings.detect import with_english_topics
from aggregator.happenings.news import news_happenings
from aggregator.model import Story
from aggregator.search.event_stories import count_outlets
from aggregator.search.headlines.clarity import REACTION_PENALTY, clarity, find_central, is_teaser, topic_words
from aggregator.search.headlines.member import Member
from aggregator.search.headlines.news import MAJOR_HAPPENINGS
from aggregator.search.headlines.wording import MAX_CHARS, has_wording
from aggregator.search.sourcing.denials import is_denial
from aggregator.search.turns.reversals import (
    PAUSE,
    find_reversals,
    is_reversal,
    negates,
    restates,
    reverses,
    takes_back,
)
from aggregator.search.turns.undoing import refutes_grave_news, undoes

MIN_OUTLETS = 2
MIN_SHARE = 2 / 3  # of the stories since the first of them, because some outlets are late with the old news
MIN_DELAY = timedelta(hours=2)  # after the first story; until then, new words are only other words
MIN_NEW_WORDS = 2  # a single one is often a synonym
# Each of the major happenings is bigger news than those before it.
_BY_SIZE = ("law", "engaged", "pregnant", "lawsuit", "married", "birth", "split", "arrest", "miscarriage", "death")


def find_development(stories: Sequence[Member]) -> list[Member]:
    """Return an event's latest stories if they agree on something new, and any reversal since, or else nothing.

    A denial stays among them, because repeating a rumour doesn't answer it.
    stories: in order of publication.
    """
    if len(stories) <= MIN_OUTLETS or stories[-MIN_OUTLETS].at - stories[0].at < MIN_DELAY:
        return []
    reversals = find_reversals([story.title for story in stories])
    for group in sorted(_find_groups(stories, reversals), reverse=True):
        if any(_continues(stories[position], stories[: group[0]]) for position in group):
            standing = (position for position in reversals if position > group[0] or is_denial(stories[position]))
            return [stories[position] for position in sorted({*group, *standing})]
    return []


def is_provisional(story: Story) -> bool:
    """Return whether a headline reports a state that often ends: something is off, or somebody is ill."""
    return takes_back(story.title, ()) or "health" in story.happenings


def find_next_step(stories: Sequence[Story], known: Sequence[Story]) -> tuple[Story, ...]:
    """Return the stories whose headlines agree on new words, which the known stories don't have.

    Two outlets must agree on two words, or three outlets on one. If there is only one outlet, it needs no second.
    """
    known_words = {word for story in known for text in (story.title, story.body[:MAX_CHARS]) for word in stems(text)}
    new = [(story, topic_words(story) - known_words) for story in stories]
    needed = min(MIN_OUTLETS, count_outlets((*stories, *known)))

    def count_agreeing(words: frozenset[str], count: int) -> int:
        return count_outlets(story for story, others in new if len(words & others) >= count)

    return tuple(
        story
        for story, words in new
        if count_agreeing(words, MIN_NEW_WORDS) >= needed or count_agreeing(words, 1) > MIN_OUTLETS
    )


def follow_outlet(story: Member, stories: Sequence[Member]) -> Member:
    """Return the latest story with which the same outlet has reversed this one or reported bigger news.

    If there is none, return the story itself.
    stories: those of the event, in order of publication.
    """
    is_alone = all(other.outlet == story.outlet for other in stories)
    titles = [other.title for other in stories]
    for position, later in enumerate(stories):
        if later.outlet != story.outlet or later.at <= story.at or is_teaser(later.title):
            continue
        is_reversed = reverses(later, story) and (is_alone or position in find_central(titles))
        is_bigger = later.has_own_major and all(_size(later) > _size(old) for old in stories if old.at <= story.at)
        if is_reversed or (is_bigger and _continues(later, [story])):
            story = later
    return story


def find_overtaken(titles: Sequence[str]) -> set[int]:
    """Return the positions of the titles that don't reflect the latest reversal, or a confirmation after it.

    A later title without the reversal is overtaken too, because outlets repeat old news.
    titles: in order of publication.
    """
    reversals = set(find_reversals(titles))
    if not reversals or reversals.isdisjoint(central := find_central(titles)):
        return set()
    confirmations = {position for position, title in enumerate(titles) if has_wording(title, "confirmation")}
    latest = max((reversals | confirmations).intersection(central))
    return set(range(len(titles))) - (reversals if latest in reversals else confirmations - reversals)


def find_first_reversal(titles: Sequence[str]) -> int | None:
    """Return the position of the first title that has overtaken the others, or None if none has."""
    overtaken = find_overtaken(titles)
    if not overtaken:
        return None
    return next((position for position in range(len(titles)) if position not in overtaken), None)


def reverses_own_report(story: Story, earlier: Sequence[Story]) -> bool:
    """Return whether a story is the first reversal of its event, and reverses a story of its own outlet."""
    if not is_reversal(story.title) or find_reversals([other.title for other in earlier]):
        return False
    return any(other.site == story.site and reverses(story, other) for other in earlier)


def list_steps(story: Story, shown_titles: Sequence[str]) -> set[str]:
    """Return what the headline reports, whether it reverses or confirms something, and the status of the claim."""
    steps: set[str] = set(news_happenings(with_english_topics(story)))
    if takes_back(story.title, shown_titles):
        steps.add("reversal")
    if has_wording(story.title, "confirmation"):
        steps.add("confirmation")
    if story.evidence and story.main_claim and story.main_claim.status:
        steps.add(story.main_claim.status)
    return steps


def is_side_story(story: Member, stories: Sequence[Member]) -> bool:
    """Return whether a headline neither mentions major news nor takes back the news of its event."""
    titles = [other.title for other in stories]
    return MAJOR_HAPPENINGS.isdisjoint(story.happenings) and not takes_back(story.title, titles)


def outdates(other: Member, news: Member) -> bool:
    """Return whether another headline negates the news, or reports its outcome. A late repeat doesn't undo a denial."""
    if negates(other.title, news.title):
        return True
    if other.story is None or news.story is None:
        return False
    return refutes_grave_news(other.story, news.story) or (other.at > news.at and undoes(other.story, news.story))


def _size(story: Member) -> int:
    return max((_BY_SIZE.index(kind) for kind in story.happenings if kind in _BY_SIZE), default=-1)


def _find_groups(stories: Sequence[Member], reversals: Sequence[int]) -> Iterator[tuple[int, ...]]:
    """Yield groups of headlines that may mark a new development, each as a tuple of positions.

    The headlines of a group share new words or a new major happening, or go on after the last reversal.
    """
    uses: dict[str, tuple[int, ...]] = defaultdict(tuple)
    for position, story in enumerate(stories):
        for word in (*stems(story.title), *(story.happenings if story.has_own_major else ())):
            uses[word] += (position,)
    words_by_group = defaultdict(set)
    for word, group in uses.items():
        if _prevails(group, stories) and not any(word in stems(story.opening) for story in stories[: group[0]]):
            words_by_group[group].add(word)
    for group, words in words_by_group.items():
        earlier = stories[: group[0]]
        is_distinct = len(words) >= MIN_NEW_WORDS and any(restates(stories[position], earlier) for position in group)
        if is_distinct or words & MAJOR_HAPPENINGS or stories[group[0]].at - earlier[-1].at >= PAUSE:
            yield group
    if reversals:
        reversal = stories[reversals[-1]]
        reworded = sorted({group[0] for group in uses.values() if stories[group[0]].at - reversal.at >= PAUSE})
        group = tuple(position for position in reworded if restates(stories[position], [reversal]))
        if _prevails(group, stories):
            yield group


def _prevails(group: Sequence[int], stories: Sequence[Member]) -> bool:
    return (
        len(group) >= MIN_OUTLETS
        and len(group) >= MIN_SHARE * (len(stories) - group[0])
        and stories[group[0]].at - stories[0].at >= MIN_DELAY
        and len({stories[position].outlet for position in group}) >= MIN_OUTLETS
    )


def _continues(story: Member, earlier: Sequence[Member]) -> bool:
    """Return whether a headline carries the news on, rather than teasing, reacting or turning to somebody else."""
    if story.is_follow_up or clarity(story.title) <= -REACTION_PENALTY:
        return False
    known = {person.id for other in earlier for person in other.people}
    return not known or all(person.id in known for person in story.people if person.role == "about")
