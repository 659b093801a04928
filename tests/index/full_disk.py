"""What an index does on a disk that is really full: `python -m tests.index.full_disk FOLDER` tells it as JSON.

FOLDER must be on a small disk of its own, as `disk` mounts one for the time of a command.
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
from aggregator.query.nodes import Words
from tests.index.stories import story

ROOT = Path(__file__).parents[2]


def disk(folder: Path, size: str, *command: str) -> list[str]:
    """The command in a place where *folder* is a disk of that size, which goes with it."""
    mounted = f'mount -t tmpfs -o size={size} none {folder} && exec "$@"'
    return ["unshare", "--user", "--map-root-user", "--mount", "sh", "-c", mounted, "sh", *command]


def is_possible() -> bool:
    """Whether this machine lets a process have disks of its own."""
    if shutil.which("unshare") is None:
        return False
    return subprocess.run(disk(Path("/mnt"), "1m", "true"), capture_output=True).returncode == 0


def fill(file: Path) -> None:
    """Leave no byte free."""
    with file.open("wb", buffering=0) as full:
        for size in (1 << 16, 1 << 12, 1):
            try:
                while full.write(b"x" * size) == size:
                    pass
            except OSError:
                continue


def main(folder: Path) -> None:
    """Write until nothing goes any more, make room, and look what there is."""
    told: dict[str, object] = {}
    with closing(EmbeddedIndex(folder / "index")) as index:
        kept = [one.id for one in index.put([story(f"s{n}", "Zora") for n in range(20)])]
        index.refresh()
        before = [path.name for path in (folder / "index").glob("fulltext-*")]
        kept += [one.id for one in index.put([story(f"u{n}", "Zora", f"lamp{n} " * 900) for n in range(20)])]
        fill(folder / "filler")
        steps: dict[str, Callable[[], object]] = {
            "index_rows": index._indexer.refresh,  # without the clusterer, which writes to the record
            "put": lambda: kept.extend(one.id for one in index.put([story(f"t{n}", "Zora") for n in range(900)])),
            "copy": lambda: index.copy_to(folder / "copy.sqlite"),
        }
        for name, do in steps.items():
            try:
                do()
                told[name] = ""
            except (AggregatorError, OSError) as error:
                told[name] = f"{type(error).__name__}: {error}"
        (folder / "filler").unlink()
        (folder / "copy.sqlite").unlink(missing_ok=True)
        index.refresh()
        found = index.search(Search(Words("zora"), limit=1000)).hits
        told["lost"] = len({*kept} - {hit.story.id for hit in found})
        told["remade"] = before != [path.name for path in (folder / "index").glob("fulltext-*")]
    print(json.dumps(told))  # noqa: T201  what the test reads


if __name__ == "__main__":
    try:
        main(Path(sys.argv[1]))
    except IndexUnavailable as error:
        sys.exit(str(error))
