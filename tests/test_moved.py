"""The alias table keeps old module paths and names working."""

import sys
import warnings
from collections import Counter
from dataclasses import dataclass, replace
from functools import cache
from importlib import import_module
from pathlib import Path
from pkgutil import resolve_name
from symtable import symtable

import pytest

from aggregator import moved
from aggregator.moved import MOVED, REMOVED_NAMES, RENAMED, NameAlias, current_name, current_path

ROOT = Path(__file__).parent.parent
pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")


def test_an_old_path_warns_and_gives_the_names_of_the_new_module() -> None:
    for old in MOVED:
        import_module(old.rpartition(".")[0])  # a package that moved, too, has a warning of its own
        sys.modules.pop(old, None)
        with pytest.warns(DeprecationWarning, match=f"{old} is now {current_path(old)}"):
            module = import_module(old)
        target = import_module(current_path(old))
        if not any(f"{old}:{name}" in RENAMED for name in vars(target)):
            assert module is target


def test_no_old_path_is_in_use_again() -> None:
    paths = {old: ROOT / old.replace(".", "/") for old in (*MOVED, *REMOVED_NAMES) if ":" not in old}
    assert not [old for old, path in paths.items() if path.with_suffix(".py").exists() or any(path.glob("*.py"))]


def test_an_old_path_hides_no_name_of_its_package() -> None:
    """Python makes an imported module an attribute of its package, in place of whatever had that name."""
    hidden = set()
    for old in MOVED:
        parent, _, name = old.rpartition(".")
        package = import_module(parent)
        assert package.__file__
        if name in list_bound_names(package.__file__) and current_path(old) != f"{package.__name__}.{name}":
            hidden.add(old)
    assert not hidden


@cache
def list_bound_names(file: str) -> set[str]:
    """Return the names that a file defines or imports."""
    table = symtable(Path(file).read_text(encoding="utf-8"), file, "exec")
    return {symbol.get_name() for symbol in table.get_symbols() if symbol.is_assigned() or symbol.is_imported()}


def test_a_module_of_a_moved_package_is_loaded_once() -> None:
    sys.modules.pop("aggregator.coverage.english", None)
    with pytest.warns(DeprecationWarning, match="aggregator.coverage") as caught:  # the package may warn as well
        old = import_module("aggregator.coverage.english")
    assert any("aggregator.coverage.english is now" in str(warning.message) for warning in caught)
    assert old is import_module(current_path("aggregator.clusters.coverage.english"))


def test_an_old_path_does_not_replace_a_function_with_its_module() -> None:
    import_module("aggregator.coverage.cover")
    assert callable(import_module("aggregator.clusters.coverage").cover)


def test_a_package_that_used_to_be_a_module_forwards_its_names() -> None:
    package, module = import_module("aggregator.archive"), import_module("aggregator.archive.runs")
    assert package.Archive == module.Archive
    assert package.leftovers == module.leftovers
    assert not hasattr(package, "nothing")


def test_an_old_name_warns_and_gives_the_new_object() -> None:
    for old, alias in RENAMED.items():
        module, _, name = old.partition(":")
        if "." in name:
            continue
        target = import_module(module)
        with warnings.catch_warnings(record=True, action="always") as caught:
            value = getattr(target, name)
        new = resolve_name(current_name(old))
        assert caught or value is new, f"{old} is in use for something else"
        assert (value.__wrapped__ if alias.parameters else value) is new, old


def test_every_renamed_member_exists_and_its_old_name_is_not_a_field() -> None:
    for old, alias in RENAMED.items():
        owner, _, member = old.rpartition(".")
        if ":" not in owner or member == "__init__":
            continue
        cls = resolve_name(current_name(owner))
        source = Path(sys.modules[cls.__module__].__file__).read_text(encoding="utf-8")
        assert hasattr(cls, alias.new) or f"self.{alias.new}" in source or f" {alias.new}: " in source, old
        assert member not in getattr(cls, "__dataclass_fields__", ()), old


def test_no_name_is_listed_twice() -> None:
    counts = Counter(row[0] for row in moved._TABLE)
    assert not [old for old, count in counts.items() if count > 1]


def test_a_moved_module_with_a_renamed_member_keeps_its_other_names() -> None:
    old = import_module("aggregator.people.review")
    assert old.Review is import_module("aggregator.people.gazetteer.changes.review").Review
    assert old.reason is import_module("aggregator.search.analytics.newcomers").reason
    assert not hasattr(old, "nothing")


def test_old_members_and_parameters_are_forwarded() -> None:
    @dataclass
    class Tally:
        total: int

        def add(self, amount: int) -> int:
            return self.total + amount

    Tally.sum = moved._OldMember("sum", NameAlias("m:Tally.sum", "total", {}))
    Tally.plus = moved._OldMember("plus", NameAlias("m:Tally.plus", "add", {"more": "amount"}))
    constructor = NameAlias("m:Tally.__init__", "__init__", {"sum": "total"})
    Tally.__init__ = moved._accept_old_keywords(Tally.__init__, constructor)
    tally = replace(Tally(sum=1), sum=2)
    assert tally.total == 2
    assert tally.sum == 2
    assert tally.plus(more=3) == 5
    with pytest.warns(DeprecationWarning, match="is now called total"):
        tally.sum = 4
    assert tally.total == 4


def test_the_old_contradictions_function_accepts_a_gazetteer() -> None:
    people = import_module("aggregator.people.gazetteer")
    entry = import_module("aggregator.people.gazetteer.entry")
    entries = [entry.Entry.of("ada-brisk", "Ada Brisk", ()), entry.Entry.of("milo-vance", "Milo Vance", ())]
    valid = people.Gazetteer.of(entries, [entry.Couple("Brance", ("ada-brisk", "milo-vance"))])
    old = import_module("aggregator.people.contradictions")
    assert list(old.contradictions(valid)) == []
    broken = replace(valid, couples=(entry.Couple("Brance", ("ada-brisk", "nobody")),))
    assert len(list(old.contradictions(broken))) == 1


def test_every_removed_name_is_listed_in_the_reference() -> None:
    notes = (ROOT / "docs" / "python-reference.md").read_text(encoding="utf-8")
    names = {name.removeprefix("aggregator.").replace(":", ".") for name in REMOVED_NAMES}
    assert not {name for name in names if f"`{name}`" not in notes}
