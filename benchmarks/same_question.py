"""Whether another way of asking loses stories: `python -m benchmarks.same_question [--errors]`.

It indexes the real news of August 2025, and needs no labels. Each figure counts the questions that lose a story:

- `timed`: a pasted sentence with a word of time at its start or end doesn't find its story among the first five.
- `plain`: the same for other sentences.
- `couple`: "A and B" or "A & B" as a filter misses a story that the two names find one by one.
- `couple_stories`: the stories that these filters miss.
- `tag_filter`, `tag_text`: "#FirstLast", as a filter or as the query, misses a story that the name finds.

Exits with status 1 if a result misses its floor.
"""

import argparse
import gzip
import json
import random
import re
import tempfile
from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import UTC, datetime, timedelta
from itertools import chain
from typing import Any, NamedTuple

import aggregator
from aggregator.errors import UnknownPerson
from aggregator.python_api.news import NewsIndex
from aggregator.python_api.story import Story
from benchmarks import labelled
from benchmarks.results import Results

TIMED_SENTENCES, PLAIN_SENTENCES, COUPLES, TAGS = 60, 30, 20, 30
MIN_SENTENCE_WORDS, MAX_SENTENCE_WORDS = 8, 45
FIRST_RESULTS = 5
_SENTENCE_END = re.compile(r"(?<=[a-z][.!?])\s+(?=[A-Z])|\n+")
_TIME = re.compile(
    r"\b(?:\w+day|week(?:end)?|month|year|night|morning|ago|summer|winter|spring|20\d\d"
    r"|January|February|March|April|May|June|July|August|September|October|November|December)\b"
)


class Answer(NamedTuple):
    """What one question adds to a figure: how many things it has lost, and of how many."""

    figure: str
    question: str
    lost: int
    tried: int = 1


def read_records() -> list[dict[str, Any]]:
    """Return the stories, moved to the present by whole weeks so that their weekdays stay true."""
    with gzip.open(labelled.locate("recent", "stories.jsonl.gz"), "rt", encoding="utf-8") as lines:
        rows = [row for row in map(json.loads, lines) if row["set"] == "aug2025"]
    times = [datetime.fromisoformat(row["published"]) for row in rows]
    shift = timedelta(weeks=(datetime.now(UTC) - max(times)).days // 7)
    return [
        {key: row[key] for key in ("url", "title", "site")}
        | {"body": row["text"], "language": "en", "published": (time + shift).isoformat()}
        for row, time in zip(rows, times, strict=True)
    ]


def ask_sentences(news: NewsIndex, stories: Sequence[Story]) -> Iterator[Answer]:
    """Paste sentences of the stories. Any story that prints a sentence is the right one."""
    sentences = [text for story in stories for text in _SENTENCE_END.split(story.body) if _is_sentence(text)]
    random.Random(1).shuffle(sentences)
    timed = [text for text in sentences if _has_time_at_edge(text)][:TIMED_SENTENCES]
    plain = [text for text in sentences if text not in timed][:PLAIN_SENTENCES]
    for figure, chosen in (("timed", timed), ("plain", plain)):
        for text in chosen:
            is_found = any(text in story.body for story in news.search(text, limit=FIRST_RESULTS))
            yield Answer(figure, text, int(not is_found))


def ask_couples(news: NewsIndex, stories: Sequence[Story]) -> Iterator[Answer]:
    """Ask for the pairs of people that most stories are about."""
    subjects = (sorted(person.name for person in story.people if person.role == "about") for story in stories)
    for pair, _ in Counter(tuple(names) for names in subjects if len(names) == 2).most_common(COUPLES):
        expected = _find_ids(news, celebrity=pair)
        for name in (" and ".join(pair), " & ".join(pair)):
            missed = expected - _find_ids(news, celebrity=[name])
            yield Answer("couple", name, int(bool(missed)))
            yield Answer("couple_stories", name, len(missed), len(expected))


def ask_tags(news: NewsIndex, stories: Sequence[Story]) -> Iterator[Answer]:
    """Ask for the most covered people by a hashtag."""
    names = Counter(person.name for story in stories for person in story.people if " " in person.name)
    for name, _ in names.most_common(TAGS):
        expected = _find_ids(news, celebrity=[name])
        tag = "#" + re.sub(r"\W", "", name)
        yield Answer("tag_filter", tag, int(not expected <= _find_ids(news, celebrity=[tag])))
        yield Answer("tag_text", tag, int(not expected <= _find_ids(news, tag)))


def _is_sentence(text: str) -> bool:
    return MIN_SENTENCE_WORDS <= len(text.split()) <= MAX_SENTENCE_WORDS and text[-1] in ".!?"


def _has_time_at_edge(sentence: str) -> bool:
    words = sentence.split()
    return any(map(_TIME.search, words[:3] + words[-2:]))


def _find_ids(news: NewsIndex, query: str = "", celebrity: Sequence[str] = ()) -> set[str]:
    try:
        return {story.id for story in news.search(query, celebrity=celebrity, limit=None)}
    except UnknownPerson:
        return set()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--errors", action="store_true", help="list every question that loses a story")
    options = parser.parse_args()
    records = read_records()
    lost: Counter[str] = Counter()
    tried: Counter[str] = Counter()
    with tempfile.TemporaryDirectory() as folder, aggregator.open(f"embedded:{folder}/index") as news:
        news.add(*records)
        stories = sorted(news.search(limit=None), key=lambda story: story.id)
        for answer in chain(ask_sentences(news, stories), ask_couples(news, stories), ask_tags(news, stories)):
            lost[answer.figure] += answer.lost
            tried[answer.figure] += answer.tried
            if options.errors and answer.lost:
                print(f"{answer.figure:16}{answer.question}")
    results = Results()
    results.record(", ".join(f"{figure} {lost[figure]} of {tried[figure]}" for figure in tried), **lost)
    results.check_floors("same_question")


if __name__ == "__main__":
    main()
