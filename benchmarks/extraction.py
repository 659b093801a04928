"""Extraction quality against other tools: `python -m benchmarks.extraction [--peers] [--sets …] [--every N]`.

--scrapinghub CHECKOUT scores the bodies of scrapinghub/article-extraction-benchmark instead, and needs no other data.

Runs this project and trafilatura (with --peers, also its other modes, newspaper4k, news-please, goose3 and readability)
on the labelled pages, taking turns. The measures are body F1, precision, recall and exact text; author F1; same
day (of publication, or of either publication or update, since some labels have the displayed date); same minute (for
all labels, and for those with a time); and title. They are printed for all pages, by language, by source, for tabloids,
and for two groups of publishers: "fit" (three in four, whose errors may be studied) and "decide" (the rest).

Also prints a paired bootstrap of the difference in body F1 from trafilatura, how well stories are distinguished from
other pages, CPU time and memory. Exits with status 1 if a result misses its floor, or the data is missing.
"""

import argparse
import random
import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from pathlib import Path
from statistics import fmean, harmonic_mean
from typing import Any

from benchmarks import labelled, scrapinghub
from benchmarks.environments import add_peers_option
from benchmarks.extractor_runs import BASELINE, OURS, PEERS, ExtractorRun, run_extractors
from benchmarks.labelled import LabelledPage
from benchmarks.results import Results
from tests.support.sample_pages import extract_page, load_sample_pages, score_extractions

SETS: Mapping[str, tuple[str, ...]] = {
    "news": ("extraction",),
    "gossip": ("extraction", "gossip"),
    "extra": ("extraction", "extra"),
    "wcxb": ("extraction", "wcxb"),
    "postlight": ("extraction", "postlight"),
}
MEASURES = {
    "body_f1": "body F1", "body_p": "precision", "body_r": "recall", "body_acc": "exact text", "author_f1": "author F1",
    "date_day": "same day", "date_either": "day, either", "date_minute": "same minute",
    "date_timed": "minute, if labelled", "title_loose": "title",
}  # fmt: skip
MIDNIGHT = re.compile(r".{10}[T ]00:00(?::00(?:\.0+)?)?")  # without a time zone: the label has only a date
KIND_NAMES = {"collection": "listing", "service": "other"}  # label -> our name, where they differ
MIN_GROUP = 10  # pages; scores of smaller groups are unreliable
POOR_F1 = 0.8
DRAWS = 2000  # of the bootstrap
TABLOIDS = frozenset((Path(__file__).parent / "tabloids.txt").read_text().split())
Scored = tuple[dict[str, Any], dict[str, dict[str, Any]]]  # overall scores, and scores by page id
Score = Callable[[Sequence[Mapping[str, Any]], Mapping[str, Any]], Scored]


def group_pages_by_name(pages: Sequence[LabelledPage]) -> dict[str, list[LabelledPage]]:
    """Return the groups of pages that are scored separately, by name. Groups under `MIN_GROUP` pages are omitted."""
    by_name: dict[str, list[LabelledPage]] = {"all": list(pages)}
    for page in pages:
        language = page.truth.get("language")
        names = [
            "fit" if page.is_in_fit_group else "decide",
            *(("en" if language == "en" else "not en", f"language {language}") if language else ()),
            *(("tabloids",) if page.publisher in TABLOIDS else ()),
            f"source {page.source}",
        ]
        for name in names:
            by_name.setdefault(name, []).append(page)
    by_name.pop("language en", None)
    large_enough = {name: group_pages for name, group_pages in by_name.items() if len(group_pages) >= MIN_GROUP}
    return {
        name: group_pages
        for name, group_pages in sorted(large_enough.items())
        if name == "all" or len(group_pages) < len(pages)
    }


def report_scores(results: Results, name: str, pages: Sequence[LabelledPage], runs: Mapping[str, ExtractorRun]) -> None:
    """Print the tables for one set: one per group, with a row per measure and a column per extractor."""
    score: Score = labelled.import_scorer("extraction")
    for group, group_pages in group_pages_by_name(pages).items():
        truth = [page.truth for page in group_pages]
        scores = {
            extractor: score(truth, run.answers)[0] | score_dates(score, truth, run.answers)
            for extractor, run in runs.items()
        }
        print_heading(f"{name}, {group}: {len(group_pages)} pages", runs)
        for measure, label in MEASURES.items():
            row = [extractor_scores.get(measure) for extractor_scores in scores.values()]
            if any(value is not None for value in row):
                print(f"  {label:22s}" + "".join(f"{'-' if cell is None else f'{cell:.3f}':>13s}" for cell in row))
        key = f"{name}_{group.replace('source ', '').replace('language ', '').replace(' ', '_').replace('-', '_')}"
        results.figures |= {
            f"{key}_{measure}": value for measure in MEASURES if (value := scores[OURS].get(measure)) is not None
        }
        if BASELINE in runs:
            results.figures |= {
                f"{key}_{measure}_over_bare": ours / baseline
                for measure in MEASURES
                if (ours := scores[OURS].get(measure)) is not None and (baseline := scores[BASELINE].get(measure))
            }
    if BASELINE in runs:
        truth = [page.truth for page in pages]
        print_confidence_interval(name, *(score(truth, runs[extractor].answers)[1] for extractor in (OURS, BASELINE)))


