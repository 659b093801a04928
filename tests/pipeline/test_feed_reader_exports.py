"""The starred items that feed readers export."""

from aggregator.operations.importing.importer import parse_story
from tests.support.newsroom import NOON


def test_an_item_with_a_list_of_links_and_nested_content_is_a_story() -> None:
    item = {
        "title": "Nova Vale leaves",
        "published": int(NOON.timestamp()),
        "alternate": [{"href": "https://quay.example/nova", "type": "text/html"}],
        "summary": {"content": "<p>She took the ferry.</p>"},
    }
    story = parse_story(item, "quay", NOON)
    assert story.url == "https://quay.example/nova"
    assert story.body == "She took the ferry."
    assert story.published == NOON
