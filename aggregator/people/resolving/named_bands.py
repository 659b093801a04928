"""Finds the people after whom a project's own band is named: "Al Fenn and the Tarns", "Fenn & Reed"."""

import re
from collections.abc import Iterator, Set
from itertools import islice

from aggregator.people.gazetteer import Gazetteer
from aggregator.people.gazetteer.entry import BAND, Entry
from aggregator.people.gazetteer.own_bands import MUSIC_KINDS
from aggregator.people.matching.matcher import NameHit
from aggregator.people.matching.meanings import Meanings
from aggregator.people.matching.names import given_name, surname
from aggregator.people.resolving.bands import NAMED_BAND_RULE
from aggregator.people.resolving.passage import StoryPassage
from aggregator.people.resolving.short_names import check_short_name, find_occurrences
from aggregator.people.resolving.state import StoryState
from aggregator.people.spelling.fold import key

CONFIDENCE = 0.9
MAX_COMPARED_OCCURRENCES = 50  # in the text, for one word in the headline
MAX_JOB_WORDS = 3  # between a band and its member: "former lead singer"

_WORD = re.compile(r"\S+")
_PAIR = re.compile(r"(\w+) (?:and )?(\w+)")  # folding removes "&"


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
    A pair of words in another spelling than the band's stays free for the people whose short names they are.
    """
    members = gazetteer.members(band_id)
    if passage.field == "title" and _only_introduces_member(story, passage, hit, members):
        return
    parts = {part.name for part in iter_name_parts(passage, hit)} - passage.rules.FUNCTION_WORDS
    person_ids = {member for member in members if _has_name_among(gazetteer.entries[member], parts)}
    for name in parts:
        certain = (meaning for meaning in meanings.of(name) if meaning.is_common or not meaning.needs)
        person_ids.update(person_id for meaning in certain if " " in name for person_id in meaning.people)
    if not members:  # an imported band has none
        person_ids.update(other for other in story.identified_ids if surname(gazetteer.person(other).name) in parts)
    people = [person_id for person_id in person_ids if BAND not in gazetteer.person(person_id).occupations]
    story.add_mention(passage, hit, sorted(people), NAMED_BAND_RULE, CONFIDENCE)
    if _split_respelled_pair(hit, gazetteer.entries[band_id]):
        story.release(passage, hit)


def _only_introduces_member(story: StoryState, title: StoryPassage, band: NameHit, members: Set[str]) -> bool:
    """Return whether a headline names the band only to introduce one member, whose news it is.

    Examples are "Fenn & Reed singer Al Fenn dies" and "Al Fenn of Fenn & Reed weds".
    """
    for mention, start in story.mentions_with_starts():
        if mention.field != "title" or mention.person not in members:
            continue
        if start < band.start and title.adjacent_word_before(band.start) == "of":
            return True
        between = title.text.words[band.end : start].split()
        is_job = all(word not in title.rules.FUNCTION_WORDS | title.rules.PERSON_VERBS for word in between)
        if start > band.start and is_job and len(between) <= MAX_JOB_WORDS:
            return True
    return False


def is_pair_of_strangers(
    story: StoryState, hit: NameHit, band_id: str, gazetteer: Gazetteer, meanings: Meanings
) -> bool:
    """Return whether "Fenn and Reed" in a headline are two other people, and not a duo such as Fenn & Reed.

    They are if the text has both words only in longer names, and neither names a member nor speaks of music.
    """
    words = _split_respelled_pair(hit, gazetteer.entries[band_id])
    member_names = [key(gazetteer.person(member).name) for member in gazetteer.members(band_id)]
    if not words or not member_names or any(map(story.contains, member_names)):
        return False
    if (story.rules.TOPICS["music"] - story.rules.GENERIC_TOPIC_WORDS) & story.words:
        return False
    if any(map(story.contains, MUSIC_KINDS)):
        return False
    return all(_is_only_in_longer_names(story.passage("body"), word, meanings) for word in words)


def _split_respelled_pair(hit: NameHit, band: Entry) -> tuple[str, ...]:
    """Return the two words of a name such as "Al & Bo" that is printed as "Al and Bo", or the reverse. Else none.

    Any two people may be called so, and the project has not listed that spelling as the band's name.
    """
    printed, listed = _PAIR.fullmatch(hit.name), _PAIR.fullmatch(key(band.person.name))
    if printed and listed and printed[0] != listed[0] and printed.groups() == listed.groups():
        return printed.groups()
    return ()


def _is_only_in_longer_names(body: StoryPassage, word: str, meanings: Meanings) -> bool:
    hits = list(islice(find_occurrences(body, word), MAX_COMPARED_OCCURRENCES))
    return bool(hits) and all(check_short_name(body, hit, "first name", meanings) for hit in hits)


def _has_name_among(member: Entry, names: Set[str]) -> bool:
    """Return whether one of the folded names is the member's first name, surname or alias."""
    own_names = [given_name(member.person.name), surname(member.person.name)]
    own_names += [key(alias.text) for alias in member.aliases]
    return not names.isdisjoint(own_names)
