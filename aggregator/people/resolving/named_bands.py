"""Finds the people after whom a project's own band is named: "Al Fenn and the Tarns", "Fenn & Reed"."""

import re
from collections.abc import Iterator, Set

from aggregator.people.gazetteer import Gazetteer
from aggregator.people.gazetteer.entry import BAND, Entry
from aggregator.people.matching.matcher import NameHit
from aggregator.people.matching.meanings import Meanings
from aggregator.people.matching.names import given_name, surname
from aggregator.people.resolving.bands import NAMED_BAND_RULE
from aggregator.people.resolving.passage import StoryPassage
from aggregator.people.resolving.state import StoryState
from aggregator.people.spelling.fold import key

CONFIDENCE = 0.9

_WORD = re.compile(r"\S+")


def iter_name_parts(passage: StoryPassage, hit: NameHit) -> Iterator[NameHit]:
    """Yield each run of words in a name, including the whole name."""
    words = list(_WORD.finditer(passage.text.words, hit.start, hit.end))
    for index, first in enumerate(words):
        for last in words[index:]:
            yield NameHit(first.start(), last.end(), key(passage.text.words[first.start() : last.end()]))


def tag_people_in_band_name(
    story: StoryState, passage: StoryPassage, hit: NameHit, band_id: str, gazetteer: Gazetteer, meanings: Meanings
) -> None:
    """Tag the people whom an accepted name of a band names.

    They share the band's words, as a couple shares its nickname, so what a headline says of the band holds for them.
    """
    parts = {part.name for part in iter_name_parts(passage, hit)} - passage.rules.FUNCTION_WORDS
    members = gazetteer.members(band_id)
    person_ids = {member for member in members if _has_name_among(gazetteer.entries[member], parts)}
    for name in parts:
        certain = (meaning for meaning in meanings.of(name) if meaning.is_common or not meaning.needs)
        person_ids.update(person_id for meaning in certain if " " in name for person_id in meaning.people)
    if not members:  # an imported band has none
        person_ids.update(other for other in story.identified_ids if surname(gazetteer.person(other).name) in parts)
    people = [person_id for person_id in person_ids if BAND not in gazetteer.person(person_id).occupations]
    story.add_mention(passage, hit, sorted(people), NAMED_BAND_RULE, CONFIDENCE)


def _has_name_among(member: Entry, names: Set[str]) -> bool:
    """Whether one of the folded names is the member's first name, surname or alias."""
    own_names = [given_name(member.person.name), surname(member.person.name)]
    own_names += [key(alias.text) for alias in member.aliases]
    return not names.isdisjoint(own_names)
