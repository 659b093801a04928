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

from aggregator.text.urls import site_of

VARIABLE = "AGGREGATOR_BENCHMARK_DATA"
DEFAULT_DIRECTORY = Path(__file__).parent.parent.parent / "shared" / "benchmarks"


def folder(*parts: str) -> Path:
    """A folder of the labelled data. Exits with an error message if it is missing."""
    if message := absence(*parts):
        sys.exit(message)
    return _path(*parts)


def absence(*parts: str) -> str | None:
    """An error message if this folder of the labelled data is missing, otherwise None."""
    path = _path(*parts)
    if path.exists():
        return None
    return f"labelled data not found: {path} does not exist; set {VARIABLE} to its directory"


def _path(*parts: str) -> Path:
    return Path(os.environ.get(VARIABLE) or DEFAULT_DIRECTORY).joinpath(*parts)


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
    def is_fit(self) -> bool:
        """Whether the publisher is among the three in four whose errors may be studied. The rest are for evaluation."""
        return any(byte % 2 == 0 for byte in sha256(self.publisher.encode()).digest()[:2])


def pages(*parts: str) -> tuple[LabelledPage, ...]:
    """The labelled pages of a folder, in the order of its truth.jsonl."""
    root = folder(*parts)
    with (root / "truth.jsonl").open(encoding="utf-8") as file:  # splitlines would also split inside texts
        truth = [json.loads(line) for line in file]
    return tuple(
        LabelledPage(row["id"], row["url"], row["source"], root / "pages" / f"{row['id']}.html.gz", row)
        for row in truth
    )


def write_lines(path: Path, rows: Iterable[Mapping[str, Any]]) -> Path:
    """Write the rows as JSON Lines and return the path."""
    with path.open("w") as file:
        file.writelines(json.dumps(row) + "\n" for row in rows)
    return path


def scored(script: Path, *arguments: str | Path) -> str:
    """Run a scoring script of the labelled data and return its output."""
    process = subprocess.run(
        [sys.executable, script, *map(str, arguments)], capture_output=True, text=True, check=True, cwd=script.parent
    )
    return process.stdout.strip()


def scorer(*parts: str) -> Callable[..., Any]:
    """Import the `score` function of a folder's evaluate.py, to call it for many groups of pages."""
    spec = spec_from_file_location("scorer", folder(*parts, "evaluate.py"))
    assert spec
    assert spec.loader
    module = module_from_spec(spec)
    spec.loader.exec_module(module)
    score: Callable[..., Any] = module.score
    return score
