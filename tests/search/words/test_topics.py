"""Topics: groups of expressions with the same meaning."""

import pytest

from aggregator.search.words.topics import DATA, find_topic


@pytest.mark.parametrize(
    ("query", "start", "end", "synonym"),
    [
        ("split", 0, 1, "divorce"),
        ("zora divorced", 1, 2, "breakup"),
        ("expecting", 0, 1, "pregnant"),
        ("baby bump photos", 0, 2, "pregnant"),
        ("tied the knot in ober", 0, 3, "wedding"),
        ("passed away", 0, 2, "died"),
        ("sues", 0, 1, "lawsuit"),
    ],
)
def test_an_expression_of_a_topic_is_found_with_its_synonyms(query: str, start: int, end: int, synonym: str) -> None:
    topic = find_topic(query.split(), start)
    assert topic
    assert topic.start == start
    assert topic.end == end
    assert synonym in topic.others


def test_other_words_have_no_topic() -> None:
    assert find_topic(["zora"], 0) is None
    assert find_topic(["the"], 0) is None


def test_every_topic_has_several_distinct_expressions() -> None:
    for line in DATA.read_text(encoding="utf-8").splitlines():
        if line and not line.startswith("#"):
            expressions = [text.strip() for text in line.split(";")]
            assert len(expressions) > 1, line
            assert len(set(expressions)) == len(expressions), line
            assert all(expressions), line
