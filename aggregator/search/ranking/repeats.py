"""Leaves out the events of a thread that add nothing to a digest, because they repeat its news or only tease."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import islice

from aggregator.happenings.news import title_mentions
from aggregator.model import Story
from aggregator.search.headlines.clarity import is_teaser, topic_words
from aggregator.search.ranking.describe import choose_headline, main_thread
from aggregator.search.ranking.variety import Slot
from aggregator.search.sourcing.denials import is_denial
from aggregator.search.turns import may_turn

# Two headlines of a thread tell the same news if they name the same person first, and share this many other words and
# this share of those of the shorter.
MIN_SHARED_WORDS = 2
MIN_SHARE = 0.5


def drop_repeats(
    slots: Iterable[Slot], clusters: Mapping[str, Sequence[Story]], language: str, max_links: int
) -> Iterator[Slot]:
    """Yield the digest slots that don't repeat earlier news of their thread, each with its first links that don't.

    A denial is never a repeat.
    """
    shown: dict[str, list[Story]] = defaultdict(list)  # by thread

    def admit(id: str, *, is_link: bool) -> bool:
        thread = main_thread(story.thread for story in clusters[id])
        if thread is None:
            return True
        lead = choose_headline(clusters[id], language)
        same = [earlier for earlier in shown[thread] if _is_same_news(lead, earlier)]
        adds_nothing = same or (is_link and is_teaser(lead.title))  # a link has no summary that could explain it
        if adds_nothing and not any(_must_stay(story, same) for story in clusters[id]):
            return False
        shown[thread].append(lead)
        return True

    for slot in slots:
        if admit(slot.id, is_link=False):
            links = (id for id in slot.related if admit(id, is_link=True))
            yield Slot(slot.id, tuple(islice(links, max_links)))


def _must_stay(story: Story, shown: Sequence[Story]) -> bool:
    return is_denial(story) or may_turn(story) or may_turn(story, shown)


def _is_same_news(story: Story, other: Story) -> bool:
    if _first_person(story) != _first_person(other):
        return False
    words, others = topic_words(story), topic_words(other)
    return len(words & others) >= max(MIN_SHARED_WORDS, MIN_SHARE * min(len(words), len(others)))


def _first_person(story: Story) -> str | None:
    return next((mention.person for mention in title_mentions(story)), None)
