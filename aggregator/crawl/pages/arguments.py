"""Converts the arguments of `scrapy crawl SITE -a NAME=VALUE`, which Scrapy passes as strings."""

from collections.abc import Mapping
from typing import Any, Final

from aggregator.errors import BadInput

BOOLEANS: Final = {"true": True, "yes": True, "1": True, "false": False, "no": False, "0": False}


def convert_arguments(spider_class: type, arguments: Mapping[str, Any]) -> dict[str, Any]:
    """Give each argument the type of the class attribute of the same name. Lists are separated by commas.

    Raises BadInput if a value cannot be converted.
    """
    return {name: _convert(name, value, getattr(spider_class, name, None)) for name, value in arguments.items()}


def _convert(name: str, value: Any, default: Any) -> Any:
    if not isinstance(value, str):
        return value
    try:
        if isinstance(default, bool):
            return BOOLEANS[value.strip().lower()]
        if isinstance(default, int | float):
            return type(default)(value)
    except KeyError, ValueError:
        raise BadInput(f"-a {name}={value}: expected a value like {default!r}") from None
    if isinstance(default, tuple | list):
        return type(default)(part.strip() for part in value.split(",") if part.strip())
    return value
