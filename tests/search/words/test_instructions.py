"""Recognising instructions such as "latest on" around the search terms."""

import pytest

from aggregator.search.words.instructions import find_instructions


@pytest.mark.parametrize(
    ("query", "terms", "expected"),
    [
        ("zora quill", "zora quill", ""),
        ("stories about zora quill", "zora quill", "about"),
        ("show me all the articles on zora", "zora", "about"),
        ("Everything about Zora", "Zora", "about"),
        ("about zora", "zora", "about"),
        ("latest on zora", "zora", "news"),
        ("the latest news about zora", "zora", "news"),
        ("what’s new with zora", "zora", "news"),
        ("zora latest news", "zora", "news"),
        ("latest zora divorce news", "zora divorce", "news"),
        ("zora not just mentioned", "zora", "about"),
        ("stories about zora but not just a passing mention", "zora", "about"),
        ("zora as the main subject", "zora", "about"),
        ("photos of zora", "zora", "photos"),
        ("zora pictures", "zora", "photos"),
        ("últimas noticias de zora", "zora", "news"),
        ("zora nachrichten", "zora", "news"),
        ("fotos de zora", "zora", "photos"),
        ("news", "news", ""),
        ("stories", "stories", ""),
        ("about", "about", ""),
        ("photos of", "photos of", ""),
        ("zora gown", "zora gown", ""),
        ("", "", ""),
    ],
)
def test_instructions_are_separated_from_the_search_terms(query: str, terms: str, expected: str) -> None:
    words = query.split()
    instructions = find_instructions(words)
    assert " ".join(words[instructions.start : instructions.end]) == terms
    flags = {"about": instructions.is_about, "news": instructions.is_news, "photos": instructions.is_photos}
    assert [name for name, is_set in flags.items() if is_set] == expected.split()
