"""Scores events, update alerts and "had it first": `python -m benchmarks.scorers.events LABELS STORIES`.

Method
  The program analyses each story as if it had been fetched when it was published, and groups the stories of each
  period into events. It uses no index, and removes no duplicates. Each story is then compared with the earlier ones.
  The output has a line for each period, and then the totals:

  F1           over the pairs of stories that share an event. A few large events move it a lot
  split        later reports of some news that share their event with no earlier report of it
  buried       stories that joined an event which had only other news, of all stories that joined an event
  silent       buried stories that bring no update alert
  retold       later reports in the right event that bring an update alert all the same. Denials don't count
  false_first  outlets that are called first, of those that are labelled as not first
  true_first   outlets that are called first, of those that are labelled as first
  other_first  labels for which the program calls another outlet first

Files (JSON Lines, which may be gzipped)
  STORIES has English stories. `text` and `source` are optional. Add "whole": false if the text is a feed's summary.
    {"id": "a", "title": "...", "text": "...", "url": "https://news.example/a", "site": "news.example",
     "source": "Example News", "published": "2026-03-08T10:00:00Z"}

  LABELS has three kinds of line:
    {"set": "march", "days": ["2026-03-01", "2026-03-08", "2026-03-31"]}
      This is a period. Stories are grouped from the first date, and scored from the second to the third, in UTC.
    {"same": ["a", "b"], "open": ["c"]}
      The stories in `same` report the same news. Those in `open`, such as reactions, may join them or not.
      Two stories that share no such line belong to different events.
    {"stories": ["a", "b"], "outlet": "Example News", "was_first": true}
      This says whether the outlet had the news of these stories first.
"""

import argparse
import sys
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, date
from itertools import permutations
from pathlib import Path

from pydantic import Field

from aggregator import attribution
from aggregator.clusters import ClusterInput, assign_events
from aggregator.config import Config
from aggregator.errors import BadInput
from aggregator.model import Story
from aggregator.operations.importing.importer import parse_story
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from aggregator.search.sourcing import analyse_coverage
from aggregator.watch.alerts.facts import extract_facts
from benchmarks.scorers.rows import (
    ScorerRow,
    StoryRow,
    parse_row,
    read_objects,
    read_rows,
    require_known_ids,
    require_unique_ids,
)

CUT_WORDS = 50
FAULTS = ("split", "retold", "buried", "silent")


class EventStoryRow(StoryRow):
    """A story to group. whole: false for a headline story."""

    whole: bool = True


class PeriodLabel(ScorerRow):
    """A named period. days: the first day that is grouped, the first that is scored, and the last."""

    set: str
    days: tuple[date, date, date]


class SameNewsLabel(ScorerRow):
    """The ids of stories that must share an event, and of those that may join them."""

    same: tuple[str, ...]
    open: tuple[str, ...] = ()


class FirstOutletLabel(ScorerRow):
    """Whether an outlet had the news of these stories first."""

    stories: tuple[str, ...] = Field(min_length=1)
    outlet: str
    was_first: bool


@dataclass(slots=True)
class EventLabels:
    """All labels of a file. The pairs are of story ids, in both orders, that must or may share an event."""

    periods: list[PeriodLabel] = field(default_factory=list)
    firsts: list[FirstOutletLabel] = field(default_factory=list)
    required_pairs: set[tuple[str, str]] = field(default_factory=set)
    allowed_pairs: set[tuple[str, str]] = field(default_factory=set)


def read_labels(path: Path, story_ids: Collection[str]) -> EventLabels:
    """Read a file of labels. Exit with a message if it has a mistake."""
    labels = EventLabels()
    for place, fields in read_objects(path).items():
        if "days" in fields:
            labels.periods.append(parse_row(fields, PeriodLabel, place))
        elif "same" in fields:
            news = parse_row(fields, SameNewsLabel, place)
            require_known_ids(news.same + news.open, story_ids, place, "the stories")
            labels.required_pairs.update(permutations(news.same, 2))
            labels.allowed_pairs.update(permutations(news.same + news.open, 2))
        elif "outlet" in fields:
            first = parse_row(fields, FirstOutletLabel, place)
            require_known_ids(first.stories, story_ids, place, "the stories")
            labels.firsts.append(first)
        else:
            sys.exit(f'{place}: a label needs "days", "same" or "outlet". See --help for the format.')
    if labels.allowed_pairs and not labels.periods:
        sys.exit(f'{path} has no period to score. Add a line with "days", as --help shows.')
    return labels


def analyse_stories(rows: Iterable[EventStoryRow], *, is_cut: bool = False) -> dict[str, Story]:
    """Return the analysed stories by id, in order of publication."""
    pipeline = ReadPipeline.of(Config.load())
    stories = {}
    for row in sorted(rows, key=lambda row: row.published):
        record = row.to_record() | {"kind": "story" if row.whole else "headline"}
        if is_cut:
            record["body"] = " ".join(row.text.split()[:CUT_WORDS])
        try:
            story = parse_story(record, "", row.published.astimezone(UTC))
        except BadInput as error:
            sys.exit(f"Could not use the story {row.id!r}: {error}")
        stories[row.id] = replace(pipeline.analyse(story), id=row.id)
    return stories


