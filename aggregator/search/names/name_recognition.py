"""Recognises people in the words of a query: by an alias, as a couple or a group, or misspelt."""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from functools import cache, cached_property
from itertools import pairwise
from typing import Literal

from aggregator.attribution.outlets import DATA, read_outlets
from aggregator.people import Gazetteer, english
from aggregator.people.facts import is_listed
from aggregator.people.gazetteer.entry import IN_TITLE, Alias
from aggregator.people.matching.meanings import Meanings, get_meanings
from aggregator.people.matching.name_tables import HOUSEHOLD_FAME
from aggregator.people.spelling.fold import key
from aggregator.search.names.name_words import (
    MisspellingIndex,
    candidate_ranges,
    extended_ranges,
    is_given_name,
    is_ordinary,
    looks_like_full_name,
    resembles_name_word,
    stands_apart,
)
from aggregator.utils.wordlists import load_dictionary

MAX_NAME_WORDS = 6  # words of a name
MIN_FAME = 2  # the fame that a person needs to be meant by a single word
MIN_INITIALS = 3  # of a show; "ET" is also a time zone
MAX_NAMESAKES = 4  # people with the same name that are searched for

CAST = "cast"  # a kind of group, and the word that asks for it after the name of a show

IsMisprint = Callable[[str, Sequence[str]], bool]
CountStories = Callable[[Collection[str]], Mapping[str, int]]  # see `namesakes.count_stories`
Kind = Literal["person", "couple", "group", "show"]


@dataclass(frozen=True, slots=True)
class NameMatch:
    """People named by words[start:end] of a query.

    text: these words.
    people: their ids; if several people have the name, all of them.
    kind: for a couple, stories must name both; otherwise any of the people. The name of a show, another work or a place
        means the thing itself; `people` are its cast, if that is known.
    meant: the correct spelling, if the name was misspelt.
    is_sure: False for a word that also has another meaning.
    titles: for a show or its cast, all names of the show.
    """

    start: int
    end: int
    text: str
    people: tuple[str, ...]
    kind: Kind = "person"
    meant: str = ""
    is_sure: bool = True
    titles: tuple[str, ...] = ()

    def overlaps(self, other: NameMatch) -> bool:
        """Return whether the two matches have a word in common."""
        return self.start < other.end and other.start < self.end


