"""Lets the rules for tagged people work for somebody who is not in the gazetteer."""

import re
from collections.abc import Collection, Iterator
from dataclasses import replace

from aggregator.model import Field, Mention, Story, TaggedPerson
from aggregator.people.resolving.roles import TITLE_WEIGHT
from aggregator.people.spelling.fold import fold_story_text, key
from aggregator.people.spelling.nicknames import QUOTED_NICKNAME, remove_nickname

_PREFIX = "name:"  # no id of the gazetteer has a colon
_FIRST_NAME = re.compile(r"\b[A-Z]\w+ $")  # before a surname, which is then a relative's


def unlisted_id(name: str) -> str:
    """Return a temporary id for somebody with this name who is not in the gazetteer. It is never stored."""
    return _PREFIX + key(name)


def tag_unlisted(story: Story, ids: Collection[str]) -> Story:
    """Return the story with a tag and mentions added for each `unlisted_id` among the ids whose name it contains."""
    for person_id in sorted(id for id in ids if id.startswith(_PREFIX)):
        story = tag_printed_name(story, person_id, person_id.removeprefix(_PREFIX))
    return story


def tag_printed_name(story: Story, person_id: str, name: str) -> Story:
    """Return the story with a tag and mentions added under this id, if it contains the name.

    The tag has the spelling that the story uses.
    """
    name = key(name)
    stored = [person for person in story.names if key(person.name) == name]
    salience = stored[0].salience if stored else 0.0
    in_title = [*find_name(name, person_id, "title", story.title)]
    if not in_title and salience > TITLE_WEIGHT:  # the tagger has found the surname there
        surnames = find_name(name.rpartition(" ")[2], person_id, "title", story.title)
        in_title = [found for found in surnames if not _FIRST_NAME.search(story.title, 0, found.start)]
    mentions = (*in_title, *find_name(name, person_id, "body", story.body))
    if not mentions:
        return story
    is_subject = in_title or any(person.role == "about" for person in stored)
    spelling = stored[0].name if stored else remove_nickname(mentions[0].text)
    tag = TaggedPerson(person_id, spelling, "about" if is_subject else "mention", salience)
    others = tuple(person for person in story.names if person not in stored)
    return replace(story, people=(*story.people, tag), mentions=(*story.mentions, *mentions), names=others)


def find_name(name: str, person_id: str, field: Field, text: str) -> Iterator[Mention]:
    """Yield a mention for each place where a text has the name, whatever its case, accents and punctuation.

    The name is found with or without a quoted nickname in it.
    """
    without_nicknames = QUOTED_NICKNAME.sub(lambda nickname: " " * len(nickname[0]), text)  # the offsets stay
    mentions = [*_find_words(name, person_id, field, text, text)]
    if without_nicknames != text:
        mentions += _find_words(name, person_id, field, text, without_nicknames)
    yield from sorted(set(mentions), key=lambda mention: mention.start)


def _find_words(name: str, person_id: str, field: Field, text: str, searched: str) -> Iterator[Mention]:
    """Yield the mentions of a name in *searched*, which is the text, perhaps with some words blanked out."""
    folded, pattern = fold_story_text(searched), " +".join(map(re.escape, key(name).split()))
    for match in re.finditer(rf"\b{pattern}\b", folded.words) if pattern else ():
        start, end = folded.span(*match.span())
        yield Mention(person_id, field, start, end, text[start:end], "printed name", 1.0)
