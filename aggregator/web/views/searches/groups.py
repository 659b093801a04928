"""Finds the family or the cast that a reader means, so that a search can lead to its page."""

import re
from collections.abc import Iterable
from functools import lru_cache

from aggregator.people.gazetteer.entry import Group
from aggregator.people.spelling.fold import key
from aggregator.web.context import AppContext
from aggregator.web.views.mutes import group_members

_CAST = re.compile(r"^(?:the )?cast of | cast$")


def match_groups(context: AppContext, names: Iterable[str]) -> list[Group]:
    """Return the groups with a page of their own that go by one of these names."""
    wanted = set(map(_plain_name, names))
    return [
        group
        for group in context.gazetteer.groups
        if any(_plain_name(alias.text) in wanted for alias in group.aliases) and group_members(context, group.id)
    ]


@lru_cache(maxsize=2048)
def _plain_name(name: str) -> str:
    """Return one form for "The Quills" and "Quill family", and one for "Tides", "Tides cast" and "cast of Tides"."""
    name = _CAST.sub("", key(name)).removeprefix("the ")
    if name.endswith(" family"):
        return name.removesuffix(" family") + "s"
    return name
