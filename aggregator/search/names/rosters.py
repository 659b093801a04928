"""Lets a query or a filter name a roster. Only commands and watches do that, because a roster is private."""

from collections.abc import Callable
from dataclasses import replace
from typing import Literal

from aggregator.index.query.fields import Lookup
from aggregator.index.query.nodes import InRoster
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import MAX_ROSTER_MEMBERS
from aggregator.people.gazetteer.rosters import get_roster_name, list_members, list_tags, require_members
from aggregator.people.spelling.fold import key


def with_rosters(lookup: Lookup, gazetteer: Callable[[], Gazetteer], *, allows_empty: bool = False) -> Lookup:
    """Return a lookup that also resolves `roster:`, and takes as many typed names. allows_empty: see `match_roster`."""
    return replace(
        lookup,
        roster=lambda name: match_roster(gazetteer(), name, allows_empty=allows_empty),
        is_roster=lambda name: key(name) in gazetteer().rosters,
        max_listed_names=MAX_ROSTER_MEMBERS,
    )


def match_roster(
    gazetteer: Gazetteer, name: str, field: Literal["celebrity", "about"] = "celebrity", *, allows_empty: bool = False
) -> InRoster:
    """Return the query for the stories of a roster's members.

    allows_empty: an empty or unknown roster matches nothing. Otherwise it raises EmptyRoster.
    """
    members = list_members(gazetteer, name) if allows_empty else require_members(gazetteer, name)
    return InRoster.of(get_roster_name(gazetteer, name), field, list_tags(members))
