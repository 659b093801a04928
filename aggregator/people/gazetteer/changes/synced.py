"""The result of a sync with Wikidata: a JSON Lines file with one person per line, which a journal entry refers to."""

from dataclasses import dataclass, replace
from datetime import date
from pathlib import Path
from typing import Literal

from aggregator.errors import BadGazetteer
from aggregator.people.gazetteer.entry import FROM_USER, Entry, Provenance
from aggregator.people.gazetteer.notation import parse_link
from aggregator.people.gazetteer.table import SHIPPED_MARRIAGES
from aggregator.serialization import from_dict
from aggregator.utils import jsonlines


@dataclass(frozen=True, slots=True)
class SyncedPerson:
    """What Wikidata said about a person on a day.

    outcome: "changed" and "confirmed" have facts. "unchanged" has none, because a recent sync recorded the same.
    aliases, links: in the gazetteer's notation. changes: what is new, for display.
    doubtful: those of the links that may be over, although they have no end.
    """

    id: str
    day: date
    outcome: Literal["changed", "confirmed", "unchanged", "unidentified"]
    qid: str | None = None
    born: int | None = None
    died: int | None = None
    aliases: tuple[str, ...] = ()
    links: tuple[str, ...] = ()
    changes: tuple[str, ...] = ()
    doubtful: tuple[str, ...] = ()

    @property
    def has_facts(self) -> bool:
        return self.outcome in ("changed", "confirmed")

    def apply_to(self, entry: Entry) -> Entry:
        """Return the entry updated with these facts from Wikidata, except for the aliases.

        The facts replace those of an earlier sync, but never the user's.
        """
        origin = Provenance("wikidata", self.day.isoformat())
        known = {"qid": entry.person.qid, "born": entry.person.born, "died": entry.died}
        fetched = {"qid": self.qid, "born": self.born, "died": self.died}
        facts = [fact for fact in fetched if not is_users_fact(entry, fact, known[fact])]
        links = [
            replace(parse_link(text, entry.source), origin=origin, is_doubtful=text in self.doubtful)
            for text in self.links
        ]
        linked_ids = {link.person for link in links}
        other_links = (
            link
            for link in entry.links
            if not link.origin
            or link.origin.source != "wikidata"
            or (link.origin == SHIPPED_MARRIAGES and link.person not in linked_ids)
        )
        person = replace(
            entry.person,
            qid=self.qid if "qid" in facts else entry.person.qid,
            born=self.born if self.born and "born" in facts else entry.person.born,
        )
        return replace(
            entry,
            person=person,
            links=(*other_links, *links),
            died=self.died if "died" in facts else entry.died,
            origins=entry.origins | {fact: origin for fact in facts if fetched[fact]},
        )


def is_users_fact(entry: Entry, fact: str, value: object) -> bool:
    """Return whether the user has set this field of the entry, if only to say that it is empty."""
    return entry.origin_of(fact) == FROM_USER and (value is not None or fact in entry.origins)


def read(path: Path, *, skip_damaged: bool = False) -> tuple[SyncedPerson, ...]:
    """Read the people in the JSON Lines file of a Wikidata sync.

    Raises BadGazetteer if the file or, without *skip_damaged*, any of its lines cannot be read.
    """
    people = []
    try:
        with path.open("rb") as file:
            for line in jsonlines.load(file):
                try:
                    people.append(from_dict(SyncedPerson, line.fields or {}))
                except ValueError:
                    if not skip_damaged:
                        raise BadGazetteer(
                            f"{str(path)!r}: line {line.number} is not a valid person. Remove it, or undo the sync"
                        ) from None
    except OSError as error:
        raise BadGazetteer(
            f"Could not read {str(path)!r}: {error.strerror}. Restore the file, or undo the sync"
        ) from error
    return tuple(people)
