import pytest

from aggregator.people.english import TOPICS as KNOWN
from aggregator.people.gazetteer.imports.occupations import TOPICS, normalize_occupations


@pytest.mark.parametrize(
    ("theirs", "wanted"),
    [
        (["film actor", "television actor"], ("actor",)),
        (["singer-songwriter"], ("singer", "musician")),
        (["SOCCER PLAYER"], ("athlete",)),
        (["fashion designer", "alchemist"], ("designer",)),
        (["alchemist"], ("other",)),
        ([], ("other",)),
    ],
)
def test_occupations_are_normalized(theirs: list[str], wanted: tuple[str, ...]) -> None:
    assert normalize_occupations(theirs) == wanted


def test_the_topics_of_occupations_are_topics() -> None:
    assert {topic for topics in TOPICS.values() for topic in topics} <= KNOWN.keys()
