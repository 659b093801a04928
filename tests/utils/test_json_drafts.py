"""The drafts and comments of a JSON document are not among its records."""

from typing import Any

import pytest

from aggregator.utils.json_layout import RecordFinder, RecordOutline

POST = {"url": "https://tattler.example/boat", "title": "Marla Quill buys a boat"}
OTHERS = [{"url": f"https://tattler.example/{number}", "title": "Otto Vane joins a jury"} for number in range(2)]


def find(document: Any) -> tuple[list[Any], list[str]]:
    notes: list[str] = []
    finder = RecordFinder(lambda fields: "url" in fields, lambda fields: RecordOutline(fields["url"]))
    return finder.find(document, notes.append), notes


@pytest.mark.parametrize("name", ["drafts", "Comments", "commentList", "post_comments", "draft_posts"])
def test_such_a_list_is_skipped_and_named(name: str) -> None:
    assert find({name: OTHERS, "posts": [POST]}) == ([POST], [f"drafts and comments are not used: {name!r} (2)"])


def test_so_is_a_list_below_such_a_key() -> None:
    assert find({"drafts": {"items": OTHERS}, "posts": [POST]})[0] == [POST]


def test_drafts_do_not_stand_in_for_missing_posts() -> None:
    assert find({"drafts": OTHERS, "posts": []})[0] == []


@pytest.mark.parametrize("name", ["comment", "overdrafts", "nfl_drafts", "posts_with_comments", "pages"])
def test_other_lists_stay(name: str) -> None:
    assert find({"posts": [POST], name: OTHERS})[0] == [POST, *OTHERS]
