"""Lists the parameters and response fields of each route in an OpenAPI description."""

from collections.abc import Iterator, Mapping
from typing import Any

MAX_DEPTH = 5  # of nested fields


def list_routes(description: Mapping[str, Any]) -> dict[str, dict[str, list[str]]]:
    """Map "METHOD PATH" to the route's parameter names and response fields. Nested fields are "outer.inner"."""
    return {
        f"{method} {path}": {
            "parameters": sorted(parameter["name"] for parameter in operation.get("parameters", ())),
            "fields": sorted(set(_response_fields(operation, description))),
        }
        for path, methods in description["paths"].items()
        for method, operation in methods.items()
    }


def _response_fields(operation: Mapping[str, Any], description: Mapping[str, Any]) -> Iterator[str]:
    for status, response in operation["responses"].items():
        if status.startswith("2"):
            for content in response.get("content", {}).values():
                yield from _fields(content.get("schema", {}), description, ())


def _fields(schema: Mapping[str, Any], description: Mapping[str, Any], parents: tuple[str, ...]) -> Iterator[str]:
    if len(parents) == MAX_DEPTH:
        return
    if "$ref" in schema:
        schema = description["components"]["schemas"][schema["$ref"].rpartition("/")[2]]
    for name, inner in schema.get("properties", {}).items():
        yield ".".join((*parents, name))
        yield from _fields(inner, description, (*parents, name))
    for inner in (schema.get("items"), *schema.get("anyOf", ())):
        if isinstance(inner, dict):
            yield from _fields(inner, description, parents)
