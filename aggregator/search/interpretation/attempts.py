"""Interprets a parsed query: first strictly, then more and more loosely."""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache, cached_property, partial
from typing import NamedTuple

from aggregator.index import Index, Search
from aggregator.index.query.analysis import split_words
from aggregator.index.query.fields import Lookup
from aggregator.index.query.nodes import And, Exact, Node, Not, Or, Words, all_of, any_of, conditions, flatten
from aggregator.index.query.parser import MAX_QUERY_CHARS, MAX_TERMS, ParsedQuery
from aggregator.people import Gazetteer
from aggregator.people.spelling.fold import key
from aggregator.search.interpretation.interpreting import IsIndexed, interpret_query, interpret_without_words
from aggregator.search.interpretation.offers import complete_name
from aggregator.search.interpretation.own_news import find_unlisted, prefer_own_news
from aggregator.search.interpretation.parsing import (
    extract_author,
    extract_language,
    extract_outlet,
    parse_alternatives,
    parse_with_time,
    parse_words,
)
from aggregator.search.interpretation.plan import Plan
from aggregator.search.interpretation.scoring import match_word
from aggregator.search.interpretation.word_corrections import find_word_corrections, replace_words
from aggregator.search.meaning import Interpretation
from aggregator.search.names.dropped_names import find_dropped_names
from aggregator.search.names.lookup import remove_possessive
from aggregator.search.names.name_recognition import MAX_NAME_WORDS, NameMatch, NameRecogniser
from aggregator.search.names.name_words import is_ordinary
from aggregator.search.names.namesakes import count_stories
from aggregator.search.names.surnames import keep_names_apart
from aggregator.search.names.typed_names import find_tags, spell_out_tag
from aggregator.search.sites import map_names_to_sites
from aggregator.search.top_events import asks_for_period
from aggregator.search.words.common_words import find_corrections
from aggregator.search.words.own_synonyms import NO_SYNONYMS, OwnSynonyms
from aggregator.search.words.times import split_time
from aggregator.utils.named_times import IN_OPTION

ENOUGH_HITS = 10  # with fewer complete matches, looser interpretations are tried
MAX_CORRECTED_NAMES = 20  # unknown ones; each takes a dozen clauses, and a search server may allow only 1,024
MAX_MISPRINT_SHARE = 0.2  # of a person's stories; a name that more of them print is somebody else's


@dataclass(frozen=True, slots=True)
class Attempt:
    """One way to run a query. If `is_partial` is true, a story needs only some of the query's parts."""

    meaning: Interpretation
    node: Node
    parsed: ParsedQuery
    is_partial: bool = False


class _OutletNames(NamedTuple):
    """The sites that each name of an outlet stands for, as they were when the index had this change token."""

    change_token: str
    sites_by_name: Mapping[str, Sequence[str]]


