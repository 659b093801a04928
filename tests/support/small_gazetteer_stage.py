"""A reading stage that lets worker processes use a small gazetteer, which `monkeypatch` can't reach."""

from pathlib import Path

from aggregator.config import Config
from aggregator.people.gazetteer import loading
from pipelines.people import People


def get_gazetteer_dir(people_file: Path) -> Path:
    return people_file.with_name("gazetteer")


class SmallGazetteerPeople(People):
    """Uses the folder next to the people file as the built-in gazetteer. The real one takes seconds to rebuild.

    A test has to patch `loading.DATA` too, so that it is restored in the test's own process.
    """

    def __init__(self, config: Config) -> None:
        loading.DATA = get_gazetteer_dir(config.people_file)
        super().__init__(config)
