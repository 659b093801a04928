"""Guesses whether a user's class means one of our renamed members, or only happens to use its old name.

`moved.py` imports this when it first meets such a name, which most programs never use. In each function, *original* is
our own definition of the member.
"""

import inspect
from collections.abc import Sequence
from functools import cached_property
from typing import Any


def can_replace(override: object, original: object) -> bool:
    """Whether a member is an override. A tuple `names`, where that was a method, only shares the old name."""
    if isinstance(original, classmethod | staticmethod):
        return callable(override) or isinstance(override, classmethod)
    if not inspect.isfunction(original):
        is_computed = isinstance(override, property | cached_property)  # its value is checked when it is read
        return is_computed or (not inspect.isfunction(override) and fits_property(override, original))
    if not inspect.isfunction(override):
        return _is_method_like(override) or isinstance(override, classmethod)
    return _accepts(override, _list_required(original))


def can_assign(value: object, original: object) -> bool:
    """Whether a value that is assigned to an instance under an old name can be meant for our member."""
    if inspect.isfunction(original):
        return _is_method_like(value) and _accepts(value, _list_required(original)[1:])  # it doesn't get `self`
    if isinstance(original, property) and original.fset is None:
        return False
    return fits_property(value, original)


def _is_method_like(value: object) -> bool:
    return callable(value) and not inspect.isclass(value)


def _list_required(method: Any) -> list[inspect.Parameter]:
    parameters = inspect.signature(method).parameters.values()
    return [one for one in parameters if one.default is one.empty and one.kind <= one.POSITIONAL_OR_KEYWORD]


def _accepts(function: Any, arguments: Sequence[object]) -> bool:
    try:
        inspect.signature(function).bind_partial(*arguments)
    except (TypeError, ValueError):  # some built-in functions have no signature
        return False
    return True


def fits_property(value: object, original: object) -> bool:
    """Whether a value is of the kind that a property returns. Any value fits a member that is not a property."""
    getter = getattr(original, "fget", None) or getattr(original, "func", None)
    if getter is None:
        return True
    if getter.__name__.endswith("_url"):
        return isinstance(value, str) and "://" in value
    expected = getter.__annotations__.get("return")
    return type(expected) is not type or isinstance(value, expected)
