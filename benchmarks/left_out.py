"""Reading on publishers that nothing was fitted to: `python -m benchmarks.left_out [--every N]`.

Each publisher is judged without the rules that help nobody else, and by weights of the kinds of page that were fitted
without its pages. Prints body F1, author F1, the same day, and stories told from other pages; then what each rule is
worth: the change when it is on, and how many publishers it helps and harms.
"""

import argparse
import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from concurrent.futures import ProcessPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from functools import partial
from statistics import fmean
from typing import Any

from aggregator.drops import Drop
from aggregator.model import Page, Story
from aggregator.reading import Reading, extract
from aggregator.reading.body import cleaning, formatting, pruning, region, selection
from aggregator.reading.byline import bylines, printed
from aggregator.reading.dates import datelines, dates, utc_offset
from aggregator.reading.kind import kinds
from aggregator.reading.kind.features import page_features, visible_text
from aggregator.reading.titles import find_headline
from benchmarks import kinds as weights
from benchmarks import labelled
from benchmarks.extraction import SETS, TABLOIDS
from benchmarks.labelled import LabelledPage

NOTHING = re.compile(r"(?!)")
ALL = "all rules"
MEASURES = ("body", "author", "day")
Measure = tuple[float, ...]  # precision and recall of a body, F1 of authors, 1 or 0 for a day


@dataclass(frozen=True, slots=True)
class Rule:
    """A rule that can be turned off. place: the module or object that has it; instead: what then stands there."""

    name: str
    measure: str
    place: Any
    attribute: str
    instead: Any


def none(*_: Any, **__: Any) -> set[Any]:
    """What a rule finds that is off."""
    return set()


def same(first: Any, *_: Any) -> Any:
    """What a rule that changes something gives when it is off."""
    return first


RULES = (
    Rule("boilerplate classes", "body", pruning, "_find_named_boilerplate", none),
    Rule("boxes with forms", "body", pruning, "_find_form_boxes", none),
    Rule("lists of teaser cards", "body", pruning, "_is_card_list", none),
    Rule("promoted galleries", "body", pruning, "_find_promoted_galleries", none),
    Rule("text after the story's end", "body", selection, "_find_story_end", lambda page, *_: len(page.blocks)),
    Rule("link lists", "body", region, "_is_link_list", none),
    Rule("bare links and labels", "body", formatting, "_is_story_text", lambda *_: True),
    Rule("calls to action", "body", cleaning, "CALL_TO_ACTION", NOTHING),
    Rule("teaser links", "body", cleaning, "TEASER_LINK", NOTHING),
    Rule("interface labels", "body", cleaning, "UI_LABEL", NOTHING),
    Rule("photo credits", "body", cleaning, "PHOTO_CREDIT", NOTHING),
    Rule("end-of-story headings", "body", cleaning, "END_OF_STORY", NOTHING),
    Rule("repeated header", "body", cleaning, "_remove_header", same),
    Rule("repeated paragraphs", "body", cleaning, "_remove_repeats", list),
    Rule("marked bylines", "author", printed, "marked_bylines", none),
    Rule("labelled bylines", "author", printed, "labelled_bylines", none),
    Rule("standalone names", "author", printed, "standalone_names", none),
    Rule("closing signatures", "author", printed, "closing_signatures", none),
    Rule("owner of the site", "author", bylines, "site_owner_bylines", none),
    Rule("agreement of sources", "author", bylines, "_reward_agreement", list),
    Rule("earlier printed date", "day", dates, "_find_earlier_printed", none),
    Rule("date in the URL", "day", datelines, "dates_in_url", none),
    Rule("dates in the header", "day", dates, "_header_lines", none),
    Rule("dates in scripts", "day", datelines, "dates_in_scripts", none),
    Rule("dates far from the headline", "day", dates, "_distant_lines", none),
)


@dataclass(slots=True)
class Judged:
    """One page. scores: by measure and rule that was off. row: its signs; None if other rules than weights drop it."""

    set: str
    publisher: str
    is_story: bool
    row: weights.Row | None = None
    scores: dict[tuple[str, str], Measure] = field(default_factory=dict)


@contextmanager
def off(rule: Rule) -> Iterator[None]:
    """Turn a rule off for a while."""
    before = getattr(rule.place, rule.attribute)
    setattr(rule.place, rule.attribute, rule.instead)
    try:
        yield
    finally:
        setattr(rule.place, rule.attribute, before)


def judged(task: tuple[str, LabelledPage, Sequence[str]]) -> Judged:
    """Read a page with all rules, and once without each; of a rule that is off only its own field is read again."""
    name, page, measures = task
    found = Judged(name, page.publisher, page.truth.get("kind", "article") == "article")
    score = labelled.scorer("extraction")
    try:
        reading = Reading.open(Page(url=page.url, body=page.html, site="benchmark", fetched=datetime.now(UTC)))
    except Drop:
        return found
    if {"body", "day"} & {*measures}:  # the language of a page says how its day is written
        reading.story = extract.extract(reading)
    readers: Mapping[str, tuple[str, Callable[[], Story]]] = {
        "body": ("body", partial(_body, reading)),
        "author": ("authors", lambda: replace(reading.story, authors=bylines.extract_byline(reading)[1])),
        "day": ("date", partial(dates.extract_dates, reading)),
    }
    for measure, (field_name, read) in ((measure, readers[measure]) for measure in measures):
        truth = {"id": page.id, **{key: page.truth.get(key) for key in ("body", "body_alt", "authors", "published")}}
        last, told = None, None
        for rule in (None, *(rule for rule in RULES if rule.measure == measure)):
            if rule is None:
                story = read()
            else:
                with off(rule):
                    story = read()
            when = (
                utc_offset.to_local_time(story.published, story.published_offset).isoformat()
                if story.published
                else None
            )
            answer = {"body": story.body, "authors": list(story.authors), "published": when}
            if answer != last:  # most rules change nothing on most pages, and a body takes long to be scored
                told, last = score([truth], {page.id: answer})[1][page.id].get(field_name), answer
            if told is None:
                break
            found.scores[measure, rule.name if rule else ALL] = told if isinstance(told, tuple) else (float(told),)
    found.row = _row(name, page, reading) if "body" in measures else None
    return found