class NameRecogniser:
    """Recognises the people of a gazetteer in what users type."""

    def __init__(self, gazetteer: Gazetteer) -> None:
        self._gazetteer = gazetteer

    def find_names(self, words: Sequence[str]) -> tuple[NameMatch, ...]:
        """Return the names of people in the words, in order and without overlap.

        Of several that start at one word, the longest wins. An ambiguous name counts as sure if the query has nothing
        else, or if the other words support it.
        """
        forms = [_normalise(word) for word in words]
        matches = [match for match in self._scan(words, forms) if match.people]
        return tuple(self._disambiguate(match, forms, matches) for match in matches)

    def find_works(self, words: Sequence[str]) -> list[NameMatch]:
        """Return the multi-word names that the gazetteer lists as not being people, such as works and places."""
        return [match for match in self._scan(words, [_normalise(word) for word in words]) if not match.people]

    def _scan(self, words: Sequence[str], forms: Sequence[str]) -> Iterator[NameMatch]:
        position = 0
        while position < len(words):
            end, match = self._longest_match(words, forms, position)
            if match and match.titles and match.people and CAST in forms[end : end + 1]:
                end += 1
                match = replace(match, end=end, text=_join_words(words[position:end]), kind="group", is_sure=True)
            if match:
                yield match
            position = end

    def find_misspelt_names(
        self,
        words: Sequence[str],
        is_indexed: Callable[[str], bool],
        is_misprint: IsMisprint = lambda *_: False,
        count_stories: CountStories | None = None,
    ) -> tuple[NameMatch, ...]:
        """Return the names in the words, including misspelt ones.

        is_indexed: tells whether any story has a word or a phrase. What stories print is not corrected, unless
        swapped letters have turned a word of a full name into one that nobody is called, as happens to outlets too.
        is_misprint: tells whether stories print a full name by mistake for the person with these ids.
        count_stories: with it, people who have stories come first, and their misspelt name may contain somebody else's.
        """
        exact = self.find_names(words)
        forms = [_normalise(word) for word in words]
        full_names = [(match.start, match.end) for match in exact if match.end - match.start > 1]
        fixed = {*range(start, end) for start, end in full_names}
        sure = {match.start for match in exact if match.is_sure}
        extended = list(extended_ranges(forms, full_names)) if count_stories else []
        guesses: list[NameMatch] = []
        for start, end in (*extended, *candidate_ranges(forms, fixed, sure)):
            is_free = all(end <= guess.start or start >= guess.end for guess in guesses)
            if not is_free or (end - start == 1 and is_indexed(words[start])):
                continue
            corrections = list(self._list_corrections(words, start, end))
            guess = _choose_correction(corrections, count_stories, needs_stories=(start, end) in extended)
            if guess is None:
                continue
            ids = [*self.ids(slug) for slug in guess.people]
            if end - start == 1 or self._is_slip(guess) or not is_indexed(guess.text) or is_misprint(guess.text, ids):
                guesses.append(guess)
        remaining = (match for match in exact if not any(map(match.overlaps, guesses)))
        return tuple(sorted((*remaining, *guesses), key=lambda match: match.start))

    def find_unknown_names(self, words: Sequence[str], matches: Sequence[NameMatch]) -> Iterator[NameMatch]:
        """Yield the pairs of a first name and a surname that mean nobody in the gazetteer.

        Their `people` are empty.
        matches: the known names in the words.
        """
        forms = [_normalise(word) for word in words]
        taken = {*range(match.start, match.end) for match in matches if match.is_sure}
        possible = {*range(match.start, match.end) for match in matches}
        for start, (first, last) in enumerate(pairwise(forms)):
            pair = {start, start + 1}
            if pair & taken or pair <= possible or self._meanings.of(f"{first} {last}"):
                continue
            is_capitalised = words[start].istitle() and words[start + 1].istitle()
            is_surname = last in self._meanings.surnames or (is_capitalised and start not in possible)
            if is_given_name(first) and is_surname and not is_ordinary(first) and not is_ordinary(last):
                taken |= pair
                yield NameMatch(start, start + 2, _join_words(words[start : start + 2]), ())

    def take_for(self, name: str, text: str) -> NameMatch | None:
        """Return a sure match that reads *text* as the normalised *name*, or None if that name is unknown."""
        match = self._look_up(name, 0, len(text.split()), text)
        if match is None:
            return None
        main_names = set(map(self.name, match.people)) if match.kind == "person" else set()
        meant = main_names.pop() if len(main_names) == 1 else name
        return replace(match, meant=meant, is_sure=True)

    def has_person(self, words: Sequence[str]) -> bool:
        """Return whether the words are a name of people, or contain such a name of several words.

        A one-word name among other words doesn't count, because "Odessa in Paris" may be a title.
        """
        people = (match for match in self.find_names(words) if match.is_sure and match.kind != "show")
        return any(match.end - match.start > 1 or len(words) == 1 for match in people)

    def is_unknown_name(self, text: str) -> bool:
        """Return whether the whole text is a first name and a surname that mean nobody in the gazetteer."""
        words = text.split()
        return len(words) == 2 and any(self.find_unknown_names(words, self.find_names(words)))

    def may_be_full_name(self, text: str) -> bool:
        """Return whether an item in a list of names may be a full name, misspelt or with an unknown first name."""
        words = text.split()
        if not any(match.is_sure for match in self.find_names(words)):
            return looks_like_full_name(words, self._meanings.surnames)
        misspelt = self.find_misspelt_names(words, is_indexed=lambda _: False)
        return any(match.end - match.start == len(words) for match in misspelt)

    def is_unknown_word(self, text: str) -> bool:
        """Return whether the text is one word that may be the whole name of somebody who is not in the gazetteer.

        An ordinary word is not, and neither is a part of a listed name or a misspelling of one.
        """
        word = key(text)
        if len(text.split()) != 1 or not any(map(str.isalpha, word)):
            return False
        if is_ordinary(word) or word in load_dictionary() or word in self._gazetteer.ignored_names:
            return False
        if resembles_name_word(word, self._gazetteer.ids_by_name):
            return False
        return not self.find_misspelt_names(word.split()[:MAX_NAME_WORDS], is_indexed=lambda _: False)

    def name(self, slug: str) -> str:
        """Return the name of the person with this id."""
        return self._gazetteer.person(slug).name

    def occupations(self, slug: str) -> tuple[str, ...]:
        """Return the occupations of the person with this id."""
        return self._gazetteer.person(slug).occupations

    def ids(self, slug: str) -> tuple[str, ...]:
        """Return the ids with which stories about a person may be tagged."""
        return self._gazetteer.ids(slug)

    @cached_property
    def _meanings(self) -> Meanings:
        return get_meanings(self._gazetteer)

    def _longest_match(self, words: Sequence[str], forms: Sequence[str], position: int) -> tuple[int, NameMatch | None]:
        for end in range(min(position + MAX_NAME_WORDS, len(words)), position, -1):
            if not forms[position] or not forms[end - 1]:  # "&"
                continue
            name, text = " ".join(filter(None, forms[position:end])), _join_words(words[position:end])
            match = self._look_up(name, position, end, text)
            if end - position > 1 and any(not meaning.people for meaning in self._meanings.of(name)):
                return end, match if match and match.titles else NameMatch(position, end, text, (), "show")
            if match and not self._splits_longer_name(match, words, forms):
                return end, match
        return position + 1, None

    def _splits_longer_name(self, match: NameMatch, words: Sequence[str], forms: Sequence[str]) -> bool:
        """Return whether reading two first names as a couple would cut into a longer name ("zora milo vance")."""
        return (
            match.kind == "couple"
            and match.end - match.start == 2
            and self._longest_match(words, forms, match.end - 1)[0] > match.end
        )

    def _look_up(self, name: str, start: int, end: int, text: str) -> NameMatch | None:
        """Return a match for the person, couple, group or show that a normalised name means, or None."""
        if name in english.FUNCTION_WORDS or not name:
            return None
        for meaning in self._meanings.of(name):
            if meaning.rule == "couple":
                return NameMatch(start, end, text, meaning.people, "couple")
        members, titles = self._groups.get(name) or self._groups.get(f"the {name}") or ((), ())
        namesakes = self._best_known(name, is_word=" " not in name)
        if namesakes and not (members and members[0] in namesakes):
            return NameMatch(start, end, text, namesakes, is_sure=self._is_sure(name, namesakes))
        if titles:
            is_sure = " " in name or not is_ordinary(name)
            return NameMatch(start, end, text, members, "show", is_sure=is_sure, titles=titles)
        if members:
            return NameMatch(start, end, text, members, "group", is_sure=not is_ordinary(name))
        first, *between, last = name.split() if " " in name else (name, "")
        if set(between) <= english.AND and (pair := self._meanings.pairs.get((first, last))):
            return NameMatch(start, end, text, pair, "couple")
        if family := self._meanings.families.get(name.removeprefix("the ")):
            return NameMatch(start, end, text, family, "group")
        famous = self._meanings.find_by_headline_name(name)
        return NameMatch(start, end, text, (famous,), is_sure=False) if famous else None

    def _best_known(self, name: str, is_word: bool) -> tuple[str, ...]:
        """Return the ids of the best known people with this name. For a single word, they must be well known."""
        fame = {slug: self._gazetteer.entries[slug].fame for slug in self._meanings.find_ids(name)}
        if is_word:
            best = max(fame.values(), default=0)
            return tuple(slug for slug in fame if fame[slug] == best >= MIN_FAME)[:MAX_NAMESAKES]
        return tuple(fame)[:MAX_NAMESAKES]

    def _is_sure(self, name: str, namesakes: Sequence[str]) -> bool:
        if " " in name:
            fame = max(self._gazetteer.entries[slug].fame for slug in namesakes)
            return fame >= HOUSEHOLD_FAME or name.split()[0] not in english.FUNCTION_WORDS or not is_ordinary(name)
        return not is_ordinary(name) and any(not alias.needs for alias in self._aliases(name, namesakes))

    def _aliases(self, name: str, namesakes: Sequence[str]) -> Iterator[Alias]:
        for slug in namesakes:
            yield from (alias for alias in self._gazetteer.entries[slug].aliases if key(alias.text) == name)

    def _disambiguate(self, match: NameMatch, forms: Sequence[str], matches: Sequence[NameMatch]) -> NameMatch:
        """Return the match, marked as sure if it is the whole query or if its context supports it.

        Another name, a topic or the neighbouring words may support it.
        """
        if match.is_sure:
            return match
        others = {form for position, form in enumerate(forms) if not match.start <= position < match.end}
        near = {slug for person in match.people for slug in (person, *self._gazetteer.linked(person))}
        needs = self._required_topics(match, forms)
        topics = set().union(*(english.TOPICS.get(need, frozenset()) for need in needs))
        is_supported = any(
            near & set(other.people) or (topics and needs & self._required_topics(other, forms))
            for other in matches
            if other is not match
        )
        is_alone = others <= english.FUNCTION_WORDS
        is_sure = is_alone or is_supported or bool(topics & others) or self._is_short_form(match, forms, needs)
        return replace(match, is_sure=is_sure)

    def _is_short_form(self, match: NameMatch, forms: Sequence[str], needs: set[str]) -> bool:
        """Return whether a first name or surname stands for a well-known person, as in "selena divorce"."""
        name = forms[match.start]
        is_name = match.kind == "person" and match.end - match.start == 1 and not is_ordinary(name)
        is_star = (
            is_given_name(name) or max(self._gazetteer.entries[slug].fame for slug in match.people) >= HOUSEHOLD_FAME
        )
        return is_name and (not needs or IN_TITLE in needs or is_star) and stands_apart(forms, match.start)

    def _required_topics(self, match: NameMatch, forms: Sequence[str]) -> set[str]:
        """Return the topics that must appear near an ambiguous name for it to mean the matched people."""
        name = " ".join(forms[match.start : match.end])
        return {*alias.needs for alias in self._aliases(name, match.people)}

    def _is_slip(self, guess: NameMatch) -> bool:
        typed = key(guess.text)
        is_possible_name = all(is_given_name(word) or word in self._meanings.surnames for word in typed.split())
        return sorted(typed) == sorted(key(guess.meant)) and not is_possible_name

    def _list_corrections(self, words: Sequence[str], start: int, end: int) -> Iterator[NameMatch]:
        """Yield matches for the known names of which these words may be a misspelling, the most similar first."""
        typed, text = " ".join(filter(None, map(_normalise, words[start:end]))), _join_words(words[start:end])
        if not typed:
            return
        if slug := self._meanings.find_by_unspaced_name(typed):  # "zoraquill"
            yield NameMatch(start, end, text, (slug,), meant=self.name(slug))
            return
        for spelling in self._misspellings[end - start > 1].find(typed):
            match = self.take_for(spelling, text)
            if match and not self._may_suggest(match):
                return  # a less similar name is hardly meant
            if match:
                yield replace(match, start=start, end=end)

    def _may_suggest(self, match: NameMatch) -> bool:
        """Return False for a name that only minors and private people have."""
        today = datetime.now(UTC).date()
        return match.kind != "person" or any(is_listed(self._gazetteer, slug, today) for slug in match.people)

    @cached_property
    def _misspellings(self) -> tuple[MisspellingIndex, MisspellingIndex]:
        """One index for names of one word, and one for longer names."""
        return MisspellingIndex(self._meanings.one_word_names.decode().splitlines()), MisspellingIndex(
            self._meanings.multi_word_names.decode().splitlines()
        )

    @cached_property
    def _groups(self) -> dict[str, tuple[tuple[str, ...], tuple[str, ...]]]:
        """By normalised name: the ids of a group's own entry and its members, and for a cast the names of its show."""
        groups: dict[str, tuple[tuple[str, ...], tuple[str, ...]]] = {
            key(name): ((), names) for names in _shows_with_initials() for name in names
        }
        for group in self._gazetteer.groups:
            ids = (group.id, *group.members) if group.id in self._gazetteer.entries else group.members
            names = tuple(alias.text for alias in group.aliases if not alias.needs)
            groups |= dict.fromkeys(map(key, names), (ids, names if group.kind == CAST else ()))
        return groups


