"""Extraction quality with each publisher left out: `python -m benchmarks.held_out [--every N]`.

Each publisher is scored without the rules that help no other publisher, and with a page classifier that was fitted
without its pages. Prints body F1, author F1, same day, and the F1 of story detection. Then prints the value of each
rule: the change in score when it is enabled, and the number of publishers that it helps and harms.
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
from benchmarks.environments import require_package
from benchmarks.extraction import SETS, TABLOIDS
from benchmarks.labelled import LabelledPage
from benchmarks.results import Results

MATCH_NOTHING = re.compile(r"(?!)")
ALL = "all rules"
MEASURES = ("body", "author", "day")
Measure = tuple[float, ...]  # precision and recall of a body, F1 of authors, 1 or 0 for a day


@dataclass(frozen=True, slots=True)
class Rule:
    """A rule that can be disabled by setting *attribute* of the module or object *owner* to *replacement*."""

    name: str
    measure: str
    owner: Any
    attribute: str
    replacement: Any


def find_nothing(*_: Any, **__: Any) -> set[Any]:
    """Replaces a rule that finds something."""
    return set()


def leave_unchanged(first: Any, *_: Any) -> Any:
    """Replaces a rule that transforms its first argument."""
    return first


RULES = (
    Rule("boilerplate classes", "body", pruning, "_find_named_boilerplate", find_nothing),
    Rule("boxes with forms", "body", pruning, "_find_form_boxes", find_nothing),
    Rule("lists of teaser cards", "body", pruning, "_is_card_list", find_nothing),
    Rule("promoted galleries", "body", pruning, "_find_promoted_galleries", find_nothing),
    Rule("text after the story's end", "body", selection, "_find_story_end", lambda page, *_: len(page.blocks)),
    Rule("link lists", "body", region, "_is_link_list", find_nothing),
    Rule("bare links and labels", "body", formatting, "_is_story_text", lambda *_: True),
    Rule("calls to action", "body", cleaning, "CALL_TO_ACTION", MATCH_NOTHING),
    Rule("teaser links", "body", cleaning, "TEASER_LINK", MATCH_NOTHING),
    Rule("interface labels", "body", cleaning, "UI_LABEL", MATCH_NOTHING),
    Rule("photo credits", "body", cleaning, "PHOTO_CREDIT", MATCH_NOTHING),
    Rule("end-of-story headings", "body", cleaning, "END_OF_STORY", MATCH_NOTHING),
    Rule("repeated header", "body", cleaning, "_remove_header", leave_unchanged),
    Rule("repeated paragraphs", "body", cleaning, "_remove_repeats", list),
    Rule("marked bylines", "author", printed, "marked_bylines", find_nothing),
    Rule("labelled bylines", "author", printed, "labelled_bylines", find_nothing),
    Rule("standalone names", "author", printed, "standalone_names", find_nothing),
    Rule("closing signatures", "author", printed, "closing_signatures", find_nothing),
    Rule("owner of the site", "author", bylines, "site_owner_bylines", find_nothing),
    Rule("agreement of sources", "author", bylines, "_reward_agreement", list),
    Rule("earlier printed date", "day", dates, "_find_earlier_printed", find_nothing),
    Rule("date in the URL", "day", datelines, "dates_in_url", find_nothing),
    Rule("dates in the header", "day", dates, "_header_lines", find_nothing),
    Rule("dates in scripts", "day", datelines, "dates_in_scripts", find_nothing),
    Rule("dates far from the headline", "day", dates, "_distant_lines", find_nothing),
)


@dataclass(slots=True)
class PageScores:
    """The results for one page.

    scores: by measure and disabled rule. row: the classifier's input; None if another rule drops the page.
    """

    set: str
    publisher: str
    is_story: bool
    row: weights.Row | None = None
    scores: dict[tuple[str, str], Measure] = field(default_factory=dict)


@contextmanager
def disable(rule: Rule) -> Iterator[None]:
    """Disable a rule temporarily."""
    original = getattr(rule.owner, rule.attribute)
    setattr(rule.owner, rule.attribute, rule.replacement)
    try:
        yield
    finally:
        setattr(rule.owner, rule.attribute, original)


def score_page(task: tuple[str, LabelledPage, Sequence[str]]) -> PageScores:
    """Score a page with all rules, then without each in turn. Only the field that a rule affects is extracted again."""
    name, page, measures = task
    result = PageScores(name, page.publisher, page.truth.get("kind", "article") == "article")
    score = labelled.import_scorer("extraction")
    try:
        reading = Reading.open(Page(url=page.url, body=page.html, site="benchmark", fetched=datetime.now(UTC)))
    except Drop:
        return result
    if {"body", "day"} & {*measures}:  # the language of a page determines its date format
        reading.story = extract.extract(reading)
    extractors: Mapping[str, tuple[str, Callable[[], Story]]] = {
        "body": ("body", partial(_extract_body, reading)),
        "author": ("authors", lambda: replace(reading.story, authors=bylines.extract_byline(reading)[1])),
        "day": ("date", partial(dates.extract_dates, reading)),
    }
    for measure, (field_name, extract_field) in ((measure, extractors[measure]) for measure in measures):
        truth = {"id": page.id, **{key: page.truth.get(key) for key in ("body", "body_alt", "authors", "published")}}
        previous_answer, value = None, None
        for rule in (None, *(rule for rule in RULES if rule.measure == measure)):
            if rule is None:
                story = extract_field()
            else:
                with disable(rule):
                    story = extract_field()
            published = None
            if story.published:
                published = utc_offset.to_local_time(story.published, story.published_offset).isoformat()
            answer = {"body": story.body, "authors": list(story.authors), "published": published}
            if answer != previous_answer:  # most rules change nothing on most pages, and scoring a body is slow
                value, previous_answer = score([truth], {page.id: answer})[1][page.id].get(field_name), answer
            if value is None:
                break
            result.scores[measure, rule.name if rule else ALL] = value if isinstance(value, tuple) else (float(value),)
    result.row = _make_row(name, page, reading) if "body" in measures else None
    return result


def _extract_body(reading: Reading) -> Story:
    story = reading.story
    topic = selection.topic_words((story.title, *(summary.value for summary in reading.structured.summaries[:1])))
    lines = selection.select_body(reading.body, find_headline(reading), topic).lines
    return replace(story, body="\n\n".join(cleaning.clean_lines(lines, story.title, story.authors)) or story.body)


def _make_row(name: str, page: LabelledPage, reading: Reading) -> weights.Row | None:
    """Return the classifier's input for a page; None if the page is dropped regardless of the classifier."""
    reading.story = dates.extract_dates(reading)
    with disable(Rule("", "", kinds, "story_probability", lambda *_: 1.0)):
        try:
            kinds.classify_page(reading)
        except Drop:
            return None
    features = page_features(reading, reading.story.title, reading.story.body, visible_text(reading.body))
    return weights.Row(
        "" if name in ("news", "gossip") else name,
        page.truth.get("kind", "article") == "article",
        weights.assign_fold(page.publisher),
        dict(features),
    )


