"""Only the store itself, the backends, copying and backups use entries without an `EntryTable`."""

import ast
import re
from pathlib import Path

import pytest

import aggregator

SOURCE = Path(aggregator.__file__).parent
ALLOWED = ("utils/store/", "index/embedded/", "index/elastic/", "index/copying.py", "operations/backup/")
METHODS = {"entry_kinds", "list_entries", "get_entry", "get_entries", "put_entry", "delete_entry"}
FUNCTIONS = {"read_entries", "update_entry", "remove_entry"}
RAW_NAME = re.compile("|".join(METHODS | FUNCTIONS))


def is_gazetteer_call(node):
    """Return whether a node calls the gazetteer's `get_entry`, which takes one argument. The store's takes two."""
    if not isinstance(node, ast.Call) or getattr(node.func, "attr", "") != "get_entry":
        return False
    return len(node.args) == 1 and not node.keywords and not isinstance(node.args[0], ast.Starred)


def find_raw_lines(text):
    """Return the numbers of the lines that use the raw store."""
    if not RAW_NAME.search(text):
        return []
    nodes = list(ast.walk(ast.parse(text)))
    exempt = {node.func for node in nodes if is_gazetteer_call(node)}
    uses = [node for node in nodes if isinstance(node, ast.Attribute) and node.attr in METHODS | FUNCTIONS]
    imports = [node for node in nodes if isinstance(node, ast.alias) and node.name in FUNCTIONS]
    return sorted(node.lineno for node in (*uses, *imports) if node not in exempt)


def test_other_code_uses_entry_tables():
    files = {path.relative_to(SOURCE).as_posix(): path for path in SOURCE.rglob("*.py")}
    checked = {name: path.read_text(encoding="utf-8") for name, path in files.items() if not name.startswith(ALLOWED)}
    uses = [f"{name}:{line}" for name, text in checked.items() for line in find_raw_lines(text)]
    assert not uses, "declare the kind of entry as an EntryTable (utils/store/table.py), and use its methods"


@pytest.mark.parametrize(
    "line",
    [
        "index.get_entry(KIND, key)",
        "index.get_entry(*ENTRY)",
        "partial(self.index.put_entry, KIND)",
        "entries.update_entry(index, KIND, key, edit)",
        "from aggregator.utils.store.entries import remove_entry as remove",
    ],
)
def test_a_use_of_the_raw_store_is_found(line):
    assert find_raw_lines(f"draft.get_entry(slug)\n{line}") == [2]
