"""Who the names in a story are: full names first, then what they make certain."""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace
from typing import NamedTuple

from aggregator.model import Field, Mention
from aggregator.people.asides import picture_credits
from aggregator.people.gazetteer import Gazetteer
from aggregator.people.matching.matcher import Hit, Matcher
from aggregator.people.matching.meanings import HOUSEHOLD, Meaning, Meanings
from aggregator.people.matching.names import surname
from aggregator.people.matching.spellings import load
from aggregator.people.resolving.bands import bystanding
from aggregator.people.resolving.composed import families, family_names, joined, nicknamed, pairs, peers, shared, tags
from aggregator.people.resolving.context import weight
from aggregator.people.resolving.evidence import SMALL, has_capitals, may_be_name, part_of_name, refusal
from aggregator.people.resolving.headline import headline_names
from aggregator.people.resolving.household import household_names
from aggregator.people.resolving.kin import family_mentions, is_kin, kin_mentions
from aggregator.people.resolving.passage import Passage, passage
from aggregator.people.resolving.reading import LONGER, NAMESAKE, STRANGER, Reading, Rejected
from aggregator.people.resolving.short import occurrences, short_mentions
from aggregator.people.resolving.strangers import is_stranger
from aggregator.people.spelling.fold import fold, key
from aggregator.people.spelling.language import SAMPLE_CHARS, guess_language, rules_of
from aggregator.people.spelling.vocabulary import vocabulary
from aggregator.people.unknown.newcomers import Newcomers


class _Found(NamedTuple):
    passage: Passage
    hit: Hit
    meanings: tuple[Meaning, ...]


