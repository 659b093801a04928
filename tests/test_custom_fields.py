"""The limits of `Story.custom`, how it is merged, and who gets to see it."""

import json
from contextlib import closing
from datetime import UTC, datetime
from functools import reduce

import pytest
from hypothesis import given
from hypothesis import strategies as st

import aggregator
from aggregator.custom_fields import MAX_KEYS, clean_custom
from aggregator.index import open_index
from aggregator.model import HEADLINE, Story
from aggregator.pipeline.exporting.exports import story_to_dict
from aggregator.revisions.merge import combine_stories, merge_story
from aggregator.serialization import from_json, to_dict, to_json
from tests.support.backends import fill_index
from tests.support.project import Project
from tests.support.stories import make_story
from tests.support.web import API, make_app, make_client

VALUES = st.none() | st.booleans() | st.integers() | st.floats() | st.text(st.characters()) | st.lists(st.none())
PUBLIC_PATHS = (
    "/stories/a",
    "/search?q=sings",
    "/search.jsonl?q=sings",
    "/search.csv?q=sings",
    "/feeds/search.json?q=sings",
    f"{API}/stories/a",
    f"{API}/search?q=sings",
)
MAPPINGS = st.dictionaries(st.sampled_from("abcd"), st.integers(0, 9))


@pytest.mark.parametrize(
    ("key", "value"),
    [
        ("long", "x" * 501),
        ("list", ["a"]),
        ("nested", {"a": 1}),
        ("time", datetime(2026, 1, 1, tzinfo=UTC)),
        ("nan", float("nan")),
        ("huge", 2**64),
        ("a.b", 1),
        ("k" * 65, 1),
        (7, 1),
    ],
)
def test_a_field_beyond_the_limits_is_reported_and_the_others_are_kept(key, value):
    problems = []
    assert clean_custom({key: value, "rank": 0, "nothing": None, "blank": " "}, problems.append) == {"rank": 0}
    (problem,) = problems
    assert str(key) in problem


def test_the_number_of_keys_is_limited_even_after_a_merge():
    old, new = ({f"{prefix}{number}": 1 for number in range(MAX_KEYS)} for prefix in ("old", "new"))
    stored = merge_story(None, make_story(custom=old))
    assert merge_story(stored, make_story(at=1, custom=new)).custom == new


@given(st.dictionaries(st.text("ab_. é", max_size=3), VALUES))
def test_whatever_is_accepted_can_be_stored_and_read_back(custom):
    story = make_story(custom=clean_custom(custom, lambda problem: None))
    assert from_json(Story, [to_json(story)]) == [story]


@given(st.lists(MAPPINGS, min_size=1, max_size=4))
def test_each_key_has_its_latest_value_and_a_replay_changes_nothing(mappings):
    fetches = [make_story(at=day, custom=custom) for day, custom in enumerate(mappings)]
    stored = reduce(merge_story, fetches, None)
    assert stored.custom == {key: value for custom in mappings for key, value in custom.items()}
    assert reduce(merge_story, fetches, stored) == stored


@given(MAPPINGS, MAPPINGS)
def test_combined_stories_have_the_keys_of_both(earlier, later):
    first = merge_story(None, make_story("a", custom=earlier))
    second = merge_story(None, make_story("b", at=1, custom=later))
    assert combine_stories(first, second).custom == combine_stories(second, first).custom == earlier | later


def test_a_headline_story_does_not_overwrite_the_values_of_the_page():
    stored = merge_story(None, make_story(custom={"words": 600}))
    assert merge_story(stored, make_story(at=1, kind=HEADLINE, custom={"words": 12})).custom == {"words": 600}


def test_a_story_without_custom_fields_is_serialised_without_the_name():
    story = make_story()
    assert "custom" not in to_dict(story) | json.loads(to_json(story)) | story_to_dict(story)


def test_the_python_interface_has_them_and_the_web_does_not(tmp_path):
    story = make_story("a", "Zora sings", custom={"fee": "confidential"})
    fill_index(tmp_path, [story])
    with aggregator.open(f"embedded:{tmp_path}") as index:
        (hit,) = index.search("sings")
    assert hit.custom == hit.to_dict()["custom"] == {"fee": "confidential"}
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        client = make_client(make_app(index))
        for path in PUBLIC_PATHS:
            text = client.get(path, follow_redirects=True).text
            assert "Zora" in text, path
            assert "confidential" not in text


@pytest.mark.parametrize("suffix", ["jsonl", "csv", "xlsx"])
def test_they_survive_an_export_and_its_import(tmp_path, suffix):
    project, file, other = Project(tmp_path), str(tmp_path / f"stories.{suffix}"), f"embedded:{tmp_path / 'other'}"
    custom = {"name": '=Télé; "a"\nb', "rank": 3}
    fill_index(tmp_path / "index", [make_story("a" * 32, "Zora"), make_story("b" * 32, "Nova", at=1, custom=custom)])
    project.run("export", "--out", file)
    project.run("index", "add", file, INDEX=other)
    assert [story.custom for story in project.stories(other).values()] == [{}, custom]
