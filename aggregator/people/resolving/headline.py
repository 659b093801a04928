"""Resolves single names in a headline from the story's URL or category, or from a second, linked name."""

from collections.abc import Iterator
from itertools import combinations

from aggregator.people.gazetteer import Gazetteer
from aggregator.people.gazetteer.entry import BAND
from aggregator.people.matching.matcher import NameHit
from aggregator.people.matching.meanings import Meanings
from aggregator.people.matching.name_tables import HOUSEHOLD_FAME
from aggregator.people.matching.names import given_name, surname
from aggregator.people.resolving.one_word import is_quoted, joins_other_name
from aggregator.people.resolving.passage import StoryPassage
from aggregator.people.resolving.short_names import check_short_name, find_occurrences
from aggregator.people.resolving.state import StoryState

MAX_FIRST_NAMES = 12  # to compare with each other; a real headline has three or four


def tag_headline_names(story: StoryState, gazetteer: Gazetteer, meanings: Meanings) -> None:
    """Tag the first names of a couple ("Julia ... Danny"), unless the headline is about a death or a crime."""
    title, ids_by_name = story.passages[0], meanings.ids_by_first_name
    hits = [
        hit
        for hit in _iter_words(title)
        if hit.name in ids_by_name and _stands_alone(story, hit, "first name", meanings)
    ]
    for left, right in combinations(hits[:MAX_FIRST_NAMES], 2):
        pairs = [
            (left_id, right_id)
            for left_id in ids_by_name[left.name]
            for right_id in ids_by_name[right.name]
            if right_id in gazetteer.linked(left_id)
            and max(gazetteer.entries[left_id].fame, gazetteer.entries[right_id].fame) >= HOUSEHOLD_FAME
        ]
        if (
            len(pairs) == 1
            and story.is_available(title, left)
            and story.is_available(title, right)
            and not story.is_grave
        ):
            left_id, right_id = pairs[0]
            story.add_mention(title, left, (left_id,), "first name of a pair in headline", 0.6)
            story.add_mention(title, right, (right_id,), "first name of a pair in headline", 0.6)


def tag_labelled_people(story: StoryState, gazetteer: Gazetteer, meanings: Meanings) -> None:
    """Tag the single names of `story.labelled_ids`, unless the headline also uses the word for something else."""
    title = story.passages[0]
    for person_id in sorted(story.labelled_ids - story.identified_ids):
        person = gazetteer.person(person_id)
        if BAND in person.occupations:
            continue
        name = person.name
        for word, kind in ((surname(name), "surname"), (given_name(name), "first name")):
            hits = list(find_occurrences(title, word)) if word else []
            if all(_stands_alone(story, hit, kind, meanings) for hit in hits):
                for hit in hits:
                    story.add_mention(title, hit, (person_id,), "full name in the URL or category", 0.8)


def _iter_words(title: StoryPassage) -> Iterator[NameHit]:
    start = 0
    for word in title.text.words.split():
        start = title.text.words.index(word, start)
        yield NameHit(start, start + len(word), word)
        start += len(word)


def _stands_alone(story: StoryState, hit: NameHit, kind: str, meanings: Meanings) -> bool:
    title = story.passages[0]
    if not story.is_available(title, hit) or not title.is_name(hit) or not story.is_standalone(title, hit):
        return False
    if hit.name in title.rules.COMMON_WORDS or is_quoted(title, hit):
        return False
    return not check_short_name(title, hit, kind, meanings) and not joins_other_name(story, title, hit)
