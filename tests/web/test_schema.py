"""Generated requests, with and without an API key, get responses that match the OpenAPI schema."""

from pathlib import Path
from typing import Any

import pytest
import schemathesis
from fastapi import FastAPI
from hypothesis import HealthCheck, given, settings
from schemathesis import Case
from schemathesis.specs.openapi.checks import positive_data_acceptance

from aggregator.index import Index
from aggregator.web.requests import api_keys
from tests.support.web import NOW, add_stories, make_app, make_sample_stories

pytestmark = pytest.mark.hypothesis
MAX_EXAMPLES = max(50, 3 * settings.default.max_examples // 2)


def fuzz_api(app: FastAPI, headers: dict[str, str] | None = None) -> set[int]:
    """Send valid and invalid requests, validate the responses, and return their statuses."""
    schema = schemathesis.openapi.from_asgi("/api/v1/openapi.json", app)
    statuses: set[int] = set()

    @given(case=schema.as_strategy())
    @settings(max_examples=MAX_EXAMPLES, database=None, suppress_health_check=[*HealthCheck])
    def check_response(case: Case[Any]) -> None:
        excluded: list[Any] = [positive_data_acceptance]  # a schema can't describe dates in natural language
        statuses.add(case.call_and_validate(headers=headers, excluded_checks=excluded).status_code)

    check_response()
    return statuses


@pytest.mark.slow
def test_responses_without_a_key_match_the_schema(sample_index: Index) -> None:
    assert {200, 401} <= fuzz_api(make_app(sample_index))


@pytest.mark.usefixtures("empty_gazetteer")
@pytest.mark.slow
def test_responses_with_a_key_match_the_schema(index: Index, tmp_path: Path) -> None:
    add_stories(index, make_sample_stories())
    key = api_keys.add(index, "newsdesk", api_keys.SCOPES, NOW.now.date())
    app = make_app(index, people_file=tmp_path / "people.toml")
    assert {200, 404} <= fuzz_api(app, {"Authorization": f"Bearer {key}"})
