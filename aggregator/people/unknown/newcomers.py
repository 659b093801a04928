"""Names of people who are not in the gazetteer, found by what they are made of and what stands around them."""

import re
from collections.abc import Collection, Iterator
from dataclasses import dataclass, field
from functools import cached_property

from aggregator.model import Mention
from aggregator.people import english
from aggregator.people.matching.matcher import Hit
from aggregator.people.matching.meanings import Meanings
from aggregator.people.resolving.evidence import has_capitals
from aggregator.people.resolving.passage import Passage
from aggregator.people.resolving.reading import Reading
from aggregator.people.resolving.short import occurrences, stranger
from aggregator.people.spelling.fold import key
from aggregator.people.spelling.language import is_foreign_word
from aggregator.people.spelling.vocabulary import SHORTEST, vocabulary
from aggregator.people.unknown import english_names
from aggregator.people.unknown.candidates import Candidate, candidates
from aggregator.people.unknown.slips import Slips
from aggregator.people.unknown.surroundings import PLACE, evidence, refusal

ENOUGH = 2.0  # points from which a name is a person's
SURE = 5.0  # points from which nothing is left to doubt
MOST = 100  # names of one story that are weighed: each costs a few passes over its text
_IN_WORD = re.compile(r"[\w@#./]")  # in front of a part of a longer word, an address or a tag
_GOES_ON = re.compile(r"\w|@|\.\w")
_PERSONAL = frozenset({"age", "occupation or kinship", "a partner", "a player", "speech"})  # what only people have


@dataclass(slots=True)
class _Name:
    """One name with its places, what speaks for it and against it, and where its surname stands alone."""

    words: tuple[str, ...]
    places: list[tuple[Passage, Hit]] = field(default_factory=list)
    points: dict[str, float] = field(default_factory=dict)
    alone: tuple[tuple[Passage, Hit], ...] = ()

    @property
    def given(self) -> str:
        return self.words[0]

    @property
    def surname(self) -> str:
        return next(word for word in reversed(self.words) if word not in english.GENERATIONS)

    def note(self, what: str, points: float) -> None:
        """What speaks for it or against it counts once, at its strongest."""
        if abs(points) > abs(self.points.get(what, 0.0)):
            self.points[what] = points


