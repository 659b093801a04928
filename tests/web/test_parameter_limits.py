"""Every value that a request can carry has a maximum size."""

from collections.abc import Iterator, Mapping
from typing import Any

import pytest
from starlette.testclient import TestClient

from aggregator.index.query.parser import MAX_QUERY_CHARS
from aggregator.web.manage.watch_edits import read_original
from aggregator.web.requests.forms import SubmittedForm
from aggregator.web.views.events.languages import MAX_HEADER_CHARS, accepted_languages
from tests.support.web import get_json

Schema = Mapping[str, Any]
LIMIT_KEYWORDS = {"string": "maxLength", "array": "maxItems", "integer": "maximum"}
HIGHEST_LIMIT = MAX_QUERY_CHARS
CHECKED_BY_THEIR_PARSERS = {"/api/v1/watchlists body.to[]", "/api/v1/digests/{day} day", "/api/v1/front day"}


def find_unlimited(name: str, schema: Schema, components: Mapping[str, Schema]) -> Iterator[str]:
    """Yield the names of the values in a schema that may have any size."""
    if "$ref" in schema:
        schema = components[schema["$ref"].rpartition("/")[2]]
    keyword = LIMIT_KEYWORDS.get(schema.get("type", ""))
    if keyword and "enum" not in schema and schema.get(keyword, HIGHEST_LIMIT + 1) > HIGHEST_LIMIT:
        yield name
    for field, inner in schema.get("properties", {}).items():
        yield from find_unlimited(f"{name}.{field}", inner, components)
    for inner in schema.get("anyOf", ()):
        yield from find_unlimited(name, inner, components)
    if "items" in schema:
        yield from find_unlimited(f"{name}[]", schema["items"], components)


def list_inputs(description: Schema) -> Iterator[tuple[str, Schema]]:
    """Yield the name and the schema of each parameter and each request body of the API."""
    for path, methods in description["paths"].items():
        for operation in methods.values():
            for parameter in operation.get("parameters", ()):
                yield f"{path} {parameter['name']}", parameter["schema"]
            for content in operation.get("requestBody", {}).get("content", {}).values():
                yield f"{path} body", content["schema"]


def test_every_input_of_the_api_has_a_limit(client: TestClient) -> None:
    description = get_json(client, "/openapi.json")
    components = description["components"]["schemas"]
    inputs = list_inputs(description)
    unlimited = {value for name, schema in inputs for value in find_unlimited(name, schema, components)}
    assert unlimited == CHECKED_BY_THEIR_PARSERS


@pytest.mark.parametrize(
    "path",
    [
        "/celebrities?name={}",
        "/celebrities?since={}",
        "/celebrities/{}",
        "/celebrities/odalys-merrowick?after={}",
        "/digests?month={}",
        "/report?celebrity={}",
        "/report?q={}",
        "/unsubscribe/key/{}",
    ],
)
def test_an_overlong_parameter_of_a_page_is_rejected(client: TestClient, path: str) -> None:
    response = client.get(path.format("a" * (HIGHEST_LIMIT + 1)))
    assert response.is_client_error
    assert "at most" in response.text


def test_only_the_start_of_a_long_accept_language_header_is_read() -> None:
    assert accepted_languages("de,".ljust(MAX_HEADER_CHARS) + "fr") == ("de",)


def test_the_original_values_of_a_form_are_ignored_if_they_are_too_deep_to_parse() -> None:
    assert read_original(SubmittedForm({"original": ["[" * 100_000]})) is None
