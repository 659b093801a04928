"""Generates any number of invented stories, and typical queries for them.

A story has 150 to 450 words with a Zipf distribution: function words, invented words, the words of its event and topic,
and the names of two or three people. Its headline names the first of them. Popular people appear in many stories, most
people in few. Each event has four stories on different sites, and one story in six is a duplicate. Half of the events
are in the thread of their first person for that month. Each event brings two new words, so that the vocabulary keeps
growing. The same seed gives the same stories and queries, and a corpus of 20,000 stories is a prefix of one of 200,000.
"""

import random
from collections.abc import Callable, Iterator
from contextlib import closing
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from itertools import accumulate, islice

from aggregator.clusters.dedupe.thread_writer import PROGRESS
from aggregator.clusters.threads.grouper import new_thread_id
from aggregator.index import Index, open_index
from aggregator.model import Attribution, Fetch, Field, Mention, PageRecord, Profile, Story, TaggedPerson
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Alias, Couple, Entry
from aggregator.utils.store.entries import update_entry

START = datetime(2026, 1, 1, tzinfo=UTC)
STORIES_PER_DAY = 1_000
FILL_BATCH_SIZE, FILL_TIMEOUT_S = 2_000, 300
PEOPLE, WORDS, SITES, AUTHORS = 2_000, 20_000, 100, 400
SHIPPED_SOURCE = "people.csv:1"
CONCURRENT_EVENTS = STORIES_PER_DAY // 4
STORIES_PER_EVENT, DUPLICATE_SHARE = 4, 1 / 6
THREADED_SHARE, THREAD_DAYS = 0.5, 30
TOPICS = ("divorce", "wedding", "engagement", "album", "tour", "premiere", "baby", "lawsuit", "award", "fashion")
FUNCTION_WORDS = """
the of to and a in that was for on with as his her at by it from has he she they had is were who an not but be their
which after will when said this its about up one out been more than would also into new first two have
"""
_ID_FACTOR = 0x9E3779B97F4A7C15  # odd, so that ids are distinct; they are scattered like the hashes of real ones
_ZIPF_OFFSET = 120.0  # Zipf–Mandelbrot: flattens the head of the distribution


@dataclass(frozen=True, slots=True)
class Query:
    """A query. kind: its category in the report. is_news: whether results are sorted newest first."""

    kind: str
    text: str
    is_news: bool = False


