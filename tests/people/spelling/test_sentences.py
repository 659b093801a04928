import pytest

from aggregator.people.spelling.sentences import MAX_EXCERPT_CHARS, sentence
from tests.support.stories import make_story


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        ("The day began. Ida Umber-O’Dell sang. It rained.", "Ida Umber-O’Dell sang."),
        ("The day began.\n\nThen Ída  Umber-O'Dell\nsang", "Then Ída Umber-O'Dell"),
        ("“It rains.” The day of Ida Umber-O’Dell’s song", "The day of Ida Umber-O’Dell’s song"),
        ("Idas Umber-O’Dells sang.", "The title"),
        ("", "The title"),
    ],
)
def test_the_sentence_that_has_the_name_is_found(body: str, expected: str) -> None:
    assert sentence("Ida Umber-O’Dell", make_story("a", "The title", body)) == expected


def test_a_long_sentence_is_cut_around_the_name() -> None:
    excerpt = sentence("Ida Umber", make_story("a", "", "one two " * 100 + "Ida Umber " + "three four " * 100))
    assert "Ida Umber" in excerpt
    assert len(excerpt) <= MAX_EXCERPT_CHARS + 4
    assert excerpt.startswith("… ")
    assert excerpt.endswith(" …")