class Resolution:
    """Resolves one story after another against a gazetteer; holds nothing of any story."""

    def __init__(self, gazetteer: Gazetteer) -> None:
        self._gazetteer = gazetteer
        load(gazetteer)
        self._meanings = Meanings(gazetteer)
        self._matcher = Matcher(forms=self._meanings.forms, has_possessives=True)
        self._vocabulary = vocabulary(self._meanings.given)
        self._newcomers = Newcomers(self._meanings, gazetteer.settled)

    def resolve(
        self, title: str, body: str, language: str | None = None, authors: Collection[str] = (), is_extra: bool = False
    ) -> tuple[tuple[Mention, ...], tuple[Rejected, ...], tuple[Mention, ...]]:
        """The people in a story, mention by mention in its order; the names that are not; and unknown people.

        authors: names that may stand in the text and are not of the story. is_extra: *body* is `Story.extra_text`,
        in which captions count as well.
        """
        rules = rules_of(language or guess_language(title or body, self._languages(title or body)))
        passages = (passage("title", title, rules), passage("body", body, rules))
        if is_extra:
            passages = (passages[0], replace(passages[1], asides=picture_credits(body, rules)))
        story = Reading(passages, rules)
        found = [
            _Found(p, hit, meanings)
            for p in passages
            for hit in self._matcher.hits(p.text, rules.GENITIVE)
            if (meanings := self._meanings.of(hit.name, rules.LANGUAGE))
        ]
        nicknamed(story, self._meanings)
        peers(story, self._meanings)
        if rules.LANGUAGE != "en":  # there a family has the same name as one of its members: "los Beckham"
            family_names(story, self._meanings)
        self._refuse_strangers(found, story)
        pending = [name for name in found if not self._settle(name, story)]
        # What one alias settles may settle another one: two rounds reach everybody but chains of chains.
        pending = [name for name in pending if not self._settle_ambiguous(name, story)]
        for name in pending:
            if not self._settle_ambiguous(name, story):
                story.reject(name.passage, name.hit, _lacks(name), _candidates(name))
        self._complete(story)
        unknown = self._newcomers.find(story, authors)
        return *story.result(bystanding(story, self._gazetteer)), unknown

    def _languages(self, text: str) -> Iterator[str]:
        """The languages of the names at the beginning of a text, for each name that only the press of some uses."""
        for hit in self._matcher.hits(fold(text[:SAMPLE_CHARS])):
            yield from self._meanings.languages(hit.name)

    def _refuse_strangers(self, found: Iterable[_Found], story: Reading) -> None:
        """Reject all names of those whom title or body introduce, the first time, as somebody else."""
        seen: set[tuple[Field, str]] = set()
        strangers: set[str] = set()
        for name in found:
            place = (name.passage.field, name.hit.name)
            if not has_capitals(name.passage, name.hit):
                continue
            if place not in seen and all(self._is_stranger(name, m, story) for m in name.meanings if m.people):
                strangers.add(name.hit.name)
            seen.add(place)
        for name in found:
            if name.hit.name in strangers and name.meanings[0].people:
                story.reject(name.passage, name.hit, NAMESAKE, _candidates(name))

    def _is_stranger(self, name: _Found, meaning: Meaning, story: Reading) -> bool:
        where, hit = name.passage, name.hit
        entries = [self._gazetteer.entries[slug] for slug in meaning.people]
        trades = frozenset(trade for entry in entries for trade in entry.person.occupations)
        fame = max(entry.fame for entry in entries)
        is_little_known = " " not in hit.name and (fame < HOUSEHOLD or len(entries) > 1)
        if is_little_known and part_of_name(where, hit, self._meanings.given) in (STRANGER, LONGER):
            return True
        is_surname = any(surname(entry.person.name) == hit.name for entry in entries)
        if is_little_known and is_surname and self._has_unknown_first_name(where, hit):
            return True
        return is_stranger(where, hit, trades, 1 if story.is_civic else fame)

    def _has_unknown_first_name(self, where: Passage, hit: Hit) -> bool:
        """Whether the word in front of a surname can only be somebody's first name: "Otokar Marble"."""
        begin, end = where.word_before(hit.start)
        word = where.text.words[begin:end]
        is_name = where.style == "sentence" and where.gap(end, hit.start) == " " and where.is_capital(begin)
        return is_name and not (
            where.starts_sentence(begin) or self._vocabulary.is_ordinary(word) or word in where.rules.COMMON_WORDS
        )

    def _is_own(self, name: _Found, meaning: Meaning) -> bool:
        """Whether the word behind a name is one of the same person's: "President Xi" of "President Xi Jinping".

        The surname of a husband or a wife may be added to one's own: "Zelda Quarrymoor-Vantongeren".
        """
        begin, end = name.passage.word_after(name.hit.end)
        after = name.passage.text.words[begin:end]
        entries = (self._gazetteer.entries[slug] for slug in meaning.people)
        linked = (other for slug in meaning.people for other in self._gazetteer.linked(slug))
        return any(after in key(alias.text).split() for entry in entries for alias in entry.aliases) or any(
            after == surname(self._gazetteer.person(other).name) for other in linked
        )

    def _complete(self, story: Reading) -> None:
        """Find whom the names so far make certain."""
        tags(story, self._meanings)
        together = joined(story)
        pairs(story, self._gazetteer, self._meanings, together)
        shared(story, self._gazetteer, self._meanings, together)
        families(story, self._gazetteer, self._meanings)
        short_mentions(story, self._gazetteer, self._meanings)
        family_names(story, self._meanings)
        kin_mentions(story, self._gazetteer, self._meanings)
        family_mentions(story, self._gazetteer, self._meanings)
        if story.is_headline:
            headline_names(story, self._gazetteer, self._meanings)
        else:
            household_names(story, self._gazetteer, self._meanings)

    def _settle(self, name: _Found, story: Reading) -> bool:
        """Whether the name needs nothing but itself, and so is decided, one way or the other."""
        if not story.is_free(name.passage, name.hit):
            if aside := name.passage.aside_at(name.hit.start):
                story.reject(name.passage, name.hit, aside, _candidates(name))
            return True
        if all(meaning.people for meaning in name.meanings) and not may_be_name(name.passage, name.hit):
            story.reject(name.passage, name.hit, SMALL, _candidates(name))
            return True
        plain = [meaning for meaning in name.meanings if not meaning.needs and not meaning.is_common]
        if len(plain) < len(name.meanings) or is_kin(name.passage, name.hit):
            return False
        meaning = plain[0]
        if meaning.people:
            self._decide(name, meaning, story)
        else:
            story.reject(name.passage, name.hit, meaning.rule)
        return True

    def _settle_ambiguous(self, name: _Found, story: Reading) -> bool:
        """Whether what stands around the name decides it."""
        weights = {m: weight(m, name.passage, name.hit, story, self._gazetteer) for m in name.meanings}
        best = max(weights.values())
        chosen = [meaning for meaning, much in weights.items() if much == best]
        if best <= 0 or len(chosen) > 1:
            return False
        self._decide(name, chosen[0], story)
        return True

    def _decide(self, name: _Found, meaning: Meaning, story: Reading) -> None:
        """Accept one meaning of a name, unless something speaks against it."""
        trades = tuple(o for slug in meaning.people for o in self._gazetteer.entries[slug].person.occupations)
        why = refusal(name.passage, name.hit, trades, self._meanings.given)
        if why == LONGER and self._is_own(name, meaning):
            why = None
        if meaning.is_acronym and not name.passage.text.lies_in_original(name.hit.start, name.hit.end).isupper():
            why = "not in capitals"
        if not why and _is_longer_elsewhere(name.passage, name.hit):
            why = LONGER
        if why:
            story.reject(name.passage, name.hit, why, meaning.people)
        else:
            story.accept(name.passage, name.hit, meaning.people, meaning.rule, meaning.confidence)


def _is_longer_elsewhere(where: Passage, hit: Hit) -> bool:
    """Whether a sentence shows that the word behind a name in a heading, where all have capitals, belongs to it."""
    begin, end = where.word_after(hit.end)
    is_joined = where.gap(hit.end, begin) == " " and where.is_capital(begin)
    if " " in hit.name or not is_joined or not where.is_heading(begin):
        return False
    together = occurrences(where, f"{hit.name} {where.text.words[begin:end]}")
    return any(where.is_capital(other.end - (end - begin)) and not where.is_heading(other.start) for other in together)


def _candidates(name: _Found) -> tuple[str, ...]:
    return tuple(dict.fromkeys(slug for meaning in name.meanings for slug in meaning.people))


def _lacks(name: _Found) -> str:
    """What an ambiguous name still needs; a name that nothing tells apart is open."""
    needs = sorted({need for meaning in name.meanings for need in meaning.needs})
    if all(meaning.is_common for meaning in name.meanings):
        return f"a common name: needs {' or '.join(needs) or 'somebody known'}"
    return f"ambiguous: needs {' or '.join(needs)}"
