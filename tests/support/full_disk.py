"""Runs an index on a full disk. `python -m tests.support.full_disk FOLDER` prints the outcome as JSON.

FOLDER must be a small file system of its own, such as the one that `on_small_disk` mounts.
"""

import json
import shutil
import subprocess
import sys
from collections.abc import Callable
from contextlib import closing
from pathlib import Path

from aggregator.errors import AggregatorError, IndexUnavailable
from aggregator.index import Search
from aggregator.index.embedded import EmbeddedIndex
from aggregator.index.query.nodes import Words
from tests.support.stories import make_story

ROOT = Path(__file__).parents[2]


def on_small_disk(folder: Path, size: str, *command: str) -> list[str]:
    """Wrap a command so that it sees a temporary file system of that size at `folder`."""
    script = f'mount -t tmpfs -o size={size} none {folder} && exec "$@"'
    return ["unshare", "--user", "--map-root-user", "--mount", "sh", "-c", script, "sh", *command]


def can_mount_disk() -> bool:
    """Return whether this machine lets a process mount a file system of its own."""
    if shutil.which("unshare") is None:
        return False
    return subprocess.run(on_small_disk(Path("/mnt"), "1m", "true"), capture_output=True).returncode == 0


def fill_disk(path: Path) -> None:
    """Write to the file until the disk has no free byte."""
    with path.open("wb", buffering=0) as file:
        for size in (1 << 16, 1 << 12, 1):
            try:
                while file.write(b"x" * size) == size:
                    pass
            except OSError:
                continue


def main(folder: Path) -> None:
    """Fill the disk, try to write, free the space, and report the errors and any lost stories."""
    outcome: dict[str, object] = {}
    stored_ids: set[str] = set()
    with closing(EmbeddedIndex(folder / "index")) as index:

        def put(prefix: str, count: int, body: Callable[[int], str] = lambda n: "") -> None:
            stories = index.put([make_story(f"{prefix}{n}", "Zora", body(n)) for n in range(count)])
            stored_ids.update(story.id for story in stories)

        put("s", 20)
        index.refresh()
        fulltext_names = [path.name for path in (folder / "index").glob("fulltext-*")]
        put("u", 20, lambda n: f"lamp{n} " * 900)
        fill_disk(folder / "filler")
        steps: dict[str, Callable[[], object]] = {
            "index_rows": index._indexer.refresh,  # without the clusterer, which writes to the database
            "put": lambda: put("t", 900),
            "copy": lambda: index.copy_to(folder / "copy.sqlite"),
        }
        for name, step in steps.items():
            try:
                step()
                outcome[name] = ""
            except (AggregatorError, OSError) as error:
                outcome[name] = f"{type(error).__name__}: {error}"
        (folder / "filler").unlink()
        (folder / "copy.sqlite").unlink(missing_ok=True)
        index.refresh()
        hits = index.search(Search(Words("zora"), limit=1000)).hits
        outcome["lost"] = len(stored_ids - {hit.story.id for hit in hits})
        outcome["rebuilt"] = fulltext_names != [path.name for path in (folder / "index").glob("fulltext-*")]
    print(json.dumps(outcome))  # noqa: T201  the test reads it


if __name__ == "__main__":
    try:
        main(Path(sys.argv[1]))
    except IndexUnavailable as error:
        sys.exit(str(error))
