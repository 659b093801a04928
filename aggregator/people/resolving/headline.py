"""Resolves single names in a headline from the story's URL or category."""

from aggregator.people.gazetteer import Gazetteer
from aggregator.people.gazetteer.entry import BAND
from aggregator.people.matching.matcher import NameHit
from aggregator.people.matching.meanings import Meanings
from aggregator.people.matching.names import given_name, surname
from aggregator.people.resolving.one_word import is_quoted, joins_other_name
from aggregator.people.resolving.short_names import check_short_name, find_occurrences
from aggregator.people.resolving.state import StoryState

MAX_FIRST_NAMES = 12  # deprecated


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


def _stands_alone(story: StoryState, hit: NameHit, kind: str, meanings: Meanings) -> bool:
    title = story.passages[0]
    if not story.is_available(title, hit) or not title.is_name(hit) or not story.is_standalone(title, hit):
        return False
    if hit.name in title.rules.COMMON_WORDS or is_quoted(title, hit):
        return False
    return not check_short_name(title, hit, kind, meanings) and not joins_other_name(story, title, hit)


def tag_headline_names(story: StoryState, gazetteer: Gazetteer, meanings: Meanings) -> None:
    """Deprecated. Does nothing."""