class Corpus:
    """Invented people and words, and the stories and queries made from them."""

    def __init__(self, seed: int = 1) -> None:
        self._seed = seed
        rng = random.Random(seed)
        self.names = tuple(
            _generate_distinct(PEOPLE, lambda: f"{make_word(rng, 2).title()} {make_word(rng, 3).title()}")
        )
        self.nicknames = tuple(_generate_distinct(PEOPLE // 4, lambda: f"Lady {make_word(rng, 4).title()}"))
        self._function_words = FUNCTION_WORDS.split()
        self.words = tuple(_generate_distinct(WORDS, lambda: make_word(rng, rng.choice((2, 3, 3, 4)))))
        self._weights = list(accumulate(1 / (_ZIPF_OFFSET + rank) for rank in range(WORDS)))
        self._fame = list(accumulate(1 / (10 + rank) for rank in range(PEOPLE)))

    def gazetteer(self) -> Gazetteer:
        """Return all people. The most famous quarter have a nickname, and the first 200 form couples.

        They stand for the shipped list. Visitors would not get the nicknames and couples of an operator's own list.
        """
        people = [
            Entry.of(person_id(name), name, self._aliases(rank), fame=2, source=SHIPPED_SOURCE)
            for rank, name in enumerate(self.names)
        ]
        couples = [
            Couple(f"{first[:4]}{second[-4:]}".title(), (person_id(first), person_id(second)), SHIPPED_SOURCE)
            for first, second in self._pairs()
        ]
        return Gazetteer.of(people, couples)

    def _aliases(self, rank: int) -> tuple[Alias, ...]:
        return (Alias(self.nicknames[rank]),) if rank < len(self.nicknames) else ()

    def _pairs(self) -> Iterator[tuple[str, str]]:
        return ((self.names[rank], self.names[rank + 1]) for rank in range(0, 200, 2))

    def stories(self, count: int, first: int = 0) -> Iterator[Story]:
        """Yield stories in date order, with their duplicates, events and threads. first: the first story's number."""
        rng = random.Random(self._seed + 1 + first)
        events: list[_Event] = []
        for number in range(first, first + count):
            while len(events) < CONCURRENT_EVENTS:
                events.append(self._make_event(number, rng))
            event = rng.choice(events)
            yield self._make_story(number, event, rng)
            if len(event.stories) == STORIES_PER_EVENT:
                events.remove(event)

    def _make_event(self, number: int, rng: random.Random) -> _Event:
        people = self._draw_people(rng)
        words = [*rng.choices(self.words, k=6), make_word(rng, 4), make_word(rng, 5)]
        thread = new_thread_id(str(people[0]), str(number // (THREAD_DAYS * STORIES_PER_DAY)))
        return _Event(people, words, rng.choice(TOPICS), thread if rng.random() < THREADED_SHARE else None)

    def _draw_people(self, rng: random.Random) -> list[int]:
        return list(dict.fromkeys(rng.choices(range(PEOPLE), cum_weights=self._fame, k=rng.choice((2, 2, 3)))))

    def _make_story(self, number: int, event: _Event, rng: random.Random) -> Story:
        earlier = event.stories
        is_duplicate = bool(earlier) and rng.random() < DUPLICATE_SHARE * STORIES_PER_EVENT / (STORIES_PER_EVENT - 1)
        original = (
            rng.choice([candidate for candidate in earlier if candidate.duplicate_of is None]) if is_duplicate else None
        )
        body = original.body if original else self._make_body(event, rng)
        names = [self.names[rank] for rank in event.people]
        published, key = time_of(number), f"{number * _ID_FACTOR % 2**64:016x}"
        site = f"site{rng.randrange(SITES)}"
        url = f"https://www.{site}.example/2026/{event.words[0]}-{event.words[1]}-{number}"
        keys = original.keys if original else tuple(rng.getrandbits(63) for _ in range(20))
        title = f"{names[0]} {event.topic} {' '.join(self._draw_words(rng, 4))} {event.words[0]}"
        story = Story(
            key, url, url, site, published, published, title, (f"Author {rng.randrange(AUTHORS)}",),
            "By an author", published, "json-ld", 0.9, "minute", None, body, "en", "Celebrity",
            f"https://img.{site}.example/{key}.jpg",
            kind=rng.choices(("story", "gallery", "video"), (90, 7, 3))[0],
            people=tuple(tag_person(name, position) for position, name in enumerate(names)),
            mentions=(*find_mentions(names, "title", title), *find_mentions(names, "body", body)),
            attributions=(Attribution("Outlet", "outlet_itself", 0, 6, "Outlet", outlet_id=f"outlet{number % 40}"),),
            text_hash=key, keys=keys, profile=self._make_profile(event, names, rng),
            duplicate_of=original.id if original else None, duplicate_kind="copy" if original else None,
            cluster=earlier[0].id if earlier else key, joined="the same names and words" if earlier else "",
            thread=event.thread, revised=published, fetches=(Fetch(published, key),),
        )  # fmt: skip
        earlier.append(story)
        return story

    def _draw_words(self, rng: random.Random, count: int) -> list[str]:
        return rng.choices(self.words, cum_weights=self._weights, k=count)

    def _make_body(self, event: _Event, rng: random.Random) -> str:
        rare = self._draw_words(rng, rng.randrange(80, 240))
        words = [word for content_word in rare for word in (content_word, rng.choice(self._function_words))]
        for text in (*event.words, event.topic, *(self.names[rank] for rank in event.people)):
            for _ in range(rng.randrange(1, 4)):
                words[rng.randrange(len(words))] = text
        lines = [" ".join(words[start : start + 60]) for start in range(0, len(words), 60)]
        return "\n\n".join(f"{line[0].upper()}{line[1:]}." for line in lines)

    def _make_profile(self, event: _Event, names: list[str], rng: random.Random) -> Profile:
        people = tuple(f"@{name}" for name in names)
        terms = (*people, *event.words, *self._draw_words(rng, 50))
        return Profile(dict.fromkeys(terms, 0.13), people, people, (*people[:2], *event.words))

    def queries(self, count: int, turn: int = 0) -> Iterator[Query]:
        """Yield queries that cycle through all kinds. Each turn has different queries."""
        rng = random.Random(self._seed + 2 + turn)
        for number in range(count):
            rank = self._draw_people(rng)[0]
            name, word, topic = self.names[rank], *self._draw_words(rng, 1), rng.choice(TOPICS)
            famous = rng.randrange(len(self.nicknames))
            second_name = self.names[self._draw_people(rng)[0]]
            kinds = (
                Query("name", name),
                Query("nickname", self.nicknames[famous]),
                Query("name, topic", f"{name} {topic}"),
                Query("misspelt name", misspell(name, rng)),
                Query("words", " ".join(self._draw_words(rng, 3))),
                Query("phrase", f'"{name}" {word}'),
                Query("boolean", f"({word} OR {topic}) AND -{self._draw_words(rng, 1)[0]}"),
                Query("prefix, fuzzy", f"{word[:4]}* {topic}~1"),
                Query("with", f'about:"{name}" with:"{second_name}"'),
                Query("fields", f"site:site{rng.randrange(SITES)} kind:story published:[2026-01-03 TO 2026-01-16]"),
                Query("newest first", f'celebrity:"{name}"', is_news=True),
                Query("news", f"latest on {name}"),
            )
            yield kinds[number % len(kinds)]


class _Event:
    """The people, words, topic and thread of an event, and its stories so far."""

    def __init__(self, people: list[int], words: list[str], topic: str, thread: str | None) -> None:
        self.people, self.words, self.topic, self.thread = people, words, topic, thread
        self.stories: list[Story] = []


def time_of(number: int) -> datetime:
    """Return the publication time of the story with this number."""
    return START + timedelta(days=number / STORIES_PER_DAY)


def fill(address: str, count: int) -> None:
    """Add stories, and their records in the page log, until the index has *count* of them."""
    with closing(open_index(address, timeout_s=FILL_TIMEOUT_S)) as index:
        mark_as_threaded(index)
        present = index.counts().stories
        stories = Corpus().stories(count - present, present)
        while batch := list(islice(stories, FILL_BATCH_SIZE)):
            index.load(batch)
            index.put_pages([make_page_record(story) for story in batch])
        index.refresh()


def make_page_record(story: Story) -> PageRecord:
    """Return the record that a crawl stores for the page of a new story."""
    return PageRecord(story.url, story.site, story.fetched, story.fetched, story.id, outcome="new")


def mark_as_threaded(index: Index) -> None:
    """Mark the threads as complete, or the index would build them for the loaded stories, as after an upgrade."""
    update_entry(index, PROGRESS, PROGRESS, lambda _: {})


def tag_person(name: str, position: int) -> TaggedPerson:
    return TaggedPerson(person_id(name), name, "mention" if position == 2 else "about", 0.9 - 0.2 * position)


def find_mentions(names: list[str], field: Field, text: str) -> list[Mention]:
    mentions = []
    for name in names:
        end = 0
        while (start := text.find(name, end)) >= 0:
            end = start + len(name)
            mentions.append(Mention(person_id(name), field, start, end, name, "full name", 1.0))
    return sorted(mentions, key=lambda mention: mention.start)


def person_id(name: str) -> str:
    """Return the id of an invented person."""
    return name.lower().replace(" ", "-")


def misspell(name: str, rng: random.Random) -> str:
    """Return a name or word with two adjacent letters of its last word swapped."""
    index = rng.randrange(name.find(" ") + 2, len(name) - 1)
    return f"{name[:index]}{name[index + 1]}{name[index]}{name[index + 2 :]}"


def make_word(rng: random.Random, syllables: int) -> str:
    return "".join(rng.choice("bcdfghklmnprstvwz") + rng.choice("aeiou") for _ in range(syllables))


def _generate_distinct(count: int, generate: Callable[[], str]) -> list[str]:
    values: dict[str, None] = {}
    while len(values) < count:
        values[generate()] = None
    return list(values)
