"""Locates and reads the labelled data: real pages and stories that may be used for measuring but not shipped."""

import gzip
import json
import os
import subprocess
import sys
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from hashlib import sha256
from importlib.util import module_from_spec, spec_from_file_location
from pathlib import Path
from typing import Any

from aggregator.utils.urls import site_of
from benchmarks.results import DATA_DOCS

DATA_VARIABLE = "AGGREGATOR_BENCHMARK_DATA"
DEFAULT_DIRECTORY = Path(__file__).parent.parent.parent / "shared" / "benchmarks"


def locate(*parts: str) -> Path:
    """Return the path of a file or folder in the labelled data. Exit with an error message if it is missing."""
    if message := describe_missing(*parts):
        sys.exit(message)
    return _data_path(*parts)


def describe_missing(*parts: str) -> str | None:
    """Return an error message if this file or folder of the labelled data is missing, otherwise None."""
    path = _data_path(*parts)
    if path.exists():
        return None
    return f"labelled data not found: {path} does not exist; set {DATA_VARIABLE} to its directory (see {DATA_DOCS})"


def _data_path(*parts: str) -> Path:
    return Path(os.environ.get(DATA_VARIABLE) or DEFAULT_DIRECTORY).joinpath(*parts)


@dataclass(frozen=True, slots=True)
class LabelledPage:
    """A page and its labels (truth), in the scorer's format. file: the gzipped, undecoded HTML."""

    id: str
    url: str
    source: str
    file: Path
    truth: Mapping[str, Any]

    @property
    def html(self) -> bytes:
        return gzip.decompress(self.file.read_bytes())

    @property
    def publisher(self) -> str:
        """The registered domain, or the page's id if it has no URL."""
        return site_of(self.url) if self.url else self.id

    @property
    def is_in_fit_group(self) -> bool:
        """Whether the publisher is among the three in four whose errors may be studied. The rest are for evaluation."""
        return any(byte % 2 == 0 for byte in sha256(self.publisher.encode()).digest()[:2])


def read_pages(*parts: str) -> tuple[LabelledPage, ...]:
    """Return the labelled pages of a folder, in the order of its truth.jsonl."""
    root = locate(*parts)
    with (root / "truth.jsonl").open(encoding="utf-8") as file:  # splitlines would also split inside texts
        truth = [json.loads(line) for line in file]
    return tuple(
        LabelledPage(row["id"], row["url"], row.get("source", ""), root / "pages" / f"{row['id']}.html.gz", row)
        for row in truth
    )


def write_jsonl(path: Path, rows: Iterable[Mapping[str, Any]]) -> Path:
    """Write the rows as JSON Lines and return the path."""
    with path.open("w") as file:
        file.writelines(json.dumps(row) + "\n" for row in rows)
    return path


def run_scorer(script: Path, *arguments: str | Path) -> str:
    """Run a scoring script of the labelled data and return its output."""
    process = subprocess.run(
        [sys.executable, script, *map(str, arguments)], capture_output=True, text=True, check=True, cwd=script.parent
    )
    return process.stdout.strip()


def import_scorer(*parts: str) -> Callable[..., Any]:
    """Import the `score` function of a folder's evaluate.py, to call it for many groups of pages."""
    spec = spec_from_file_location("scorer", locate(*parts, "evaluate.py"))
    assert spec
    assert spec.loader
    module = module_from_spec(spec)
    spec.loader.exec_module(module)
    score: Callable[..., Any] = module.score
    return score