def _body(reading: Reading) -> Story:
    story = reading.story
    topic = selection.topic_words((story.title, *(summary.value for summary in reading.structured.summaries[:1])))
    lines = selection.select_body(reading.body, find_headline(reading), topic).lines
    return replace(story, body="\n\n".join(cleaning.clean_lines(lines, story.title, story.authors)) or story.body)


def _row(name: str, page: LabelledPage, reading: Reading) -> weights.Row | None:
    """The signs of a page for the weights; None if it is dropped whatever they say."""
    reading.story = dates.extract_dates(reading)
    with off(Rule("", "", kinds, "story_probability", lambda *_: 1.0)):
        try:
            kinds.classify_page(reading)
        except Drop:
            return None
    found = page_features(reading, reading.story.title, reading.story.body, visible_text(reading.body))
    return weights.Row(
        "" if name in ("news", "gossip") else name,
        page.truth.get("kind", "article") == "article",
        weights.fold(page.publisher),
        dict(found),
    )


def mean(pages: Iterable[Judged], measure: str, rule: str = ALL) -> float:
    """A measure of pages; of bodies the F1 of their mean precision and recall."""
    told = [page.scores[measure, rule] for page in pages if (measure, rule) in page.scores]
    if not told:
        return 0.0
    means = [fmean(values) for values in zip(*told, strict=True)]
    return 2 * means[0] * means[1] / (sum(means) or 1) if len(means) == 2 else means[0]


def strange(pages: Sequence[Judged]) -> dict[str, set[str]]:
    """The rules that help nobody else, by the publisher whom they help."""
    by_publisher: defaultdict[str, list[Judged]] = defaultdict(list)
    for page in pages:
        by_publisher[page.publisher].append(page)
    found: defaultdict[str, set[str]] = defaultdict(set)
    for rule in RULES:
        for publisher, own in by_publisher.items():
            if mean(own, rule.measure) <= mean(own, rule.measure, rule.name):
                continue
            others = [page for page in pages if page.publisher != publisher]
            if mean(others, rule.measure) <= mean(others, rule.measure, rule.name):
                found[publisher].add(rule.name)
    return found


def fair(page: Judged, measure: str, without: Mapping[str, set[str]]) -> Judged:
    """A page as it is read without the rules that help its publisher alone; of several, the worst reading."""
    told = [page.scores.get((measure, rule)) for rule in (ALL, *without.get(page.publisher, ()))]
    worst = min((one for one in told if one is not None), key=sum, default=None)
    return replace(page, scores={} if worst is None else {(measure, ALL): worst})


def story_f1(pages: Sequence[Judged]) -> float:
    """Stories told from other pages, by weights that were fitted without the page's publisher."""
    rows = [page.row for page in pages if page.row]
    chances = weights.fitted(rows)["held_out"]
    kept = [
        row for row, chance in zip(rows, chances, strict=True) if row.set == "wcxb" and chance > kinds.STORY_THRESHOLD
    ]
    stories = sum(page.is_story for page in pages if page.set == "wcxb")
    return 2 * sum(row.is_story for row in kept) / (stories + len(kept))


def main() -> None:
    """Read, judge, print."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--every", type=int, default=1, metavar="N", help="only every Nth page, for a quick look")
    parser.add_argument("--only", nargs="+", choices=MEASURES, default=MEASURES, help="which of the measures")
    options = parser.parse_args()
    tasks = [(name, page, options.only) for name in SETS for page in labelled.pages(*SETS[name])[:: options.every]]
    with ProcessPoolExecutor(2) as pool:
        pages = list(pool.map(judged, tasks, chunksize=8))
    without = strange(pages)
    groups = {name: [page for page in pages if page.set == name] for name in SETS}
    groups["tabloids"] = [page for page in groups["news"] if page.publisher in TABLOIDS]
    print(f"{'publisher left out':28s}{'body':>8s}{'author':>8s}{'day':>8s}{'story or not':>14s}")
    for name, some in groups.items():
        cells = [
            mean([fair(page, measure, without) for page in some], measure) for measure in ("body", "author", "day")
        ]
        kind = f"{story_f1(pages):14.3f}" if name == "wcxb" and "body" in options.only else ""
        print(f"{name:28s}" + "".join(f"{cell:8.3f}" if cell else f"{'':8s}" for cell in cells) + kind)
    print(f"\n{'rule':28s}{'worth':>8s}{'helps':>8s}{'harms':>8s} publishers")
    publishers = {page.publisher for page in pages}
    for rule in (rule for rule in RULES if rule.measure in options.only):
        gains = []
        for publisher in publishers:
            own = [page for page in pages if page.publisher == publisher]
            gains.append(mean(own, rule.measure) - mean(own, rule.measure, rule.name))
        worth = mean(pages, rule.measure) - mean(pages, rule.measure, rule.name)
        helped, harmed = sum(gain > 0 for gain in gains), sum(gain < 0 for gain in gains)
        print(f"{rule.name:28s}{worth:+8.4f}{helped:8d}{harmed:8d}")


if __name__ == "__main__":
    main()
