"""Finding the records of a JSON document."""

import pytest
from hypothesis import given, strategies

from aggregator.utils.json_layout import RecordFinder, RecordOutline

BOAT, JURY, ALBUM = ({"title": key, "url": f"https://quay.example/{key}"} for key in ("boat", "jury", "album"))
SOURCE = {"name": "Quay", "url": "https://quay.example/"}
BROKEN = {"title": "Ferry"}
STORIES = [BOAT | {"body": "It sank at noon."}, JURY | {"body": "It met at noon."}]


def outline(fields):
    return RecordOutline(fields.get("url", ""), len(fields.get("body", "")), "date" in fields)


def find(document):
    """Return the records, and the notes as one text."""
    notes = []
    finder = RecordFinder(lambda fields: "url" in fields and ("title" in fields or "name" in fields), outline)
    return finder.find(document, notes.append), "\n".join(notes)


@pytest.mark.parametrize(
    "document",
    [
        {"top": [BOAT], "empty": [], "pages": [1, 2], "film": [JURY, ALBUM]},
        {"top": BOAT, "sections": {"film": {"items": [JURY, ALBUM]}}},
        {"sections": [{"name": "Top", "items": [BOAT]}, {"name": "Film", "items": [JURY, ALBUM]}]},
        [[BOAT], [JURY, ALBUM]],
        {"1": BOAT, "2": JURY, "3": ALBUM},
    ],
)
def test_the_records_of_all_sections_are_found(document):
    records, notes = find(document)
    assert records == [BOAT, JURY, ALBUM]
    assert "not used" not in notes


@pytest.mark.parametrize("document", [{"top": [BROKEN, BOAT], "film": [JURY]}, {"1": BROKEN, "2": BOAT, "3": JURY}])
def test_a_broken_record_is_returned_with_its_neighbours(document):
    assert find(document)[0] == [BROKEN, BOAT, JURY]


@pytest.mark.parametrize("other", [[SOURCE], [BROKEN], {**JURY, "generator": "x"}, {"a": {"b": {"c": [JURY]}}}])
def test_a_part_that_is_left_out_is_named(other):
    records, notes = find({"items": [BOAT], "other": other})
    assert records == [BOAT]
    assert "not used: 'other" in notes


def test_a_story_is_not_replaced_by_its_related_links():
    story = {"title": "Ferry", "href": "https://quay.example/ferry", "related": [BOAT]}
    assert find([story]) == ([story], "")


@given(
    strategies.recursive(
        strategies.sampled_from([BOAT, SOURCE, BROKEN, None]),
        lambda inner: strategies.lists(inner) | strategies.dictionaries(strategies.sampled_from("abc"), inner),
        max_leaves=12,
    )
)
def test_no_record_is_repeated_or_dropped_without_a_note(document):
    records, notes = find(document)
    dropped = str(document).count(BOAT["url"]) - str(records).count(BOAT["url"])
    assert dropped == 0 or (dropped > 0 and "not used" in notes)


@pytest.mark.parametrize("count", [1, 3])
def test_a_teaser_does_not_replace_its_story(count):
    assert find({"items": STORIES, "most_read": [BOAT | {"body": "It sank"}] * count})[0] == STORIES


def test_the_longest_list_is_used_even_if_its_headlines_are_called_name():
    named = [{"name": story["title"], "url": story["url"]} for story in STORIES]
    assert find({"value": named, "related": [ALBUM]})[0][:2] == named


@pytest.mark.parametrize("others", [{"menu": [ALBUM]}, {"feed": ALBUM, "source": SOURCE}])
def test_links_beside_stories_are_left_out_and_named(others):
    records, notes = find(others | {"data": {"items": STORIES}})
    assert records == STORIES
    assert all(repr(name) in notes for name in others)


def test_the_stories_of_a_section_that_looks_like_a_story_are_named():
    _, notes = find({"sections": [SOURCE | {"stories": STORIES}]})
    assert "not used: 'stories' (2)" in notes


def test_a_list_with_other_fields_than_the_stories_is_left_out_and_named():
    records, notes = find({"items": STORIES, "pictures": [ALBUM | {"date": "2026-11-23"}]})
    assert records == STORIES
    assert "not used: 'pictures'" in notes


def test_a_section_may_have_further_fields():
    video = ALBUM | {"body": "It came out at noon.", "length": 90}
    assert find({"items": STORIES, "videos": [video]})[0] == [*STORIES, video]


def test_a_longer_list_without_texts_does_not_keep_the_stories_out():
    pictures = [ALBUM | {"url": f"https://quay.example/{number}.jpg", "date": "2026-11-23"} for number in range(3)]
    assert find({"items": STORIES, "pictures": pictures})[0][:2] == STORIES


@pytest.mark.parametrize(
    ("name", "record", "count"),
    [
        ("revisions", BOAT | {"body": "It sank at noon, because its captain was drunk, a witness said."}, 1),
        ("post_comments", BOAT | {"body": "I saw it sink, and I have never seen the like."}, 5),
        ("postHistory", BOAT | {"title": "Drunk", "body": "It sank at noon, because its captain was drunk."}, 1),
    ],
)
def test_a_revision_or_a_comment_does_not_replace_its_post(name, record, count):
    records, notes = find({name: [record] * count, "posts": STORIES})
    assert records == STORIES
    assert "not used" in notes


@pytest.mark.parametrize("body", ["It sank", "It sank at noon", "It sank at […]", "It\nsank [more]", "Gone."])
def test_the_start_of_a_story_is_its_teaser_under_any_headline(body):
    assert find({"items": STORIES, "latest": [BOAT | {"title": "Sunk", "body": body}] * 3})[0] == STORIES


@pytest.mark.parametrize("name", ["history", "royal_history", "comment", "diversions"])
def test_a_section_with_a_similar_name_is_no_list_of_revisions(name):
    assert find({"top": [BOAT | {"body": "It sank."}], name: STORIES})[0] == STORIES
