"""Converts dataclasses, such as those of `model.py`, to JSON and back."""

from collections.abc import Callable, Iterable, Mapping
from functools import cache
from typing import Any

from msgspec import convert
from msgspec.json import Decoder
from pydantic import TypeAdapter

_ADAPTERS: dict[type[Any], TypeAdapter[Any]] = {}  # building an adapter takes milliseconds, using it microseconds


def _adapter(kind: type[Any]) -> TypeAdapter[Any]:
    if kind not in _ADAPTERS:
        _ADAPTERS[kind] = TypeAdapter(kind)
    return _ADAPTERS[kind]


def to_dict(thing: Any) -> dict[str, Any]:
    """Convert a dataclass to a dict of JSON values. Datetimes are in ISO 8601, with "Z" for UTC."""
    fields: dict[str, Any] = _adapter(type(thing)).dump_python(thing, mode="json")
    return fields


def to_json(thing: Any) -> str:
    """Serialise a dataclass to a JSON string with the same fields as `to_dict`, in a quarter of the time.

    Raises ValueError for a lone surrogate.
    """
    return _adapter(type(thing)).dump_json(thing).decode()


def from_dict[T](kind: type[T], fields: Mapping[str, Any]) -> T:
    """Build a dataclass from a dict of JSON values, as the inverse of `to_dict`. Unknown fields are ignored.

    Raises pydantic.ValidationError, which is a ValueError, if a field is missing or has the wrong type.
    """
    thing: T = _adapter(kind).validate_python(dict(fields))
    return thing


def from_json[T](kind: type[T], objects: Iterable[str | bytes]) -> list[T]:
    """Build a dataclass from each of many JSON strings, as the inverse of `to_json`.

    This takes a third of the time of `from_dict`. Raises ValueError for an invalid object.
    """
    read: Callable[[str | bytes], T] = _decoder(kind).decode  # type: ignore[arg-type]  # classes are hashable
    return [*map(read, objects)]


def from_stored[T](kind: type[T], fields: Mapping[str, Any]) -> T:
    """Build a dataclass from fields that `to_dict` wrote, in half the time that `from_dict` takes.

    Raises ValueError for invalid fields.
    """
    return convert(fields, kind, strict=False)


@cache
def _decoder(kind: type[Any]) -> Decoder[Any]:
    return Decoder(kind, strict=False)