def score_dates(
    score: Score, truth: Sequence[Mapping[str, Any]], answers: Mapping[str, Any]
) -> dict[str, float | None]:
    """Return two measures that the scorer lacks: the day of publication or update, and the minute if labelled."""
    days = [{"id": row["id"], "published": row["published"]} for row in truth if row.get("published")]
    updates = {id: {"published": answer.get("updated")} for id, answer in answers.items()}
    by_published, by_updated = (score(days, predictions)[1] for predictions in (answers, updates))
    either = [by_published[row["id"]].get("date") or by_updated[row["id"]].get("date") for row in days]
    timed = score([row for row in days if not MIDNIGHT.fullmatch(str(row["published"]))], answers)[0].get("date_minute")
    return {"date_either": fmean(map(bool, either)) if either else None, "date_timed": timed}


def print_heading(text: str, columns: Iterable[str]) -> None:
    """Print a table's title and column names."""
    print(f"\n{text}\n{'':24s}" + "".join(f"{extractor:>13s}" for extractor in columns))


def print_confidence_interval(name: str, ours: Mapping[str, Any], baseline: Mapping[str, Any]) -> None:
    """Print a confidence interval for our gain in body F1 over trafilatura, by a paired bootstrap."""
    pairs = [(ours[id]["body"], baseline[id]["body"]) for id in ours if "body" in ours[id]]
    if not pairs:
        return
    rng = random.Random(0)
    gains = sorted(compute_f1_gain([pairs[rng.randrange(len(pairs))] for _ in range(len(pairs))]) for _ in range(DRAWS))
    low, high = gains[int(DRAWS * 0.025)], gains[int(DRAWS * 0.975)]
    above = sum(difference > 0 for difference in gains) / DRAWS
    print(
        f"{name}: body F1 {compute_f1_gain(pairs):+.4f} from trafilatura's; 95 % of {DRAWS} draws within "
        f"{low:+.4f} and {high:+.4f}, {above:.1%} above"
    )


def compute_f1_gain(pairs: Sequence[tuple[tuple[float, float], tuple[float, float]]]) -> float:
    """Return the body F1 of the first extractor minus that of the second."""
    return _body_f1([first for first, _ in pairs]) - _body_f1([second for _, second in pairs])


def _body_f1(scores: Sequence[tuple[float, float]]) -> float:
    """Return the F1 of the mean precision and mean recall, as the scorer computes it."""
    precision = fmean(score[0] for score in scores)
    recall = fmean(score[1] for score in scores)
    return 2 * precision * recall / (precision + recall) if precision + recall else 0.0


def report_story_detection(results: Results, name: str, pages: Sequence[LabelledPage], ours: ExtractorRun) -> None:
    """Report how well stories are distinguished from other pages or, for a set of stories, how many are accepted."""
    accepted = {page.id for page in pages if "dropped" not in ours.answers.get(page.id, {"dropped": ""})}
    for split in ("all", "fit", "decide"):
        group_pages = [page for page in pages if split == "all" or page.is_in_fit_group == (split == "fit")]
        stories = {page.id for page in group_pages if page.truth.get("kind", "article") == "article"}
        accepted_in_group = accepted & {page.id for page in group_pages}
        hits = len(stories & accepted_in_group)
        f1, recall = 2 * hits / max(1, len(stories) + len(accepted_in_group)), hits / max(1, len(stories))
        summary = (
            f"story or not: F1 {f1:.3f}, precision {hits / max(1, len(accepted_in_group)):.3f}, recall {recall:.3f}"
        )
        suffix = "" if split == "all" else f"_{split}"
        is_mixed = len(stories) < len(group_pages)
        results.record(
            f"{name}, {split}: {summary}" if is_mixed else f"{name}, {split}: {recall:.3f} of the stories are accepted",
            **({f"{name}_kind_f1{suffix}": f1} if is_mixed else {}),
            **{f"{name}_kept{suffix}": recall},
        )


