"""Bands that a story names in passing, or only to say who somebody is: "Tarns singer Al Fenn"."""

from collections import defaultdict

from aggregator.model import Field, Mention
from aggregator.people.english import BAND_ROLES
from aggregator.people.gazetteer import Gazetteer
from aggregator.people.gazetteer.entry import BAND
from aggregator.people.resolving.passage import Passage
from aggregator.people.resolving.reading import Reading
from aggregator.people.resolving.roles import LEAD


def bystanding(story: Reading, gazetteer: Gazetteer) -> frozenset[str]:
    """Ids of the bands that the story is not on.

    A band is of the story if the title names it for itself. It is, too, if the lead does, or the body more than once,
    and none of its members is in the story.
    """
    found = story.found()
    named: defaultdict[str, list[Mention]] = defaultdict(list)
    for mention, _ in found:
        if BAND in gazetteer.person(mention.person).occupations:
            named[mention.person].append(mention)
    starts = {(mention.field, start) for mention, start in found} if named else set()
    return frozenset(slug for slug, mentions in named.items() if not _is_told(story, slug, mentions, gazetteer, starts))


def _is_told(
    story: Reading, slug: str, mentions: list[Mention], gazetteer: Gazetteer, starts: set[tuple[Field, int]]
) -> bool:
    own = [one for one in mentions if not _tells_of_somebody(story.passage(one.field), one.end, starts)]
    if any(one.field == "title" for one in own):
        return True
    return gazetteer.members(slug).isdisjoint(story.anchored) and (len(own) > 1 or any(o.start < LEAD for o in own))


def _tells_of_somebody(where: Passage, end: int, starts: set[tuple[Field, int]]) -> bool:
    """Whether what follows original[:end) is a member: "singer", "'s Al Fenn". starts: of the names in the story."""
    last = where.text.place(end - 1) + 1
    begin, stop = where.word_after(last)
    if where.gap(last, begin)[:1] in ("'", "’"):
        begin = where.word_after(stop)[0] if where.text.words[begin:stop] == "s" else begin
        return (where.field, begin) in starts
    return where.text.words[begin:stop] in BAND_ROLES and where.gap(last, begin) in (" ", "-")
