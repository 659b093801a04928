"""The Lucene parser is built silently, even if luqum's parser table cannot be used."""

import subprocess
import sys
from importlib.util import find_spec
from pathlib import Path
from shutil import copytree, ignore_patterns

ROOT = Path(__file__).parents[2]


def test_building_the_parser_writes_no_file_and_prints_nothing(tmp_path: Path) -> None:
    spec = find_spec("luqum")
    assert spec is not None
    assert spec.origin is not None
    copytree(Path(spec.origin).parent, tmp_path / "luqum", ignore=ignore_patterns("parsetab.py", "__pycache__"))
    files_before = set(tmp_path.rglob("*"))
    script = (
        f"import sys; sys.path[:0] = [{str(tmp_path)!r}, {str(ROOT)!r}]\n"
        "from ply import yacc; default = yacc.yacc\n"
        "from aggregator.query.lucene import parse_lucene\n"
        "assert yacc.yacc is default\n"
        f"assert sys.modules['luqum'].__file__.startswith({str(tmp_path)!r})\n"
        "print(parse_lucene('ferry AND boat'))"
    )
    result = subprocess.run([sys.executable, "-B", "-c", script], capture_output=True, text=True, check=False)
    assert (result.stdout, result.stderr) == ("ferry AND boat\n", "")
    assert set(tmp_path.rglob("*")) == files_before
