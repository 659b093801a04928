"""Finds out whether the news of an event has changed, as when a missing person is found."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import timedelta

from aggregator.clusters.words import is_negated, stems
from aggregator.happenings.detect import with_english_topics
from aggregator.model import Story
from aggregator.search.event_stories import count_outlets
from aggregator.search.headlines.clarity import REACTION_PENALTY, clarity, find_central, is_teaser, topic_words
from aggregator.search.headlines.member import Member
from aggregator.search.headlines.news import MAJOR_HAPPENINGS
from aggregator.search.headlines.wording import MAX_CHARS, has_wording
from aggregator.search.turns.reversals import find_reversals, negates, takes_back

MIN_OUTLETS = 2
MIN_SHARE = 2 / 3  # of the stories since the first of them, because some outlets are late with the old news
MIN_DELAY = timedelta(hours=2)  # after the first story; until then, new words are only other words
MIN_NEW_WORDS = 2  # a single one is often a synonym
PAUSE = timedelta(hours=6)  # after this, any new word counts, and outlets know of a reversal
# Each of the major happenings is bigger news than those before it.
_BY_SIZE = ("law", "engaged", "pregnant", "lawsuit", "married", "birth", "split", "arrest", "miscarriage", "death")


def find_development(stories: Sequence[Member]) -> list[Member]:
    """The latest stories, if they agree on something new, and any reversal since. Otherwise it is empty.

    A denial stays among them, because repeating a rumour doesn't answer it. stories: in order of publication.
    """
    if len(stories) <= MIN_OUTLETS or stories[-MIN_OUTLETS].at - stories[0].at < MIN_DELAY:
        return []
    reversals = find_reversals([story.title for story in stories])
    for group in sorted(_find_groups(stories, reversals), reverse=True):
        if any(_continues(stories[position], stories[: group[0]]) for position in group):
            standing = (position for position in reversals if position > group[0] or is_denial(stories[position]))
            return [stories[position] for position in sorted({*group, *standing})]
    return []


def find_next_step(stories: Sequence[Story], known: Sequence[Story]) -> tuple[Story, ...]:
    """Those whose headlines agree on new words: two outlets on two, or three on one. A lone outlet needs no second."""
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
    """The latest story with which the same outlet has reversed this one or reported bigger news, or else the story.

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


def reverses(later: Member | Story, earlier: Member | Story) -> bool:
    """Whether a headline denies or calls off the matter of an earlier one, or confirms what that one denied."""
    if takes_back(earlier.title, [later.title]):
        is_opposite = has_wording(later.title, "confirmation") and not is_reversal(later.title)
    else:
        is_opposite = takes_back(later.title, [earlier.title])
    is_same_matter = _restates(later, [earlier]) or not _english_topics(later).isdisjoint(_english_topics(earlier))
    return is_opposite and (is_same_matter or negates(later.title, earlier.title))


def find_overtaken(titles: Sequence[str]) -> set[int]:
    """The positions of the titles that don't reflect the latest reversal, or a confirmation that followed it.

    titles: in order of publication. A later title without the reversal is overtaken too: outlets repeat old news.
    """
    reversals = set(find_reversals(titles))
    if not reversals or reversals.isdisjoint(central := find_central(titles)):
        return set()
    confirmations = {position for position, title in enumerate(titles) if has_wording(title, "confirmation")}
    latest = max((reversals | confirmations).intersection(central))
    return set(range(len(titles))) - (reversals if latest in reversals else confirmations - reversals)


def _english_topics(story: Member | Story) -> set[str]:
    return set(with_english_topics(story).happenings if isinstance(story, Story) else story.happenings)


def is_denial(story: Member | Story) -> bool:
    return story.evidence is not None and story.evidence.label == "denial"


def is_reversal(title: str) -> bool:
    """Whether a headline could take something back. Use `takes_back` if the earlier headlines are known."""
    return takes_back(title, ()) or is_negated(title)


def _size(story: Member) -> int:
    return max((_BY_SIZE.index(kind) for kind in story.happenings if kind in _BY_SIZE), default=-1)


def _find_groups(stories: Sequence[Member], reversals: Sequence[int]) -> Iterator[tuple[int, ...]]:
    """The positions of headlines that share new words or a new major happening, or that outlast the last reversal."""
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
        is_distinct = len(words) >= MIN_NEW_WORDS and any(_restates(stories[position], earlier) for position in group)
        if is_distinct or words & MAJOR_HAPPENINGS or stories[group[0]].at - earlier[-1].at >= PAUSE:
            yield group
    if reversals:
        reversal = stories[reversals[-1]]
        reworded = sorted({group[0] for group in uses.values() if stories[group[0]].at - reversal.at >= PAUSE})
        group = tuple(position for position in reworded if _restates(stories[position], [reversal]))
        if _prevails(group, stories):
            yield group


def _prevails(group: Sequence[int], stories: Sequence[Member]) -> bool:
    return (
        len(group) >= MIN_OUTLETS
        and len(group) >= MIN_SHARE * (len(stories) - group[0])
        and stories[group[0]].at - stories[0].at >= MIN_DELAY
        and len({stories[position].outlet for position in group}) >= MIN_OUTLETS
    )


def _restates(story: Member | Story, earlier: Sequence[Member | Story]) -> bool:
    """Whether a headline has a word, other than a name, that most of the earlier ones have."""
    names = (*(person.name for person in story.people), *(mention.text for mention in story.mentions))
    words = stems(story.title) - stems(" ".join(dict.fromkeys(names)))
    return any(2 * sum(word in stems(other.title) for other in earlier) > len(earlier) for word in words)


def _continues(story: Member, earlier: Sequence[Member]) -> bool:
    """Whether a headline carries the news on, rather than teasing, reacting to it or turning to somebody else."""
    if story.is_follow_up or clarity(story.title) <= -REACTION_PENALTY:
        return False
    known = {person.id for other in earlier for person in other.people}
    return not known or all(person.id in known for person in story.people if person.role == "about")
