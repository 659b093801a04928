"""Whether people lose stories when they are listed by name alone: `python -m benchmarks.listing [--errors]`.

It tags real stories, lists each unknown subject whose full name is in a headline, and tags those stories again.
It needs no labels, and exits with status 1 if a result misses its floor.
"""

import argparse
import gzip
import json
import tempfile
from collections.abc import Iterable
from pathlib import Path

from aggregator.people import Tagger, load
from benchmarks import labelled
from benchmarks.results import Results


def find_unlisted_subjects(tagger: Tagger, title: str, body: str) -> list[str]:
    """Return the full names in the headline of the unlisted people whom a story is about."""
    subjects = [person.name for person in tagger.tag(title, body).names if person.role == "about"]
    return [name for name in subjects if " " in name and name in title]


def build_tagger(names: Iterable[str]) -> Tagger:
    """Return a tagger for a project whose people file has these names, and no other facts."""
    tables = [f"[[person]]\nname = {json.dumps(name, ensure_ascii=False)}\n" for name in names]
    with tempfile.TemporaryDirectory() as folder:
        people_file = Path(folder, "people.toml")
        people_file.write_text("".join(tables), encoding="utf-8")
        return Tagger(load(people_file, keeps=False))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--errors", action="store_true", help="list every lost story")
    options = parser.parse_args()
    with gzip.open(labelled.locate("tabloid", "stories.jsonl.gz"), "rt", encoding="utf-8") as file:
        texts = [(row["title"], row["text"]) for row in map(json.loads, file)]
    before = Tagger(load())
    subjects = [(name, title, body) for title, body in texts for name in find_unlisted_subjects(before, title, body)]
    after = build_tagger(sorted({name for name, _, _ in subjects}))
    lost = []
    for name, title, body in subjects:
        if all(person.name != name for person in after.tag(title, body).people):
            lost.append(f"{name}: {title}")
    if options.errors:
        print(*lost, sep="\n")
    results = Results()
    results.record(f"{len(lost)} of {len(subjects)} stories are lost", lost=len(lost), stories=len(subjects))
    results.check_floors("listing")


if __name__ == "__main__":
    main()