class EventScorer:
    """Counts the program's mistakes. stories: as `analyse_stories` returns them."""

    def __init__(self, stories: Mapping[str, Story], labels: EventLabels, *, prints_errors: bool = False) -> None:
        self._stories = stories
        self._labels = labels
        self._prints_errors = prints_errors
        self._outlets = attribution.load()

    def score_firsts(self) -> Counter[str]:
        """Compare the outlet that the program calls first with each label."""
        counts: Counter[str] = Counter()
        for label in self._labels.firsts:
            stories = [self._stories[id] for id in label.stories]
            origin = analyse_coverage("", stories, self._outlets).origin
            is_named = origin.name == label.outlet
            is_other = bool(origin.name) and not is_named and not origin.is_post
            truth = "true" if label.was_first else "false"
            counts[truth] += 1
            counts[f"{truth}_first"] += is_named
            counts["other_first"] += is_other
            if is_named != label.was_first or is_other:
                self._print_error(f"{label.outlet} first: {truth}. We say: {origin.reason}", stories)
        return counts

    def score_period(self, period: PeriodLabel) -> Counter[str]:
        """Group the stories of a period, and add up the counts of those that are scored."""
        history_start, start, end = period.days
        history = [story for story in self._stories.values() if history_start <= story.time.date() <= end]
        stories = [story for story in history if start <= story.time.date()]
        if not stories:
            sys.exit(f"The period {period.set!r} has no stories from {start} to {end}. Correct its days.")
        inputs = [ClusterInput(story.id, story.profile, story.time) for story in history if story.profile]
        event_ids = assign_events(inputs)
        events: dict[str, list[Story]] = defaultdict(list)
        counts: Counter[str] = Counter()
        for position, story in enumerate(stories):
            members = events[event_ids.get(story.id, story.id)]
            counts.update(self._score_story(story, members, stories[:position]))
            members.append(story)
        return counts

    def _score_story(self, story: Story, members: Sequence[Story], earlier: Sequence[Story]) -> dict[str, int]:
        """Return the counts for one story. members: those of the earlier stories that are in its event."""
        reports = [other for other in earlier if (story.id, other.id) in self._labels.required_pairs]
        right = sum((story.id, other.id) in self._labels.required_pairs for other in members)
        wrong = sum((story.id, other.id) not in self._labels.allowed_pairs for other in members)
        is_buried = bool(members) and wrong == len(members)
        counts = {
            "stories": 1,
            "right_pairs": right,
            "wrong_pairs": wrong,
            "missed_pairs": len(reports) - right,
            "later_reports": bool(reports),
            "split": bool(reports) and not right,
            "in_right_event": bool(right),
            "retold": bool(right) and self._is_update(story, members),
            "in_earlier_event": bool(members),
            "buried": is_buried,
            "silent": is_buried and not self._is_update(story, members),
        }
        if faults := [fault for fault in FAULTS if counts[fault]]:
            example = members[0] if is_buried else reports[0]
            self._print_error(", ".join(faults), [example, story])
        return counts

    def _is_update(self, story: Story, earlier: Sequence[Story]) -> bool:
        """Whether a watch that has reported the earlier stories sends this one too, other than for a denial."""
        stories = [*earlier, story]
        coverage = analyse_coverage("", stories, self._outlets)
        facts = extract_facts(coverage, {one.id: one for one in stories})
        return any(fact.story == story.id and not fact.key.startswith("denial:") for fact in facts)

    def _print_error(self, heading: str, stories: Iterable[Story]) -> None:
        if self._prints_errors:
            print(heading)
            for story in stories:
                print(f"    {story.id} {story.time:%d %b %H:%M} {story.site}: {story.title}")


def score_files(labels_file: Path, stories_file: Path, *, prints_errors: bool = False, is_cut: bool = False) -> str:
    """Print the figures of each period, and return the line with the totals."""
    rows = read_rows(stories_file, EventStoryRow)
    ids = [row.id for row in rows]
    require_unique_ids(ids, stories_file)
    labels = read_labels(labels_file, set(ids))
    scorer = EventScorer(analyse_stories(rows, is_cut=is_cut), labels, prints_errors=prints_errors)
    firsts = scorer.score_firsts()
    totals: Counter[str] = Counter()
    for period in labels.periods:
        counts = scorer.score_period(period)
        print(f"{period.set}, {counts['stories']} stories: {_format_events(counts)}")
        totals += counts
    return f"{_format_events(totals)} {_format_firsts(firsts)}"


def _format_events(counts: Counter[str]) -> str:
    right, errors = counts["right_pairs"], counts["wrong_pairs"] + counts["missed_pairs"]
    f1 = f"{2 * right / (2 * right + errors):.3f}" if right or errors else "n/a"
    return (
        f"F1 {f1} split {counts['split']:d} of {counts['later_reports']:d} "
        f"buried {counts['buried']:d} of {counts['in_earlier_event']:d} silent {counts['silent']:d} "
        f"retold {counts['retold']:d} of {counts['in_right_event']:d}"
    )


def _format_firsts(counts: Counter[str]) -> str:
    return (
        f"false_first {counts['false_first']} of {counts['false']} "
        f"true_first {counts['true_first']} of {counts['true']} other_first {counts['other_first']}"
    )


def main(arguments: Sequence[str] | None = None) -> None:
    """Score the files that the arguments name."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("labels", type=Path, metavar="LABELS")
    parser.add_argument("stories", type=Path, metavar="STORIES")
    parser.add_argument("--errors", action="store_true", help="also print the headlines of each mistake")
    parser.add_argument("--cut", action="store_true", help=f"use only the first {CUT_WORDS} words of each text")
    options = parser.parse_args(arguments)
    print(score_files(options.labels, options.stories, prints_errors=options.errors, is_cut=options.cut))


if __name__ == "__main__":
    main()
