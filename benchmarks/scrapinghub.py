"""Scores a checkout of scrapinghub/article-extraction-benchmark, for `python -m benchmarks.extraction`.

The measure is that benchmark's: texts are compared by their shingles of four words, and precision and recall are
averaged over the pages.
"""

import json
import re
import sys
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from statistics import fmean, harmonic_mean

from benchmarks.extractor_runs import BASELINE, OURS, ExtractorRun
from benchmarks.labelled import LabelledPage, read_pages
from benchmarks.results import Results

REPOSITORY = "https://github.com/scrapinghub/article-extraction-benchmark"
FOLDER_HELP = f"a checkout of {REPOSITORY}, or a folder with pages/ID.html.gz and each id and url in truth.jsonl"
SHINGLE_WORDS = 4


def read_checkout(folder: Path) -> tuple[LabelledPage, ...]:
    """Return the pages of a checkout. Exit with an error message if it is incomplete."""
    advice = f"pass a complete checkout of {REPOSITORY}"
    truth_file, html_folder = folder / "ground-truth.json", folder.absolute() / "html"
    try:
        truth = json.loads(truth_file.read_bytes())
    except (OSError, ValueError) as error:
        sys.exit(f"cannot read {truth_file}: {error}; {advice}")
    if not truth or not isinstance(truth, dict):
        sys.exit(f"{truth_file} lists no pages; {advice}")
    pages = []
    for id, row in truth.items():
        file = html_folder / f"{id}.html.gz"
        if not isinstance(row, dict) or not isinstance(row.get("articleBody"), str):
            sys.exit(f"{truth_file} has no articleBody for {id}; {advice}")
        if not file.is_file():
            sys.exit(f"{file} does not exist; {advice}")
        url = row.get("url") or f"https://news.example/{id}"  # the format makes it optional
        pages.append(LabelledPage(id, url, "scrapinghub", file, {"body": row["articleBody"]}))
    return tuple(pages)


def read_any_pages(folder: Path) -> tuple[LabelledPage, ...]:
    """Return the pages of a checkout, or of a folder in the format of the labelled data."""
    return read_pages(str(folder.absolute())) if (folder / "truth.jsonl").is_file() else read_checkout(folder)


def report_bodies(results: Results, pages: Sequence[LabelledPage], runs: Mapping[str, ExtractorRun]) -> None:
    """Print the scores of each extractor. A page without an answer counts as an empty text."""
    print(f"{len(pages)} pages of {REPOSITORY}")
    f1 = {}
    for name, run in runs.items():
        precision, recall = score_bodies(
            (page.truth["body"], run.answers.get(page.id, {}).get("body") or "") for page in pages
        )
        f1[name] = harmonic_mean((precision, recall))
        print(f"  {name:14s}body F1 {f1[name]:.3f}, precision {precision:.3f}, recall {recall:.3f}")
    if f1[BASELINE]:
        results.figures["body_f1_over_bare"] = f1[OURS] / f1[BASELINE]


def score_bodies(pairs: Iterable[tuple[str, str]]) -> tuple[float, float]:
    """Return the mean precision and recall of (expected, extracted) texts. An empty extraction lowers only recall."""
    precisions, recalls = [], []
    for pair in pairs:
        expected, extracted = map(_count_shingles, pair)
        shared = (expected & extracted).total()
        if extracted:
            precisions.append(shared / extracted.total())
        if expected:
            recalls.append(shared / expected.total())
    return fmean(precisions or [0]), fmean(recalls or [0])


def _count_shingles(text: str) -> Counter[tuple[str, ...]]:
    """A text of one to three words is one shingle."""
    words = re.findall(r"\w+", text)
    size = min(SHINGLE_WORDS, len(words))
    return Counter(zip(*(words[offset:] for offset in range(size)), strict=False))
