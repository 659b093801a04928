"""The list of known people, built from the shipped files, the people file and the journal of changes."""

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from aggregator.people.gazetteer.gazetteer import Gazetteer as Gazetteer
else:
    from aggregator.moved import names_of

    __getattr__ = names_of("aggregator.people.gazetteer.gazetteer")
