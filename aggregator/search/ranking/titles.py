"""Chooses among real headlines: the one that says most plainly what an event or a thread is."""

from collections import Counter
from collections.abc import Container, Mapping, Sequence

from aggregator.clusters.words import stems
from aggregator.happenings.detect import with_english_topics
from aggregator.happenings.news import news_happenings, title_mentions
from aggregator.happenings.patterns import section_pattern
from aggregator.model import Story
from aggregator.search.headlines.clarity import TEASER_PENALTY, clarity, opens_with_question, rate_centrality
from aggregator.search.turns import find_overtaken

# In a thread, a headline scores up to 1 for its subject, 1 for its happenings and 1 for the outlets of its event, and
# more for words that the others share.
CENTRALITY_WEIGHT = 3
SIDE_MATTER_PENALTY = 0.7  # it names the news only as the background of something else
LATENESS_PENALTY = 0.5  # for the last story
HAPPENING_SHARE = 0.3  # of the stories, for a main happening
MAX_SUBJECT_OFFSET = 25  # characters; a description such as "Singer" may precede the name
MIN_WORDS = 6  # a shorter headline counts as having this many, or a bare name would be the most central
# In an event, it scores up to 1 for sharing the words of the others, plus its clarity and these.
OVERTAKEN_PENALTY = 0.6
MAJOR_BONUS = 0.25  # for naming a death, an engagement or the like, where others only allude to it


def choose_title(stories: Sequence[Story]) -> Story:
    """Choose the story whose headline is the best title for a thread.

    The best headline starts with the main person, says that the main happening is theirs, and came early. The
    headline of an event that many outlets report is preferred.
    stories: those of the thread's largest events; at least one.
    """
    quotable = [story for story in stories if not story.is_withdrawn and not story.duplicate_of] or stories
    language = Counter(story.language for story in quotable).most_common(1)[0][0]
    candidates = sorted((story for story in quotable if story.language == language), key=lambda story: story.time)
    people = _relative(Counter(person for story in stories for person in story.subject_ids))
    happenings = Counter(kind for story in stories for kind in with_english_topics(story).happenings)
    words = _relative(Counter(word for story in candidates for word in stems(story.title)))
    outlets = _relative(Counter(event or "" for event, _ in {(story.cluster, story.site) for story in stories}))

    def score(position: int) -> float:
        story = candidates[position]
        title_words = stems(story.title)
        centrality = sum(words[word] for word in title_words) / max(len(title_words), MIN_WORDS)
        own_news = news_happenings(
            with_english_topics(story), [mention.person for mention in title_mentions(story)[:1]]
        )
        happening_share = max((happenings[kind] for kind in own_news), default=0) / len(stories)
        happening = float(happening_share >= HAPPENING_SHARE)
        penalty = LATENESS_PENALTY * position / len(candidates)
        if section_pattern("grammar.txt", "background").search(story.title.lower()):
            penalty += SIDE_MATTER_PENALTY
        directness = _subject_score(story, people) + happening + clarity(story.title)
        return directness + outlets[story.cluster or ""] + CENTRALITY_WEIGHT * centrality - penalty

    return candidates[max(range(len(candidates)), key=score)]


def best_title(titles: Sequence[str], major: Container[int] = (), bonuses: Sequence[float] = ()) -> int:
    """Return the position of the best of an event's titles. The earliest wins a tie.

    titles: in order of publication.
    major: the positions of the titles that have a major happening. bonuses: added to the score of each title.
    """
    if len(titles) == 1:
        return 0
    centralities = rate_centrality(titles)
    overtaken = find_overtaken(titles)

    def score(position: int) -> float:
        penalty = OVERTAKEN_PENALTY if position in overtaken else 0
        penalty += TEASER_PENALTY if opens_with_question(titles[position]) else 0
        bonus = (MAJOR_BONUS if position in major else 0) + (bonuses[position] if bonuses else 0)
        return round(centralities[position] + clarity(titles[position]) + bonus - penalty, 9)

    return max(range(len(titles)), key=score)


def _subject_score(story: Story, people: Mapping[str, float]) -> float:
    """Return the importance, from 0 to 1, of the person with whom a headline starts.

    It is halved for "NAME's mother" and the like.
    """
    first = min(title_mentions(story), key=lambda mention: mention.start, default=None)
    if first is None or first.start > MAX_SUBJECT_OFFSET:
        return 0.0
    is_possessive = story.title[first.end : first.end + 1] in ("'", "’")
    return people.get(first.person, 0.0) * (0.5 if is_possessive else 1.0)


def _relative(counts: Counter[str]) -> dict[str, float]:
    """Return each count as a share of the highest."""
    highest = max(counts.values(), default=1)
    return {key: count / highest for key, count in counts.items()}