class Interpreter:
    """Turns the plan of a search into the attempts that the searcher runs until one finds enough.

    guesses_words: whether a hashtag or half a name may mean a person, and the stories may decide a correction.
    synonyms: returns the project's own, as they are now.
    """

    def __init__(
        self,
        index: Index,
        gazetteer: Callable[[], Gazetteer],
        lookup: Lookup,
        *,
        guesses_words: bool = True,
        synonyms: Callable[[], OwnSynonyms] = lambda: NO_SYNONYMS,
    ) -> None:
        self._index = index
        self._gazetteer = gazetteer
        self._lookup = lookup
        self._guesses_words = guesses_words
        self._synonyms = synonyms
        self._outlet_names = _OutletNames("", {})

    @cached_property
    def names(self) -> NameRecogniser:
        return NameRecogniser(self._gazetteer())

    def strict_attempt(self, plan: Plan) -> Attempt:
        """Return the first attempt, which takes the query as it is written."""
        parsed = plan.query.parsed
        meaning = Interpretation(parsed.node) if plan.request.is_literal else self._interpret(parsed, plan)
        return Attempt(meaning, meaning.node, parsed)

    def looser_attempts(
        self, strict: Interpretation, plan: Plan, count: Callable[[Interpretation], int]
    ) -> Iterator[Attempt]:
        """Yield the attempts to run if the strict one finds too little. Each is only worked out when it is needed.

        If the strict one finds nothing, the query may mean something else: its last words may be a time, or some may
        be a filter. Such a reading is the only attempt. Otherwise spellings are corrected. If that finds nothing
        either, the words may be half a name, or misspelt words that are no names. Finally, stories with only some
        of the parts are accepted.

        count: a function that returns the number of stories that match an interpretation completely.
        """
        parsed = plan.query.parsed
        if plan.request.is_literal or not has_words(parsed.node) or len(strict.unknown_names) > MAX_CORRECTED_NAMES:
            return
        has_matches = count(strict) > 0
        if not has_matches and (other_reading := self._read_differently(plan, count)):
            yield other_reading
            return

        # A word that the strict attempt has matched is in the index, so it needs no request.
        matched_words = _plain_words(strict) if has_matches else set()
        matched_words |= {*use.text.split() for use in strict.synonyms}  # a listed word is never corrected

        @cache
        def is_indexed(*texts: str) -> bool:
            return bool(matched_words.intersection(texts)) or self._is_indexed(*texts)

        corrected = self._interpret(parsed, plan, is_indexed)
        finds_nothing = not has_matches and not count(corrected)
        completions = self._complete_name(plan) if finds_nothing and not strict.synonyms else []
        if len(completions) == 1:
            completed = self._interpret(parsed, plan, guesses=completions)
            if count(completed):
                yield Attempt(completed, completed.node, parsed)
                return
        if completions and any(chip.meant for chip in corrected.names):
            corrected = strict  # a recognised name would keep those people from being offered
        if finds_nothing and not completions:
            corrected, parsed = self._correct_words(corrected, plan, is_indexed, count)
        if corrected.node != strict.node:
            yield Attempt(corrected, corrected.node, parsed)
        if corrected.wider is not None and plan.search.sort == "relevance" and plan.request.offers_partial:
            yield Attempt(corrected, corrected.wider, parsed, is_partial=True)

    def _correct_words(
        self, meaning: Interpretation, plan: Plan, is_indexed: IsIndexed, count: Callable[[Interpretation], int]
    ) -> tuple[Interpretation, ParsedQuery]:
        """Return the meaning and the query with misspelt words corrected if that finds stories, or else unchanged."""
        typed = plan.query.parsed
        if not self._guesses_words:
            return meaning, typed
        corrections = find_word_corrections(self._index, self._gazetteer(), typed.node, meaning, is_indexed)
        if not corrections:
            return meaning, typed
        parsed = replace(typed, node=replace_words(typed.node, corrections))
        corrected = self._interpret(parsed, plan, is_indexed)
        corrected = replace(corrected, corrections=(*corrections.items(), *corrected.corrections))
        return (corrected, parsed) if count(corrected) else (meaning, typed)

    def _read_differently(self, plan: Plan, count: Callable[[Interpretation], int]) -> Attempt | None:
        """Return the attempt in which some of the words are a time or a filter, or are grouped, if there is one."""
        if with_time := self._parse_with_time(plan.request.text):
            meaning = self._interpret(with_time, plan)
            if count(meaning):
                return Attempt(meaning, meaning.node, with_time)
        if alternative := self._parse_alternative(plan.query.parsed, plan.request.text):
            meaning = self._interpret(alternative, plan)
            return Attempt(meaning, meaning.node, alternative)
        return None

    def _interpret(
        self, parsed: ParsedQuery, plan: Plan, is_indexed: IsIndexed | None = None, guesses: Sequence[NameMatch] = ()
    ) -> Interpretation:
        """Return the meaning of a query, including how to rank its results. With *is_indexed*, fix its spelling."""
        meaning = self._keep_names_apart(self._interpret_words(parsed, plan, is_indexed, guesses))
        asked = all_of(parsed.node, plan.search.query)
        meaning = replace(meaning, unlisted=find_unlisted(meaning, asked, plan.is_stored_name))
        if not plan.query.headline:
            meaning = replace(meaning, dropped_names=find_dropped_names(plan.request.text, meaning))
        if plan.search.sort in ("newest", "oldest"):
            return meaning
        meaning = prefer_own_news(meaning, asked, self._gazetteer, plan.ages_from(parsed.node))
        if plan.looks_back(parsed.node):
            return replace(meaning, prefers_current=True, looks_back=True)
        is_unranked = not meaning.prefers_current
        if plan.request.ranks_periods and is_unranked and asks_for_period(asked):
            return replace(meaning, prefers_current=True, is_period=True)
        return meaning

    def _interpret_words(
        self, parsed: ParsedQuery, plan: Plan, is_indexed: IsIndexed | None, guesses: Sequence[NameMatch]
    ) -> Interpretation:
        if not has_words(parsed.node):
            return interpret_without_words(parsed, plan.ages_from(parsed.node))
        guesses = (*guesses, *self._recognise_tags(plan.request.text))
        return interpret_query(
            parsed,
            self.names,
            plan.ages_from(parsed.node),
            off=plan.request.off,
            is_indexed=is_indexed,
            find_corrections=partial(find_corrections, self._index),
            phrase=plan.query.phrase if parsed == plan.query.parsed and not guesses else None,
            is_misprint=self._is_misprint,
            count_stories=self._count_stories if self._guesses_words else None,
            guesses=guesses,
            sides=plan.sides,
            synonyms=self._synonyms(),
        )

    def _recognise_tags(self, text: str) -> Iterator[NameMatch]:
        """Yield the people whom the hashtags and handles in a query stand for."""
        if not self._guesses_words:
            return
        for tag in find_tags(text[:MAX_QUERY_CHARS])[:MAX_TERMS]:
            name = spell_out_tag(tag, self._gazetteer())
            words = " ".join(split_words(remove_possessive(tag)))
            if name and (match := self.names.take_for(name, words)):
                yield match

    def _complete_name(self, plan: Plan) -> list[NameMatch]:
        """Return a match for each person with stories whose name begins like the plain words of a query.

        Words keep their meaning if they are a listed name, one ordinary word, or in a story outside the filters.
        """
        parts = conditions(plan.query.parsed.node)
        texts = [part.text for part in parts if isinstance(part, Words) and part.field is None]
        if not self._guesses_words or len(texts) != 1:
            return []
        (text,) = texts
        size = len(text.split())
        if size > MAX_NAME_WORDS or self._gazetteer().lookup(text) or (size == 1 and is_ordinary(key(text))):
            return []
        people = complete_name(text, self._gazetteer(), self._index)
        as_typed = self._interpret_words(ParsedQuery(Words(text)), plan, None, ())
        if not people or self._count(as_typed.node):
            return []
        return [NameMatch(0, size, text, (person.id,), meant=person.name) for person in people]

    def _count_stories(self, ids: Collection[str]) -> Mapping[str, int]:
        return count_stories(ids, self._gazetteer(), self._index)

    def _keep_names_apart(self, meaning: Interpretation) -> Interpretation:
        """Return the interpretation with `keep_names_apart` applied to each of its queries."""
        rewrite = partial(keep_names_apart, gazetteer=self._gazetteer)
        return replace(
            meaning,
            node=rewrite(meaning.node),
            wider=rewrite(meaning.wider) if meaning.wider else None,
            parts=tuple((label, rewrite(node)) for label, node in meaning.parts),
            subject_filter=rewrite(meaning.subject_filter),
        )

    def _parse_with_time(self, text: str) -> ParsedQuery | None:
        """Return the query with ambiguous last words, such as "friday" or "2025", read as a time.

        The result is None if it has no such words, or if it already names a time unambiguously.
        """
        when = self._lookup.when
        if split_time(text, when):
            return None
        timed = split_time(text, when, IN_OPTION)
        if not timed:
            return None
        other_words = parse_words(timed.rest, self._lookup)
        return timed.narrowed(other_words, self._lookup.zone)

    def _parse_alternative(self, parsed: ParsedQuery, text: str) -> ParsedQuery | None:
        """Return another reading of the query, or None if it has none.

        Either the words on each side of "or" are grouped, or an outlet, a language or an author becomes a filter.
        """
        if parsed.has_informal_operators:
            grouped = parse_with_time(text, self._lookup, _parse_grouped)
            return grouped if grouped != parsed else None
        sites_by_name = self._load_sites_by_name()
        return extract_outlet(parsed, sites_by_name) or extract_language(parsed) or extract_author(parsed, self._index)

    def _load_sites_by_name(self) -> Mapping[str, Sequence[str]]:
        """Return the sites that each name of an outlet stands for. They are read again if the index has changed."""
        change_token = self._index.change_token()
        if change_token != self._outlet_names.change_token:
            self._outlet_names = _OutletNames(change_token, map_names_to_sites(self._index))
        return self._outlet_names.sites_by_name

    def _is_indexed(self, *texts: str) -> bool:
        """Return whether any story has one of these words."""
        query = any_of(match_word(text) for text in texts)
        response = self._index.search(Search(query, limit=0, deduplicated=False))
        return response.total > 0

    def _is_misprint(self, name: str, ids: Sequence[str]) -> bool:
        """Return whether a name is how some outlets misspell the person who has these ids.

        It is if at least half of the stories with the name also name the person, but few of the person's have it.
        """
        has_name = match_word(name)
        has_person = any_of(Exact("celebrity", person_id) for person_id in ids)
        with_name = self._count(has_name)
        with_person = self._count(has_person)
        with_both = self._count(all_of(has_name, has_person))
        goes_with_person = 2 * with_both >= with_name
        is_rare = with_name <= MAX_MISPRINT_SHARE * with_person
        return with_name > 0 and goes_with_person and is_rare

    def _count(self, query: Node) -> int:
        return self._index.search(Search(query, limit=0)).total


def has_words(node: Node) -> bool:
    """Return whether a part of the query is plain words."""
    return any(isinstance(leaf, Words) and leaf.field is None for leaf in flatten(node, And | Or | Not))


def _plain_words(meaning: Interpretation) -> set[str]:
    """Return the parts of an interpretation that are searched for just as they were typed."""
    return {text for text, node in meaning.parts if node == Words(text)}


def _parse_grouped(text: str, lookup: Lookup) -> ParsedQuery:
    """Parse a query with the words on each side of "or" as a group, if that is possible."""
    return parse_alternatives(text, lookup) or parse_words(text, lookup)
