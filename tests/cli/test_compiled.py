"""What Python compiles at each start, and the copy of it."""

import dataclasses
import importlib
import re
import sys
from pathlib import Path

import pytest

from aggregator.cli.compiled import kept

MODULE = """
import re
from dataclasses import dataclass, field

@dataclass(frozen=True, slots=True, order=True)
class Singer:
    name: str
    songs: tuple[str, ...] = ()
    age: int = field(default=34, compare=False)

PATTERNS = [
    re.compile(r"(?P<day>\\d+)\\. (?P<month>[A-Z]\\w+|(?i:may))(?:, (\\d{4}))?"),
    re.compile("[\\u00e0-\\U0001f600]+?|straße", re.IGNORECASE),
    re.compile(rb"<(?!/)[^>]*>", re.DOTALL),
]
"""


@pytest.fixture
def file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Where the copy shall lie. The module `singers` can be imported."""
    (tmp_path / "singers.py").write_text(MODULE, "utf-8")
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setattr(sys, "dont_write_bytecode", False)
    return tmp_path / "__pycache__" / "copy"


def imported(file: Path) -> tuple[list["re.Pattern[str]"], type]:
    """The patterns and the class of the module, imported anew."""
    sys.modules.pop("singers", None)
    re.purge()
    with kept(file):
        module = importlib.import_module("singers")
    return module.PATTERNS, module.Singer


def test_what_comes_from_the_copy_is_what_python_compiles(file: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    imported(file)
    written = file.read_bytes()
    monkeypatch.setattr("aggregator.cli.compiled._parts", None)  # nothing is compiled
    patterns, singer = imported(file)
    assert file.read_bytes() == written
    re.purge()
    assert patterns == [re.compile(one.pattern, one.flags) for one in patterns]
    assert [one.groupindex for one in patterns] == [{"day": 1, "month": 2}, {}, {}]
    found = patterns[0].search("on 5. May, 2026")
    assert found
    assert found.groupdict() == {"day": "5", "month": "May"}
    assert found.lastindex == 3
    zora = singer("Zora", ("Zinc",))
    assert repr(zora) == "Singer(name='Zora', songs=('Zinc',), age=34)"
    assert zora == singer("Zora", ("Zinc",), 35) != singer("Zora")
    assert singer("Ada") < zora
    with pytest.raises(dataclasses.FrozenInstanceError):
        zora.name = "Ada"


@pytest.mark.parametrize("damage", [b"", b"[]", b"half"])
def test_a_damaged_copy_is_made_anew(file: Path, damage: bytes) -> None:
    imported(file)
    written = file.read_bytes()
    file.write_bytes(written[:-9] if damage == b"half" else damage)
    imported(file)
    assert file.read_bytes() == written


def test_a_pattern_that_no_module_has_is_not_kept(file: Path) -> None:
    imported(file)
    written = file.read_bytes()
    with kept(file):
        assert re.compile("(what somebody) looks for").groups == 1
    assert file.read_bytes() == written


def test_without_room_for_a_copy_all_is_compiled(file: Path) -> None:
    file.mkdir(parents=True)
    assert imported(file)[0][0].search("5. May")


def test_python_compiles_by_itself_afterwards(file: Path) -> None:
    before = re._compiler.compile  # type: ignore[attr-defined]
    imported(file)
    assert re._compiler.compile is before  # type: ignore[attr-defined]
    assert "exec" not in vars(dataclasses)


def test_a_short_pattern_that_is_another_at_each_start_does_not_make_the_copy_grow(file: Path) -> None:
    imported(file)
    written = file.read_bytes()
    (file.parent.parent / "singers.py").write_text(f"{MODULE}re.compile('[^;@<]+')", "utf-8")
    imported(file)
    assert file.read_bytes() == written