def mean(pages: Iterable[PageScores], measure: str, rule: str = ALL) -> float:
    """Return the mean of a measure over pages. For bodies, the F1 of the mean precision and recall."""
    scores = [page.scores[measure, rule] for page in pages if (measure, rule) in page.scores]
    if not scores:
        return 0.0
    means = [fmean(values) for values in zip(*scores, strict=True)]
    return 2 * means[0] * means[1] / (sum(means) or 1) if len(means) == 2 else means[0]


def find_publisher_specific_rules(pages: Sequence[PageScores]) -> dict[str, set[str]]:
    """Return the rules that help only one publisher, by that publisher."""
    by_publisher: defaultdict[str, list[PageScores]] = defaultdict(list)
    for page in pages:
        by_publisher[page.publisher].append(page)
    rules: defaultdict[str, set[str]] = defaultdict(set)
    for rule in RULES:
        for publisher, own_pages in by_publisher.items():
            if mean(own_pages, rule.measure) <= mean(own_pages, rule.measure, rule.name):
                continue
            other_pages = [page for page in pages if page.publisher != publisher]
            if mean(other_pages, rule.measure) <= mean(other_pages, rule.measure, rule.name):
                rules[publisher].add(rule.name)
    return rules


def without_specific_rules(page: PageScores, measure: str, excluded_rules: Mapping[str, set[str]]) -> PageScores:
    """Return the page's score without the rules that help only its publisher. If there are several, the worst score."""
    scores = [page.scores.get((measure, rule)) for rule in (ALL, *excluded_rules.get(page.publisher, ()))]
    worst = min((score for score in scores if score is not None), key=sum, default=None)
    return replace(page, scores={} if worst is None else {(measure, ALL): worst})


