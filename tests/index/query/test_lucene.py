"""luqum's parser is built silently, by one process at a time, and without unpickling a file."""

import subprocess
import sys
from pathlib import Path
from zipfile import ZipFile

import luqum

ROOT = Path(__file__).parents[2]
# It runs in a new process, because luqum builds its parser only on the first import.
PARSE_AND_WATCH_PLY = """
import sys
from unittest.mock import patch
from ply.yacc import LRTable

with patch.object(LRTable, "read_pickle") as read_pickle:
    from aggregator.index.query.parser import parse

    parse('title:ferry AND (boat OR "harbour master") -storm')
print(f"built={'luqum.parser' in sys.modules} unpickled={read_pickle.called}")
"""


def parse_in_a_new_process(archive: Path, import_statement: str) -> subprocess.CompletedProcess[str]:
    script = (
        f"import sys; sys.path[:0] = [{str(archive)!r}, {str(ROOT)!r}]\n"
        f"{import_statement}\n"
        f"assert sys.modules['luqum'].__file__.startswith({str(archive)!r})\n"
        "print(parse_lucene('ferry AND boat'))"
    )
    command = [sys.executable, "-B", "-c", script]
    return subprocess.run(command, cwd=archive.parent, capture_output=True, text=True, check=False)


def test_building_the_parser_writes_no_file_and_prints_nothing(tmp_path: Path) -> None:
    archive = tmp_path / "libraries.zip"  # read-only even for root
    with ZipFile(archive, "w") as libraries:
        for file in Path(luqum.__file__).parent.glob("*.py"):
            if file.name != "parsetab.py":
                libraries.write(file, f"luqum/{file.name}")
    assert "WARNING" in parse_in_a_new_process(archive, "from luqum.thread import parse as parse_lucene").stderr
    result = parse_in_a_new_process(archive, "from aggregator.index.query.lucene import parse_lucene")
    assert result.stdout == "ferry AND boat\n"
    assert result.stderr == ""
    assert list(tmp_path.iterdir()) == [archive]


def test_no_other_process_can_build_the_parser_at_the_same_time(tmp_path: Path) -> None:
    package = tmp_path / "libraries" / "luqum"
    package.mkdir(parents=True)
    (package / "__init__.py").touch()
    (package / "thread.py").write_text(
        "import fcntl, os\nfcntl.flock(os.open(os.path.dirname(__file__), os.O_RDONLY), fcntl.LOCK_EX | fcntl.LOCK_NB)"
    )
    result = parse_in_a_new_process(package.parent, "from aggregator.index.query.lucene import parse_lucene")
    assert "BlockingIOError" in result.stderr


def test_parsing_a_query_never_lets_ply_unpickle_a_file() -> None:
    """SECURITY.md promises this, because scanners flag `read_pickle` for CVE-2025-56005."""
    command = [sys.executable, "-c", PARSE_AND_WATCH_PLY]
    result = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert result.stdout == "built=True unpickled=False\n", result.stderr
