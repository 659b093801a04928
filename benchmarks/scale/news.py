"""Invents a year of news, with big news planted in each month, and fills indexes with it.

An index of any size has the latest stories of the same year, so today's news is the same in all of them. Most events
have one or two stories, and one a day has 30 or more. All but the last two weeks are history.
"""

import random
from collections import deque
from collections.abc import Iterable, Iterator, Mapping
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import ExitStack, closing
from dataclasses import dataclass, field
from datetime import timedelta
from itertools import chain, groupby, islice
from pathlib import Path

from aggregator.clusters import commonness, profile
from aggregator.clusters.profiles import add_site_to_profile
from aggregator.clusters.threads.grouper import new_thread_id
from aggregator.index import Index, open_index
from aggregator.model import Fetch, Story
from aggregator.utils.urls import story_id
from benchmarks import corpus
from benchmarks.corpus import STORIES_PER_DAY, Corpus, make_page_record, make_word, time_of

YEAR_STORIES = 365 * STORIES_PER_DAY
YEAR = corpus.START.year
LIVE_DAYS = 14
FIRST_LIVE_STORY = YEAR_STORIES - LIVE_DAYS * STORIES_PER_DAY
FIRST_LONG_STORY = YEAR_STORIES - YEAR_STORIES // 10  # earlier ones are short unless their event is large, to save time
BLOCK_STORIES = STORIES_PER_DAY // 2  # are invented together, and no event goes on into the next block
EVENT_SIZES = {1: 50, 2: 25, 4: 15, 8: 7, 15: 3}  # with their percentages
LARGE_EVENT, PLANTED_EVENT = 30, 90  # stories
TOPIC_SHARE = 0.3  # of the events; the others have NO_TOPIC in their headlines
NO_TOPIC = "seen"
DEATH_DAY, STAR_DAY, TOP_DAY = 5, 12, 19  # of each month: a death, news of the most covered person, and of another
BIG_NEWS = ("marries", "wins award", "is engaged", "welcomes baby", "files for divorce", "is arrested")
HEADLINE = rf"(?:{'|'.join((*corpus.TOPICS, *BIG_NEWS, NO_TOPIC))}) at \w+"  # a pattern for what follows the name


@dataclass(slots=True)
class _InventedEvent:
    """people: their ranks. words: those that only its stories have. Each headline ends with the first two."""

    size: int
    people: list[int]
    topic: str
    words: list[str]
    thread: str | None = None
    stories: list[Story] = field(default_factory=list)


