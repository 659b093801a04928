"""A tagging baseline: case-sensitive, whole-word matching of names.

`python benchmarks/peers/exact.py NAMES.json IN.jsonl OUT.jsonl`
Writes {id, title: [name], text: [name]} for each story, and prints {build_s, tag_s} in CPU seconds.
"""

import json
import sys
import time
from collections.abc import Iterator
from pathlib import Path

from ahocorasick_rs import AhoCorasick, MatchKind

PASSES = 3  # the fastest counts


def find_names(automaton: AhoCorasick, names: list[str], text: str) -> Iterator[str]:
    """Yield the names in a text; the longest one at each position."""
    for number, start, end in automaton.find_matches_as_indexes(text):
        if not text[start - 1 : start].isalnum() and not text[end : end + 1].isalnum():
            yield names[number]


def main() -> None:
    """Run the baseline and print its timings."""
    names_file, stories_file = (Path(argument) for argument in sys.argv[1:3])
    names = json.loads(names_file.read_text())
    rows = [json.loads(line) for line in stories_file.read_text().splitlines()]
    started_s = time.process_time()
    automaton = AhoCorasick(names, matchkind=MatchKind.LeftmostLongest, store_patterns=False)
    build_s = time.process_time() - started_s
    passes = []
    for _ in range(PASSES):
        started_s = time.process_time()
        answers = [
            {"id": row["id"]}
            | {part: list(find_names(automaton, names, row[part] or "")) for part in ("title", "text")}
            for row in rows
        ]
        passes.append(time.process_time() - started_s)
    Path(sys.argv[3]).write_text("".join(json.dumps(answer) + "\n" for answer in answers))
    print(json.dumps({"build_s": build_s, "tag_s": min(passes)}))


if __name__ == "__main__":
    main()
