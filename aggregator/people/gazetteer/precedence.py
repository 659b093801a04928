"""Decides between sources that disagree: the user wins over Wikidata, and Wikidata over the shipped list."""

from collections.abc import Sequence
from dataclasses import replace

from aggregator.people.gazetteer.entry import (
    FROM_LIST,
    FROM_USER,
    OTHER_OCCUPATION,
    ROMANTIC_KINDS,
    Entry,
    Relationship,
)

_RANKS = {"list": 0, "wikidata": 1, "user": 2}


def choose_link(links: Sequence[Relationship]) -> Relationship:
    """Choose the link to show from all those that were declared between two people.

    A source that knows of no end may just be out of date. So an end counts whichever source has it, unless the
    couple got together again afterwards, or the user says otherwise.
    """
    links = [link for link in links if link.origin == FROM_USER] or links
    links = [link for link in links if not any(_led_to_marriage(link, other) for other in links)]
    ended = [link for link in links if link.kind in ROMANTIC_KINDS and link.is_over]
    if ended:
        end_years = [link.until for link in ended if link.until]
        resumed = [link for link in links if not link.is_over and end_years and (link.since or 0) >= max(end_years)]
        links = resumed or ended
    return max(reversed(links), key=_rank_link)


def _led_to_marriage(link: Relationship, other: Relationship) -> bool:
    """Return whether *link* is a partnership, and *other* is the later marriage that the same source reports.

    The end of such a partnership is not a separation.
    """
    if (link.kind, other.kind) != ("partner", "spouse"):
        return False
    wedding_year = other.since or other.until
    is_earlier = wedding_year is None or (link.until or link.since or 0) <= wedding_year
    return is_earlier and (link.origin or FROM_LIST).source == (other.origin or FROM_LIST).source


def _rank_link(link: Relationship) -> tuple[int, str, bool, int, int]:
    origin = link.origin or FROM_LIST
    return _RANKS[origin.source], origin.date or "", link.kind == "spouse", link.until or 0, link.since or 0


def with_corrections(entry: Entry, own: Entry) -> Entry:
    """Return the entry updated with every fact that the user states in *own*, their entry for the same person."""
    if "qid" in own.origins and entry.person.qid != own.person.qid:
        entry = _without_wikidata(entry)  # it was about somebody else
    person = replace(
        entry.person,
        occupations=own.person.occupations or entry.person.occupations,
        born=(own if "born" in own.origins else entry).person.born,
        qid=(own if "qid" in own.origins else entry).person.qid,
    )
    origins = entry.origins | own.origins
    if person.occupations != entry.person.occupations:
        origins["occupations"] = FROM_USER
    return replace(
        entry,
        person=person,
        died=(own if "died" in own.origins else entry).died,
        fame=(own if "fame" in own.origins else entry).fame,
        origins=origins,
    )


def _without_wikidata(entry: Entry) -> Entry:
    return replace(
        entry,
        links=tuple(link for link in entry.links if not link.origin or link.origin.source != "wikidata"),
        died=None,
        origins={fact: origin for fact, origin in entry.origins.items() if origin.source != "wikidata"},
    )


def merge_entries(primary: Entry, other: Entry) -> Entry:
    """Combine two entries for the same person. Where they differ, the primary one wins."""
    new_aliases = [
        replace(alias, source=alias.source or other.source)
        for alias in other.aliases
        if not primary.has_alias(alias.text)
    ]
    person = replace(
        primary.person,
        occupations=tuple(dict.fromkeys(primary.person.occupations + other.person.occupations)),
        born=primary.person.born or other.person.born,
        qid=primary.person.qid or other.person.qid,
    )
    gained = {fact: other.origin_of(fact) for fact in other.known_facts - primary.known_facts}
    new_occupations = set(person.occupations) - {*primary.person.occupations, OTHER_OCCUPATION}
    if new_occupations and other.origin_of("occupations") == FROM_USER:
        gained["occupations"] = FROM_USER
    merged = replace(
        primary,
        person=person,
        links=(*primary.links, *(replace(link, origin=link.origin or other.origin) for link in other.links)),
        fame=max(primary.fame, other.fame),
        died=primary.died or other.died,
        origins=primary.origins | gained,
    )
    return merged.with_aliases((*primary.aliases, *new_aliases))
