"""Serialisation of the data model."""

import json
from datetime import UTC

import pytest
from hypothesis import given
from hypothesis import strategies as st

from aggregator.model import Profile, Story
from aggregator.serialization import from_dict, from_json, from_stored, to_dict, to_json
from tests.support.stories import make_story

DATETIMES = st.datetimes(timezones=st.just(UTC))
STORIES = st.builds(
    Story,
    fetched=DATETIMES,
    first_seen=DATETIMES,
    published=st.none() | DATETIMES,
    body=st.text(),
    authors=...,
    media=...,
    attributions=...,
    main_claim=...,
    keys=st.tuples(st.integers(0, 2**64 - 1)),
    profile=st.builds(Profile, terms=st.dictionaries(st.text(), st.floats(0, 1))),
)
FIELDS = to_dict(make_story("a"))


@given(STORIES)
def test_a_story_survives_a_round_trip(story: Story) -> None:
    assert from_json(Story, [to_json(story), to_json(story).encode()]) == [story, story]
    assert from_stored(Story, to_dict(story)) == story
    assert from_dict(Story, to_dict(story)) == story


@pytest.mark.parametrize(
    "overrides",
    [
        {"revision": 2.0},
        {"published_confidence": 1},
        {"is_free": 1},
        {"gone": 1},
        {"updated": "2026-03-04T13:00:00+01:00"},
    ],
)
def test_all_loaders_read_unusual_stored_values_alike(overrides: dict[str, object]) -> None:
    fields = FIELDS | overrides
    expected = from_dict(Story, fields)
    assert from_json(Story, [json.dumps(fields)]) == [expected]
    assert from_stored(Story, fields) == expected


def test_the_error_names_a_field_of_the_wrong_type() -> None:
    with pytest.raises(ValueError, match="authors"):
        from_json(Story, [json.dumps(FIELDS | {"authors": 3})])