def score_story_detection(pages: Sequence[PageScores]) -> float:
    """Return the F1 of story detection, with weights that were fitted without each page's publisher."""
    rows = [page.row for page in pages if page.row]
    probabilities = weights.fit_model(rows)["held_out"]
    accepted = [
        row
        for row, probability in zip(rows, probabilities, strict=True)
        if row.set == "wcxb" and probability > kinds.STORY_THRESHOLD
    ]
    stories = sum(page.is_story for page in pages if page.set == "wcxb")
    return 2 * sum(row.is_story for row in accepted) / (stories + len(accepted))


def main() -> None:
    """Run the benchmark."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--every", type=int, default=1, metavar="N", help="only every Nth page, for a quick look")
    parser.add_argument(
        "--only", nargs="+", choices=MEASURES, default=MEASURES, help="measures to compute (default: all)"
    )
    parser.add_argument("--install", action="store_true", help="install scikit-learn in a separate environment")
    options = parser.parse_args()
    if "body" in options.only:
        require_package(weights.SCIKIT_LEARN, may_install=options.install)
    tasks = [(name, page, options.only) for name in SETS for page in labelled.read_pages(*SETS[name])[:: options.every]]
    with ProcessPoolExecutor(2) as pool:
        pages = list(pool.map(score_page, tasks, chunksize=8))
    excluded_rules = find_publisher_specific_rules(pages)
    groups = {name: [page for page in pages if page.set == name] for name in SETS}
    groups["tabloids"] = [page for page in groups["news"] if page.publisher in TABLOIDS]
    print(f"{'publisher left out':28s}{'body':>8s}{'author':>8s}{'day':>8s}{'story or not':>14s}")
    results = Results()
    for name, group in groups.items():
        cells = {
            f"{name}_{measure}": mean(
                [without_specific_rules(page, measure, excluded_rules) for page in group], measure
            )
            for measure in options.only
        }
        kind = f"{score_story_detection(pages):14.3f}" if name == "wcxb" and "body" in options.only else ""
        columns = (cells.get(f"{name}_{measure}") for measure in MEASURES)
        line = f"{name:28s}" + "".join(f"{cell:8.3f}" if cell else f"{'':8s}" for cell in columns) + kind
        results.record(line, **(cells if options.every == 1 else {}))  # the floors apply to the complete sets
    print(f"\n{'rule':28s}{'gain':>8s}{'helps':>8s}{'harms':>8s} publishers")
    publishers = {page.publisher for page in pages}
    for rule in (rule for rule in RULES if rule.measure in options.only):
        gains = []
        for publisher in publishers:
            own_pages = [page for page in pages if page.publisher == publisher]
            gains.append(mean(own_pages, rule.measure) - mean(own_pages, rule.measure, rule.name))
        total_gain = mean(pages, rule.measure) - mean(pages, rule.measure, rule.name)
        helped, harmed = sum(gain > 0 for gain in gains), sum(gain < 0 for gain in gains)
        print(f"{rule.name:28s}{total_gain:+8.4f}{helped:8d}{harmed:8d}")
    results.check_floors("held_out")


if __name__ == "__main__":
    main()