def apply_guesses(
    guesses: Sequence[NameMatch], words: Sequence[str], matches: Sequence[NameMatch]
) -> tuple[NameMatch, ...]:
    """Return the matches with each guess added wherever the words have its text, replacing those that it overlaps."""
    placed: list[NameMatch] = []
    for guess in guesses:
        size = len(guess.text.split())
        for start in range(len(words) - size + 1):
            match = replace(guess, start=start, end=start + size)
            if _join_words(words[start : match.end]) == guess.text and not any(map(match.overlaps, placed)):
                placed.append(match)
    return (*placed, *(match for match in matches if not any(map(match.overlaps, placed))))


def _choose_correction(
    corrections: Sequence[NameMatch], count_stories: CountStories | None, *, needs_stories: bool
) -> NameMatch | None:
    """Return the first correction whose people have stories, or else the first of all.

    A show that comes first is not replaced by a later correction.
    needs_stories: accept only people who have stories, and return None if there are none.
    """
    best = next(iter(corrections), None)
    if best is None or count_stories is None:
        return best
    ids = {*correction.people for correction in corrections}
    if not needs_stories and (best.kind == "show" or ids.issubset(best.people)):
        return best
    counts = count_stories(ids)
    with_stories = (match for match in corrections if match.kind != "show" and counts.keys() & match.people)
    return next(with_stories, None if needs_stories else best)


@cache
def _shows_with_initials() -> list[tuple[str, str]]:
    """Return the name and initials of each show that has its initials as an alias.

    A show's other aliases are meant for credits. They may be ordinary words, its host, or another of their shows.
    """
    shows = []
    for show in read_outlets(DATA / "programmes.csv"):
        initials = "".join(word[0] for word in show.name.split()).upper()
        if len(initials) >= MIN_INITIALS and any(name.text == initials for name in show.names):
            shows.append((show.name, initials))
    return shows


def _normalise(word: str) -> str:
    return key(_strip_possessive(word))


def _strip_possessive(word: str) -> str:
    """Return a word of a query without its possessive ending."""
    plain = word.replace("’", "'")
    return word[:-2] if plain.lower().endswith("'s") else plain.removesuffix("'")


def _join_words(words: Sequence[str]) -> str:
    return " ".join((*words[:-1], _strip_possessive(words[-1])))
