"""The supported Python names, and their reference in docs/python-reference.md."""

import dataclasses
import inspect
import textwrap
from collections.abc import Iterator
from pkgutil import resolve_name
from typing import Any

# By section. Of a class that lists members, only those are supported. Otherwise all of its own public ones are.
SUPPORTED: dict[str, dict[str, tuple[str, ...]]] = {
    "Reading and searching": {
        "aggregator:read": (),
        "aggregator:tag": (),
        "aggregator:open": (),
        "aggregator:frame": (),
        "aggregator:NewsIndex": (),
        "aggregator:Story": ("credits", "label", "sentence", "speaker", "to_dict"),
        "aggregator:Change": (),
        "aggregator:Tag": (),
        "aggregator:Event": (),
        "aggregator:Celebrity": (),
        "aggregator:Caveats": ("warnings",),
        "aggregator:Caveat": ("is_later_news",),
    },
    "Spiders": {
        "aggregator.spiders.base:NewsSpider": (
            "is_story",
            "is_ours",
            "looks_like_story",
            "home_url",
            "detect_move",
            "confirm_move",
            "stable_url",
            "alternative_urls",
            "parse",
            "edit_item",
            "fail",
        ),
        "aggregator.testing:read_saved_page": (),
    },
    "Stages": {
        "aggregator.stage:ReadStage": (),
        "aggregator.stage:Stage": ("process",),
        "aggregator.stage:Item": (),
        "aggregator.reading:Reading": ("open",),
        "aggregator.model:Page": (),
        "aggregator.model:Story": (),
        "aggregator.config.project:activate": (),
    },
    "Errors": {
        "aggregator:AggregatorError": (),
        "aggregator.errors:BadInput": (),
        "aggregator.errors:UnknownPerson": (),
        "aggregator.errors:IndexUnavailable": (),
        "aggregator.drops:Drop": (),
    },
}
NAMES = {name: members for section in SUPPORTED.values() for name, members in section.items()}


def supported_members(name: str) -> dict[str, Any]:
    """The supported methods and properties of a class, by name. Empty for a function."""
    owner = resolve_name(name)
    if not inspect.isclass(owner):
        return {}
    kinds = (property, classmethod)
    own = [key for key, value in vars(owner).items() if inspect.isfunction(value) or isinstance(value, kinds)]
    return {key: getattr(owner, key) for key in NAMES[name] or own if not key.startswith("_")}


def field_names(value: Any) -> list[str]:
    """Empty for anything but a dataclass."""
    return [field.name for field in dataclasses.fields(value)] if dataclasses.is_dataclass(value) else []


def generate_reference() -> Iterator[str]:
    """The lines of the reference, in Markdown."""
    described: dict[tuple[str, ...], str] = {}
    for section, names in SUPPORTED.items():
        yield f"## {section}\n"
        for name in names:
            value = resolve_name(name)
            yield f"### {name.replace(':', '.')}\n"
            yield _describe(name.partition(":")[2], value)
            if fields := field_names(value):
                yield _list_fields(name.replace(":", "."), tuple(fields), described)
            yield from (_describe(key, member) for key, member in supported_members(name).items())


def _list_fields(name: str, fields: tuple[str, ...], described: dict[tuple[str, ...], str]) -> str:
    """Return the paragraph on a class's fields. described: the first class with some fields. Later ones link to it."""
    first = described.setdefault(fields, name)
    if first != name:
        return f"It has the same fields as [{first}](#{first.replace('.', '').lower()}).\n"
    return textwrap.fill(f"Fields: {', '.join(f'`{field}`' for field in fields)}.", 120) + "\n"


def _describe(name: str, value: Any) -> str:
    """A block with the signature and the docstring. Docstrings are plain text, so they are shown as they are."""
    if inspect.isclass(value):
        head = f"class {name}"
    elif inspect.isroutine(value):
        head = name + _format_signature(value)
    else:
        head = name
    return f"```text\n{head}\n{textwrap.indent(inspect.getdoc(value) or '', '    ')}\n```\n"


def _format_signature(function: Any) -> str:
    """Without the types, which each version of Python prints differently."""
    parameters = inspect.signature(function).parameters.values()
    return str(inspect.Signature([one.replace(annotation=one.empty) for one in parameters if one.name != "self"]))
