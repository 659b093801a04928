"""Draws random cases of each judgement that readers see: `python -m benchmarks.statements FOLDER [--seed N]`.

Writes one Markdown file for each judgement, with what the reader is shown and the text that is needed to judge it, and
a README.md. It grades nothing. The files quote real stories, so keep them out of the project.
"""

import argparse
import random
import tempfile
from collections import Counter, defaultdict
from collections.abc import Sequence
from pathlib import Path

from benchmarks.statements.cases import Case, find_cases
from benchmarks.statements.judgements import JUDGEMENTS
from benchmarks.statements.news import NEWS_SETS, open_news

INSTRUCTIONS = """# Judgements to grade

Each file has up to {size} cases of one judgement, drawn with the seed {seed} from all of its cases. Under "Shown"
is what the reader sees. The text below it may be cut off. Grade each case as true, arguable or false.

The stories are from these sets of the labelled data. No label that the set `labels` grades is drawn.
"""


def write_cases(path: Path, claim: str, cases: Sequence[Case]) -> None:
    sections = [f"# {path.stem}\n\n{claim}"]
    for number, case in enumerate(cases, 1):
        sections.append(f"## Case {number}\n\nShown:\n\n{case.shown}\n\nText:\n\n{case.text}")
    path.write_text("\n\n".join(sections) + "\n", encoding="utf-8")


def collect_cases(names: Sequence[str], indexes: Path) -> dict[str, list[tuple[str, Case]]]:
    """Return all cases by judgement, each with the name of its set of news."""
    cases = defaultdict(list)
    for name in names:
        with open_news(name, indexes / name) as news:
            for case in find_cases(news):
                cases[case.judgement].append((name, case))
        print(f"{name}: {len(news.stories):,} stories", flush=True)
    return cases


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("folder", type=Path, help="where the files are written")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--size", type=int, default=30, help="the number of cases of each judgement")
    parser.add_argument("--set", action="append", choices=NEWS_SETS, dest="sets", help="by default all")
    parser.add_argument("--indexes", type=Path, help="keep the indexes in this folder, and reuse those that are there")
    options = parser.parse_args()
    names = options.sets or list(NEWS_SETS)
    with tempfile.TemporaryDirectory() as temporary:
        all_cases = collect_cases(names, options.indexes or Path(temporary))

    options.folder.mkdir(parents=True, exist_ok=True)
    lines = [INSTRUCTIONS.format(size=options.size, seed=options.seed)]
    lines += [f"- `{name}`: {NEWS_SETS[name].description}" for name in names]
    lines += ["", "| file | what it claims | cases in all | drawn from |", "|---|---|---|---|"]
    for judgement, claim in JUDGEMENTS.items():
        population = all_cases[judgement]
        generator = random.Random(f"{options.seed} {judgement}")
        sample = generator.sample(population, min(options.size, len(population)))
        write_cases(options.folder / f"{judgement}.md", claim, [case for _, case in sample])
        counts = Counter(name for name, _ in sample)
        origins = ", ".join(f"{name} {count}" for name, count in counts.most_common())
        lines.append(f"| {judgement}.md | {claim} | {len(population):,} | {origins} |")
        print(f"{judgement}: {len(sample)} of {len(population):,}")
    (options.folder / "README.md").write_text("\n".join(lines) + "\n", encoding="utf-8")


if __name__ == "__main__":
    main()
