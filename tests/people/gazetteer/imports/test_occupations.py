import pytest

from aggregator.people.english import TOPICS as KNOWN
from aggregator.people.gazetteer.imports.occupations import TOPICS, normalize_occupations


@pytest.mark.parametrize(
    ("labels", "expected"),
    [
        (["film actor", "television actor"], ("actor",)),
        (["singer-songwriter"], ("singer", "musician")),
        (["SOCCER PLAYER"], ("athlete",)),
        (["cricketer"], ("athlete",)),
        (["athletics competitor"], ("athlete",)),
        (["fashion designer", "alchemist"], ("designer",)),
        (["alchemist"], ("other",)),
        (["Band"], ("band",)),
        (["DJ duo"], ("band",)),
        (["band manager"], ("other",)),
        (["singer in a band"], ("singer",)),
        ([], ("other",)),
    ],
)
def test_occupations_are_normalized(labels: list[str], expected: tuple[str, ...]) -> None:
    assert normalize_occupations(labels) == expected


def test_occupations_map_only_to_known_topics() -> None:
    assert {topic for topics in TOPICS.values() for topic in topics} <= KNOWN.keys()
