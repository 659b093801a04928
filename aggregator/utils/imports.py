"""Helps a process to start fast: by importing late, and by keeping the garbage collector out of the way."""

import gc
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from importlib import import_module
from typing import Any


@contextmanager
def fast_imports() -> Iterator[None]:
    """Pause the collector while modules load. They are never garbage, so it also skips them later and at the exit.

    That keeps them shared with forked children too, because the collector writes to the objects that it visits.
    """
    gc.disable()
    try:
        yield
    finally:
        gc.freeze()
        gc.enable()


def first_used(package: str, homes: Mapping[str, str]) -> Callable[[str], Any]:
    """Return a `__getattr__` for a package that imports its names lazily. homes: the module that defines each name."""

    def get_attribute(name: str) -> Any:
        if name not in homes:
            raise AttributeError(f"module {package!r} has no attribute {name!r}")
        return getattr(import_module(f"{package}.{homes[name]}"), name)

    return get_attribute