def report_dropped_kinds(pages: Sequence[LabelledPage], ours: ExtractorRun) -> None:
    """Print how many pages of each non-story kind are dropped, and how many of them as the labelled kind."""
    dropped_as: dict[str, list[str]] = {}
    for page in pages:
        answer = ours.answers.get(page.id, {})
        if page.truth.get("kind", "article") != "article":
            dropped_as.setdefault(page.truth["kind"], []).append(answer.get("kind", "") if "dropped" in answer else "")
    for kind, predicted_kinds in sorted(dropped_as.items()):
        dropped, correct = sum(map(bool, predicted_kinds)), predicted_kinds.count(KIND_NAMES.get(kind, kind))
        print(
            f"  {kind:22s}{len(predicted_kinds):4d} pages, {dropped} dropped, {correct} as {KIND_NAMES.get(kind, kind)}"
        )


def report_body_choice(results: Results, name: str, pages: Sequence[LabelledPage], ours: ExtractorRun) -> None:
    """Print how often trafilatura chose the body of a story, how often it was doubted, and how many are poor."""
    stories = [page for page in pages if page.truth.get("kind", "article") == "article"]
    answers = [ours.answers.get(page.id, {}) for page in stories]
    share = fmean(answer.get("body_source", "").startswith("trafilatura") for answer in answers)
    doubted = fmean(bool(answer.get("body_doubt")) for answer in answers)
    by_page = labelled.import_scorer("extraction")([page.truth for page in stories], ours.answers)[1]
    bodies = [scores["body"] for scores in by_page.values() if "body" in scores]
    poor = sum(harmonic_mean(precision_and_recall) < POOR_F1 for precision_and_recall in bodies)
    results.record(
        f"{name}: trafilatura chose {share:.1%} of the bodies; {doubted:.1%} in doubt; {poor} with F1 under {POOR_F1}",
        **{f"{name}_trafilatura_share": share, f"{name}_poor_bodies": poor},
    )


def report_costs(results: Results, name: str, count: int, runs: Mapping[str, ExtractorRun]) -> None:
    """Print the CPU time and memory of each extractor."""
    print_heading(f"{name}: cost of {count} pages", runs)
    rows = {
        "CPU ms per page": [f"{run.cpu_s / count * 1000:.1f}" for run in runs.values()],
        "slowest page, CPU s": [f"{run.slowest_s:.2f}" for run in runs.values()],
        "peak memory, MiB": [f"{run.peak_kib / 1024:.0f}" for run in runs.values()],
        "timed out": [f"{run.timed_out}" for run in runs.values()],
    }
    for label, row in rows.items():
        print(f"  {label:22s}" + "".join(f"{cell:>13s}" for cell in row))
    ours = runs[OURS]
    results.figures |= {f"{name}_slowest_s": ours.slowest_s, f"{name}_peak_mib": ours.peak_kib / 1024}
    if BASELINE in runs:
        results.figures[f"{name}_cpu_ratio"] = ours.cpu_s / runs[BASELINE].cpu_s


def main() -> None:
    """Run the benchmark."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    add_peers_option(parser, "the other extractors")
    parser.add_argument(
        "--sets", nargs="+", choices=list(SETS), default=list(SETS), help="sets of pages (default: all)"
    )
    parser.add_argument("--every", type=int, default=1, metavar="N", help="only every Nth page, for a quick look")
    parser.add_argument(
        "--scrapinghub", type=Path, metavar="CHECKOUT", help=f"score a checkout of {scrapinghub.REPOSITORY}"
    )
    options = parser.parse_args()
    if options.every < 1:
        parser.error("--every must be 1 or more")
    results = Results()
    names = [OURS, *PEERS] if options.peers else [OURS, BASELINE]
    if options.scrapinghub:
        pages = scrapinghub.read_checkout(options.scrapinghub)[:: options.every]
        scrapinghub.report_bodies(results, pages, run_extractors(pages, names))
        results.check_floors("scrapinghub")

    extractions = {sample.id: (sample, extract_page(sample.page)) for sample in load_sample_pages()}
    for name, share in score_extractions(extractions).items():
        results.record(f"sample pages: {name} {share:.3f}", **{name: share})
    if missing_data := labelled.describe_missing("extraction"):
        print(f"skipping the labelled pages: {missing_data}")
        options.sets = []
    for name in options.sets:
        pages = labelled.read_pages(*SETS[name])[:: options.every]
        runs = run_extractors(pages, names)
        report_scores(results, name, pages, runs)
        report_story_detection(results, name, pages, runs[OURS])
        report_dropped_kinds(pages, runs[OURS])
        report_body_choice(results, name, pages, runs[OURS])
        report_costs(results, name, len(pages), runs)
    if options.sets and options.every > 1:
        print("The floors of the labelled pages need complete sets, so only the sample pages are checked.")
        results.check_floors("written")
    results.check_floors("extraction")


if __name__ == "__main__":
    main()
