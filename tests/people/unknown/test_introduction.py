import pytest

from aggregator.people.unknown.introduction import find_introduction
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
