"""Finds the people who are only the background of a story, because its headline says that it is somebody else's."""

import re
from collections import Counter
from collections.abc import Iterable, Sequence, Set
from functools import partial

from aggregator.happenings.detect import MAX_TITLE_CHARS, detect_happenings
from aggregator.happenings.patterns import section_pattern
from aggregator.happenings.rules import OF_COUPLES, OF_OPPONENTS
from aggregator.model import Mention
from aggregator.people.english import FUNCTION_WORDS, KINSHIP, STATED_OCCUPATIONS, TITLES
from aggregator.people.gazetteer import Gazetteer
from aggregator.people.gazetteer.entry import ROMANTIC_KINDS
from aggregator.people.spelling.fold import key

MAX_INTRODUCTION_CHARS = 60  # before a name: "her husband, the film director"
MIN_LEADING_MENTIONS = 6  # in a short text, an aside is enough to make somebody the most named

_NAME = "_"  # stands for each name in a headline
_PERSON_SECTIONS = ("other person", "partner", "described person")
# A word, unless a name follows it and so says who is meant: "and husband NAME".
_WORD_WITHOUT_NAME = re.compile(rf"\b[^\W\d_]+\b(?! {_NAME})")
_pattern = partial(section_pattern, "grammar.txt")


def find_background_people(
    candidates: Set[str], title: str, body: str, mentions: Sequence[Mention], gazetteer: Gazetteer
) -> set[str]:
    """Return the candidates whom an English headline neither names nor points to, if it names a listed person.

    Whoever the text names most, and often, is never background.

    candidates: values of `Mention.person`. mentions: those of listed and of unlisted people.
    """
    title_mentions = [mention for mention in mentions if mention.field == "title"]
    in_title = {mention.person for mention in title_mentions}
    listed_ids = {person for person in in_title if person in gazetteer.entries}
    if candidates <= in_title or not listed_ids or len(title) > MAX_TITLE_CHARS:
        return set()

    headline = _mask_names(title, title_mentions)
    happenings = set(detect_happenings(title))
    has_two_sides = happenings & OF_OPPONENTS or _pattern("two sides").search(headline)
    if _describes_somebody(headline) or (has_two_sides and len(in_title) == 1):
        return set()

    background = set(candidates) - in_title - _find_most_named(mentions)
    their_mentions = [mention for mention in mentions if mention.person in background]
    background -= _find_partly_named(headline, their_mentions)
    for person_id in listed_ids:
        background -= gazetteer.members(person_id)
        background -= {group.id for group in gazetteer.groups_of(person_id)}
    if happenings & OF_COUPLES or _pattern("relationship").search(headline):
        is_split = "split" in happenings
        background -= _find_listed_partners(listed_ids, gazetteer, is_split)
        background -= _find_stated_partners(body, their_mentions, is_split)
    return background


def _find_most_named(mentions: Iterable[Mention]) -> set[str]:
    """Return those whom the body names at least as often as anybody else, and at least MIN_LEADING_MENTIONS times.

    Such a person usually takes part in the news, as the one who is interviewed does. Sometimes it is only a relative
    whom the outlet likes to write about, but a needless alert does less harm than a missing one.
    """
    counts = Counter(mention.person for mention in mentions if mention.field == "body")
    needed = max([MIN_LEADING_MENTIONS, *counts.values()])
    return {person for person, count in counts.items() if count >= needed}


def _mask_names(title: str, mentions: Iterable[Mention]) -> str:
    """Return the title in lower case, with each name replaced by `_NAME`."""
    characters = list(title.replace("’", "'"))
    for mention in mentions:
        characters[mention.start : mention.end] = _NAME * (mention.end - mention.start)
    return re.sub(f"{_NAME}+", _NAME, "".join(characters)).lower()


def _describes_somebody(headline: str) -> bool:
    """Return whether the headline has a noun for a person whom it doesn't name, like "NAME's sister" or "soap star"."""
    literal_text = _pattern("nobody in particular").sub("", headline)
    return any(map(_is_person_noun, _WORD_WITHOUT_NAME.findall(literal_text)))


def _is_person_noun(word: str) -> bool:
    if word in KINSHIP or word in STATED_OCCUPATIONS:
        return True
    return any(_pattern(section).fullmatch(word) for section in _PERSON_SECTIONS)


def _find_partly_named(headline: str, mentions: Iterable[Mention]) -> set[str]:
    """Return those with a word of their name in the headline, where it was too little for a mention."""
    words = set(key(headline).split())
    words |= {word.removesuffix("s") for word in words}  # "the Quills"
    name_words = {word for word in words - FUNCTION_WORDS - TITLES if len(word) > 1}
    return {mention.person for mention in mentions if not name_words.isdisjoint(key(mention.text).split())}


def _find_listed_partners(person_ids: Iterable[str], gazetteer: Gazetteer, with_former: bool) -> set[str]:
    """Return the partners and spouses that the gazetteer lists for these people."""
    partners = set()
    for person_id in person_ids:
        for other_id in gazetteer.linked(person_id):
            link = gazetteer.link(person_id, other_id)
            if link and link.kind in ROMANTIC_KINDS and (with_former or not link.is_over):
                partners.add(other_id)
    return partners


def _find_stated_partners(body: str, mentions: Iterable[Mention], with_former: bool) -> set[str]:
    """Return those whom the body introduces as a partner: "her husband NAME", "is engaged to NAME"."""
    partners, former_partners = set(), set()
    for mention in mentions:
        start = max(0, mention.start - MAX_INTRODUCTION_CHARS)
        introduction = body[start : mention.start].rstrip().lower()
        if _pattern("before a former partner").search(introduction):
            former_partners.add(mention.person)
        elif _pattern("before a partner").search(introduction):
            partners.add(mention.person)
    return partners | former_partners if with_former else partners - former_partners
