import pytest

from aggregator.people.unknown.introduction import MAX_EXCERPT_CHARS, find_introduction, sentence
from tests.support.stories import make_story

IDA = "Ida Umber"


def test_the_most_informative_sentence_is_chosen() -> None:
    body = "Rain fell on Ida Umber. The boat left with actress Ida Umber on board. Ida Umber it was."
    assert (
        find_introduction(IDA, make_story("a", "", body)).sentence == "The boat left with actress Ida Umber on board."
    )


@pytest.mark.parametrize(
    ("body", "confidence"),
    [
        ("Ida Umber, 34, lives here.", 1.0),
        ("He saw his sister Ida Umber.", 1.0),
        ("Ida Umber sang.", 0.5),
        ("They saw Ida Umber.", 0.0),
        ("Ida Umber star Al Fenn left.", 0.0),
        ("They saw the Ida Umber sail.", 0.0),
    ],
)
def test_the_confidence_depends_on_how_the_name_is_introduced(body: str, confidence: float) -> None:
    assert find_introduction(IDA, make_story("a", "", body)).confidence == confidence


def test_the_title_is_returned_if_the_story_lacks_the_name() -> None:
    introduction = find_introduction(IDA, make_story("a", "Of somebody else", "Rain fell."))
    assert introduction.confidence == 0.0
    assert introduction.sentence == "Of somebody else"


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