class Newcomers:
    """Finds the unknown people of one story after another; holds nothing of any story."""

    def __init__(self, meanings: Meanings, settled: frozenset[str] = frozenset()) -> None:
        """settled: folded names about which somebody has decided."""
        self._meanings = meanings
        self._vocabulary = vocabulary(meanings.given)
        self._nobody = self._vocabulary.nobody | settled

    def find(self, story: Reading, authors: Collection[str] = ()) -> tuple[Mention, ...]:
        """All their places, name by name, in full first; `person` is the folded name.

        story: with the known people resolved: their words are nobody else's. authors: who only wrote it.
        """
        taken = story.taken_for_good()
        names: dict[tuple[str, str], _Name] = {}
        for where in reversed(story.passages):
            if where.style == "sentence" or (where.style == "title" and story.is_headline):
                for found in candidates(where, self._vocabulary, taken[where.field]):
                    if taken[where.field].isdisjoint(range(found.start, found.end)):
                        self._gather(where, found, names)
        written = frozenset(key(author) for author in authors)
        kept = [name for name in names.values() if not written & _spellings(name) and self._is_person(name, story)]
        unknown = [name for name in kept if not self._is_misspelt(name, story)]
        return tuple(mention for name in unknown for mention in self._mentions(name, story))

    def _is_misspelt(self, name: _Name, story: Reading) -> bool:
        """Whether the name is a slip of a known person's, whom the story then names."""
        slug = self._slips.meant(" ".join(name.words), story)
        for where, hit in name.places if slug else ():
            story.accept(where, hit, (slug or "",), "misspelt name", 0.6)
        return slug is not None

    @cached_property
    def _slips(self) -> Slips:
        return Slips(self._meanings)

    def _gather(self, where: Passage, found: Candidate, names: dict[tuple[str, str], _Name]) -> None:
        """Note one more place of a name, unless it is a known person's or none of the story's."""
        hit = where.hit(found.start, found.end)
        name = _Name(found.words)
        name = names.get((name.given, name.surname), name)
        if hit.name in self._nobody or self._meanings.of(hit.name) or refusal(where, hit):
            return
        if name.places or len(names) < MOST:
            names[name.given, name.surname] = name
            name.places.append((where, hit))
            for what, points in evidence(where, hit):
                name.note(what, points)

    def _is_person(self, name: _Name, story: Reading) -> bool:
        """Whether enough speaks for it."""
        known, given = self._vocabulary, name.given.split()[0]
        is_told = bool(_PERSONAL & name.points.keys())
        if known.is_given(given) or (story.rules.LANGUAGE != "en" and given in story.rules.FIRST_NAMES):
            name.note("a given name", 2.0)
            name.points.pop(PLACE, None)
        elif known.may_be_given(given) and len(given) >= SHORTEST:
            is_stage_name = given not in known.given and known.is_ordinary(given)  # "Night", "Little"
            name.note("perhaps a given name", 1.0 if is_stage_name else 1.5)
        elif not is_told:
            return False
        if not is_told and (self._is_retold(story) or self._is_words(name, story)):
            return False
        if name.surname in self._meanings.surnames:
            name.note("a known surname", 0.5)
        if known.is_ordinary(name.surname):
            name.note("an ordinary word", -1.0)
        if any(_is_written_small(word, story) for word in (name.given, name.surname)):
            name.note("written small elsewhere", -1.5)
        if len(name.places) > 1:
            name.note("repeated", 0.5)
        name.alone = tuple(self._alone(name, story))
        if name.alone:
            name.note("the surname alone", 0.5 * min(len(name.alone), 2) + 0.5 * known.is_given(given))
        return sum(name.points.values()) >= ENOUGH

    @staticmethod
    def _is_retold(story: Reading) -> bool:
        """Whether the story retells a series, so that its names are mostly those of characters."""
        return bool(story.words & english_names.RECAP_WORDS) and not story.words & english_names.REALITY_SHOW_WORDS

    def _is_words(self, name: _Name, story: Reading) -> bool:
        """Whether the name is made of words of a language that is not English: "Monte Bianco", "Cruz Roja".

        Many surnames are also words ("Cruz", "Becker"). Behind a given name, such a word is a surname.
        """
        rules, is_known = story.rules, name.surname in self._meanings.surnames
        if is_foreign_word(name.given, rules):
            return not is_known or is_foreign_word(name.surname, rules)
        is_surname = is_known and self._vocabulary.is_given(name.given) and name.surname not in rules.PLACES
        return is_foreign_word(name.surname, rules) and not is_surname

    def _alone(self, name: _Name, story: Reading) -> Iterator[tuple[Passage, Hit]]:
        """Where the surname stands for the person, after the name was given in full."""
        held = {(where.field, place) for where, hit in name.places for place in range(hit.start, hit.end)}
        for where in story.passages:
            for hit in occurrences(where, name.surname):
                is_free = (where.field, hit.start) not in held and story.is_free(where, hit)
                if is_free and has_capitals(where, hit) and not stranger(where, hit, "surname", self._meanings):
                    yield where, hit

    def _mentions(self, name: _Name, story: Reading) -> Iterator[Mention]:
        """The places of one name: in full, by the surname, and in a headline where capitals prove nothing."""
        full = name.places[0][1].name
        held = {(where.field, hit.start) for where, hit in name.places}
        again = [
            (where, hit)
            for where in story.passages
            for hit in occurrences(where, full)
            if (where.field, hit.start) not in held and story.is_free(where, hit)
        ]
        rule = ", ".join(name.points)
        confidence = round(min(1.0, sum(name.points.values()) / SURE), 2)
        for where, hit in (*name.places, *again, *name.alone):
            start, end = where.text.span(hit.start, hit.end)
            yield Mention(full, where.field, start, end, where.text.original[start:end], rule, confidence)


def _spellings(name: _Name) -> set[str]:
    return {hit.name for _, hit in name.places}


def _is_written_small(word: str, story: Reading) -> bool:
    """Whether the word stands in small letters somewhere in the body: then its capital may not make it a name."""
    body = story.passages[-1].text.original
    at = body.find(word) if len(word) > 2 else -1
    while at >= 0:
        end = at + len(word)
        if not _IN_WORD.match(body[at - 1 : at]) and not _GOES_ON.match(body, end):
            return True
        at = body.find(word, at + 1)
    return False
