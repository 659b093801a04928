"""Imports the modules in SPIDER_MODULES one file at a time, so that a broken file affects only its own site."""

import os
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from importlib import import_module, invalidate_caches
from pkgutil import iter_modules
from threading import RLock
from types import ModuleType
from typing import NamedTuple

_lock = RLock()  # the scheduler and the web server's threads scan in one process


class _ImportedFile(NamedTuple):
    """The file of one of the project's modules. stamp: its time and size when it was imported."""

    path: str
    stamp: tuple[int, int] | None


_imported_files: dict[str, _ImportedFile] = {}  # by module name


@contextmanager
def fresh_imports() -> Iterator[None]:
    """Let `import_tree` see the files as they are now, and keep other threads from doing so until the block ends."""
    with _lock:
        invalidate_caches()  # a running scheduler must see sites that were added
        _forget_edited_modules()
        yield


def import_tree(name: str) -> Iterator[tuple[str, ModuleType | BaseException]]:
    """Yield a module and all modules below it, each with its name. One that cannot be imported yields its error."""
    try:
        module = import_module(name)
    except (Exception, SystemExit) as error:  # noqa: BLE001 - a spider's module can run any code
        yield name, error
        return
    path = module.__spec__.origin if module.__spec__ else None
    if path and not name.startswith("aggregator."):  # the program's own spiders are not edited while it runs
        _imported_files.setdefault(name, _ImportedFile(path, _stamp(path)))
    yield name, module
    for child in iter_modules(getattr(module, "__path__", ())):
        yield from import_tree(f"{name}.{child.name}")


def _forget_edited_modules() -> None:
    """Let the project's spiders be imported again if one of their files has changed. They may import each other."""
    for name in _imported_files.keys() - sys.modules.keys():
        del _imported_files[name]
    if all(_stamp(file.path) == file.stamp for file in _imported_files.values()):
        return
    for name in _imported_files:
        del sys.modules[name]
    _imported_files.clear()


def _stamp(path: str) -> tuple[int, int] | None:
    """Return the modification time and the size of a file, or None if it cannot be read."""
    try:
        stat = os.stat(path)
    except OSError:
        return None
    return stat.st_mtime_ns, stat.st_size
