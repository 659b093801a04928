"""The ways from the data model to JSON and back."""

import json
from datetime import UTC, datetime

import pytest
from hypothesis import given
from hypothesis import strategies as st

from aggregator.model import Profile, Story, from_dict, from_json, from_stored, to_dict, to_json

MOMENTS = st.datetimes(timezones=st.just(UTC))
STORIES = st.builds(
    Story,
    fetched=MOMENTS,
    first_seen=MOMENTS,
    published=st.none() | MOMENTS,
    body=st.text(),
    authors=...,
    media=...,
    attributions=...,
    main_claim=...,
    keys=st.tuples(st.integers(0, 2**64 - 1)),
    profile=st.builds(Profile, terms=st.dictionaries(st.text(), st.floats(0, 1))),
)
NOON = datetime(2026, 3, 4, 12, tzinfo=UTC)
FIELDS = to_dict(Story("a", "https://news.example/a", "https://news.example/a", "news", NOON, NOON))


@given(STORIES)
def test_every_way_back_gives_the_story(story: Story) -> None:
    assert from_json(Story, [to_json(story), to_json(story).encode()]) == [story, story]
    assert from_stored(Story, to_dict(story)) == from_dict(Story, to_dict(story)) == story


@pytest.mark.parametrize(
    "odd",
    [
        {"revision": 2.0},
        {"published_confidence": 1},
        {"is_free": 1},
        {"gone": 1},
        {"updated": "2026-03-04T13:00:00+01:00"},
    ],
)
def test_what_another_version_or_a_stage_has_stored_is_read_alike_in_every_way(odd: dict[str, object]) -> None:
    fields = FIELDS | odd
    assert from_json(Story, [json.dumps(fields)]) == [from_stored(Story, fields)] == [from_dict(Story, fields)]


def test_a_field_of_the_wrong_type_is_named() -> None:
    with pytest.raises(ValueError, match="authors"):
        from_json(Story, [json.dumps(FIELDS | {"authors": 3})])