class YearCorpus(Corpus):
    """The people of `Corpus` in texts of random English words, so that grouping treats them like real ones."""

    def __init__(self) -> None:
        super().__init__()
        weights = commonness.table()
        words = sorted((word for word in weights if word.isalpha() and len(word) > 3), key=weights.__getitem__)
        self._title_words = self.words  # random English words would give each headline a topic
        self.words = tuple(words[: corpus.WORDS])
        self._weights = self._weights[: len(self.words)]

    def stories(self, count: int, first: int = 0) -> Iterator[Story]:
        """See `Corpus.stories`. A story depends only on its number."""
        first_block, skipped = divmod(first, BLOCK_STORIES)
        blocks = map(self._make_block, range(first_block, (first + count) // BLOCK_STORIES + 1))
        return islice(chain.from_iterable(blocks), skipped, skipped + count)

    def retell(self, numbers: Iterable[int], seed: str) -> Iterator[Story]:
        """Yield a further outlet's own story about the event of each of these stories."""
        own_rng = random.Random(seed)
        for block, in_block in groupby(numbers, key=lambda number: number // BLOCK_STORIES):
            events = self._plan_block(block, random.Random(f"block {block}"))
            for number in in_block:
                yield self._invent_story(number, events[number % BLOCK_STORIES], own_rng)

    def write_people(self, folder: Path) -> Path:
        """Write a PEOPLE_FILE into a folder, and return its path."""
        path = folder / "people.toml"
        path.write_text("".join(f'[[person]]\nname = "{name}"\n' for name in self.names))
        return path

    def _make_block(self, block: int) -> Iterator[Story]:
        rng = random.Random(f"block {block}")
        for number, event in enumerate(self._plan_block(block, rng), block * BLOCK_STORIES):
            event.stories.append(self._invent_story(number, event, rng))
            yield event.stories[-1]

    def _plan_block(self, block: int, rng: random.Random) -> list[_InventedEvent]:
        """Return the event of each story. The second block of each day has its large event."""
        start = time_of(block * BLOCK_STORIES)
        slots: list[_InventedEvent] = []
        while len(slots) < BLOCK_STORIES:
            if slots or start.hour == 0:
                (size,) = rng.choices(list(EVENT_SIZES), list(EVENT_SIZES.values()))
                event = self._invent_event(size, start.month, rng)
            elif start.year == YEAR and start.day in (DEATH_DAY, STAR_DAY, TOP_DAY):
                event = _plant_event(start.month, start.day)
            else:
                event = self._invent_event(LARGE_EVENT + rng.randrange(15), start.month, rng)
            slots += [event] * event.size
        return rng.sample(slots[:BLOCK_STORIES], BLOCK_STORIES)

    def _invent_event(self, size: int, month: int, rng: random.Random) -> _InventedEvent:
        people = self._draw_people(rng)
        topic = rng.choice(corpus.TOPICS) if rng.random() < TOPIC_SHARE else NO_TOPIC
        words = [make_word(rng, 5), make_word(rng, 4), *rng.choices(self.words, k=6)]
        thread = new_thread_id(str(people[0]), str(month)) if rng.random() < corpus.THREADED_SHARE else None
        return _InventedEvent(size, people, topic, words, thread)

    def _invent_story(self, number: int, event: _InventedEvent, rng: random.Random) -> Story:
        original = event.stories[0] if event.stories and rng.random() < corpus.DUPLICATE_SHARE else None
        names = [self.names[rank] for rank in event.people]
        title = " ".join((names[0], event.topic, "at", *rng.choices(self._title_words, k=2), *event.words[:2]))
        is_long = number >= FIRST_LONG_STORY or event.size >= LARGE_EVENT
        body = original.body if original else self._invent_body([*names, *event.words], is_long, rng)
        people = tuple(corpus.tag_person(name, position) for position, name in enumerate(names))
        site = f"site{rng.randrange(corpus.SITES)}"
        url = f"https://www.{site}.example/news/{event.words[0]}-{number}"
        key, seen = story_id(url), time_of(max(number, FIRST_LIVE_STORY))
        story = Story(
            key, url, url, site, seen, seen, title, (f"Author {rng.randrange(corpus.AUTHORS)}",),
            published=time_of(number), published_source="json-ld", published_confidence=0.9,
            published_precision="minute", body=body, language="en", image=f"{url}.jpg", people=people,
            mentions=(*corpus.find_mentions(names, "title", title), *corpus.find_mentions(names, "body", body)),
            text_hash=key, keys=original.keys if original else (rng.getrandbits(63),),
            profile=profile(title, body, people),
            duplicate_of=original.id if original else None, duplicate_kind="copy" if original else None,
            cluster=event.stories[0].id if event.stories else key,
            joined="the same names and words" if event.stories else "",
            thread=event.thread, revised=seen, fetches=(Fetch(seen, key),), is_history=number < FIRST_LIVE_STORY,
        )  # fmt: skip
        return add_site_to_profile(story)

    def _invent_body(self, opening: list[str], is_long: bool, rng: random.Random) -> str:
        content = opening + self._draw_words(rng, rng.randrange(65, 215) if is_long else 15)
        links = rng.choices(self._function_words, k=len(content))
        pairs = [f"{link} {word}" for link, word in zip(links, content, strict=True)]
        lines = (" ".join(pairs[start : start + 15]) for start in range(0, len(pairs), 15))
        return "\n\n".join(f"{line[0].upper()}{line[1:]}." for line in lines)


def _plant_event(month: int, day: int) -> _InventedEvent:
    rng = random.Random(f"planted {month} {day}")
    person = {DEATH_DAY: 1000 + month, STAR_DAY: 0, TOP_DAY: 300 + 2 * month}[day]
    topic = "dies" if day == DEATH_DAY else BIG_NEWS[month % len(BIG_NEWS)]
    return _InventedEvent(PLANTED_EVENT, [person], topic, [make_word(rng, 5) for _ in range(8)])


def planted_words(day: int, size: int) -> list[str]:
    """Return a word from the headlines of each event that an index of this size has on that day of a month."""
    start = time_of(YEAR_STORIES - size)
    months = [month for month in range(1, 13) if corpus.START.replace(month=month, day=day, hour=12) >= start]
    return [_plant_event(month, day).words[0] for month in months]


def next_number(index: Index) -> int:
    """Return the number of the story that follows the newest one of an index, or the year if the index is empty."""
    newest = index.counts().newest
    return round((newest - corpus.START) / timedelta(days=1) * STORIES_PER_DAY) + 1 if newest else YEAR_STORIES


def fill_indexes(sizes: Mapping[str, int]) -> None:
    """Store the year's latest stories with their events, so that none is grouped. sizes: by the address of an index."""
    with ExitStack() as stack:
        starts = {}
        for address, size in sizes.items():
            index = stack.enter_context(closing(open_index(address, timeout_s=corpus.FILL_TIMEOUT_S)))
            corpus.mark_as_threaded(index)
            starts[index] = YEAR_STORIES - size + index.counts().stories
        news = YearCorpus()
        writers = {index: stack.enter_context(ThreadPoolExecutor(1)) for index in starts}
        writes: deque[Future[None]] = deque()
        for first in range(min(starts.values()), YEAR_STORIES, STORIES_PER_DAY):
            stories = list(news.stories(min(STORIES_PER_DAY, YEAR_STORIES - first), first))
            for index, start in starts.items():
                if missing := stories[max(0, start - first) :]:
                    writes.append(writers[index].submit(_store, index, missing))
            while len(writes) > len(writers):
                writes.popleft().result()
        for write in writes:
            write.result()
        for index in starts:
            index.refresh()


def _store(index: Index, stories: list[Story]) -> None:
    index.put_pages([make_page_record(story) for story in stories])
    index.load(stories)
