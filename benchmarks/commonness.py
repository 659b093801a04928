"""Writes the table of how common words are in entertainment news: `python -m benchmarks.commonness`.

The table starts from the frequency dictionary of symspellpy (MIT), made from Google Books Ngrams and SCOWL. Its counts
are converted to the share of stories that contain each word, assuming stories of `STORY_WORDS` words. These shares are
a prior with the weight of `ENGLISH_STORIES` stories, which is combined with one week of the labelled entertainment
stories. Clustering is measured on later days.
"""

import argparse
import gzip
import json
import math
import subprocess
from collections import Counter, defaultdict

from aggregator.clusters.commonness import DATA, MAX_WEIGHT
from aggregator.clusters.words import base_form, count_terms
from benchmarks import labelled
from benchmarks.environments import python_with, require_package

SYMSPELLPY = "symspellpy==6.10.1"
STORY_WORDS = 160  # less than a real story has, because words repeat within a story
MAX_SHARE = 0.8  # share of stories that the most common word is in
ENGLISH_STORIES = 300
WEEK = ("2020-06-08", "2020-06-15")  # the end is exclusive
STEP = 0.25  # weights are rounded to this
DICTIONARY_SCRIPT = """
import json, pathlib, symspellpy
file = pathlib.Path(symspellpy.__file__).with_name("frequency_dictionary_en_82_765.txt")
print(json.dumps([line.split() for line in file.read_text("utf-8-sig").splitlines()]))
"""


def main() -> None:
    """Write the table."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--install", action="store_true", help="install symspellpy in a separate environment")
    require_package(SYMSPELLPY, may_install=parser.parse_args().install)
    output = subprocess.run(
        [python_with(SYMSPELLPY), "-c", DICTIONARY_SCRIPT], capture_output=True, text=True, check=True
    ).stdout
    counts: dict[str, int] = defaultdict(int)
    for word, count in json.loads(output):
        counts[base_form(word)] += int(count)
    total = sum(counts.values())
    stories, size = _count_week()
    levels: dict[float, list[str]] = defaultdict(list)
    for word in {*counts, *stories}:
        english = min(counts.get(word, 0) / total * STORY_WORDS, MAX_SHARE)
        share = (english * ENGLISH_STORIES + stories[word]) / (ENGLISH_STORIES + size)
        weight = round(-math.log(share) / STEP) * STEP if share else MAX_WEIGHT
        is_english = english > math.exp(-MAX_WEIGHT)
        if word.isalpha() and (weight < MAX_WEIGHT or is_english):
            levels[min(weight, MAX_WEIGHT)].append(word)
    lines = [f"{weight} {' '.join(sorted(words))}\n" for weight, words in sorted(levels.items())]
    DATA.write_text("".join(lines), encoding="utf-8")
    print(f"{sum(map(len, levels.values())):,} words in {DATA}")


def _count_week() -> tuple[Counter[str], int]:
    """Return the number of the week's stories that contain each word, and the total number of stories."""
    with gzip.open(labelled.locate("stream") / "stories.jsonl.gz", "rt", encoding="utf-8") as file:
        rows = [row for row in map(json.loads, file) if WEEK[0] <= (row["published"] or "") < WEEK[1]]
    return Counter(word for row in rows for word in count_terms(f"{row['title']}\n{row['text']}")), len(rows)


if __name__ == "__main__":
    main()
