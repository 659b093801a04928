"""Parses the query of a watch. Unlike a search it never guesses, because nobody is there to notice a wrong guess."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import datetime
from functools import cache, partial
from typing import Self
from zoneinfo import ZoneInfo

from aggregator.config import Config
from aggregator.errors import BadInput, UnknownPerson
from aggregator.index import Index
from aggregator.index.query.fields import ROSTER, Lookup, Period
from aggregator.index.query.nodes import Between, Everything, InRoster, Node, conditions
from aggregator.index.query.normalize import FOREIGN_SYNTAX_NOTES
from aggregator.index.query.parser import ParsedQuery
from aggregator.index.query.rosters import find_rosters, needs_empty_roster, quote_roster_names
from aggregator.index.query.site_addresses import PATH_NOTE
from aggregator.index.query.unknown_names import find_unknown_names, reword_notes
from aggregator.people import Gazetteer, load
from aggregator.people.gazetteer.rosters import EmptyRoster, describe_empty_roster, describe_lost_members
from aggregator.search.hits.notes import describe_synonyms
from aggregator.search.interpretation.attempts import has_words
from aggregator.search.interpretation.interpreting import interpret_query
from aggregator.search.interpretation.parsing import follow_merges, parse_words
from aggregator.search.interpretation.urls import contains_url
from aggregator.search.meaning import Chip, SynonymUse
from aggregator.search.names.lookup import build_describer, build_lookup, describe_unknown_names, list_headline_names
from aggregator.search.names.name_recognition import NameRecogniser
from aggregator.search.names.namesakes import describe_alias
from aggregator.search.names.rosters import with_rosters
from aggregator.search.names.surnames import keep_names_apart
from aggregator.search.words.own_synonyms import NO_SYNONYMS, OwnSynonyms, load_synonyms
from aggregator.search.words.times import note_ambiguous_date, split_time
from aggregator.utils.days import Clock
from aggregator.utils.printable import sanitize
from aggregator.watch.query.old_queries import keep_people, keep_word_forms
from aggregator.watch.query.other_names import OtherNames, keep_respelled_subjects
from aggregator.watch.watch import Watch

EVERYTHING = Everything()
MAX_SHOWN_PEOPLE = 3  # for one ambiguous name


@dataclass(frozen=True, slots=True)
class WatchQuery:
    """node: the query to run.

    parsed: the query before names were recognised in its words. chips: those names. people: the same as lines to show.
    notes: sentences on the parts that were ignored, and on unknown names.
    text: as it was typed, if it has plain words. unlisted_names: what to store in the field of `Watch`.
    field_names: the names that its fields ask for, as they were typed.
    faults: a message for each roster in it that is empty or unknown, and for each member who is no longer listed.
        A query that has too many synonyms has one too.
    synonyms: its expressions that the project has listed.
    """

    node: Node
    people: tuple[str, ...] = ()
    parsed: Node = EVERYTHING
    chips: tuple[Chip, ...] = ()
    notes: tuple[str, ...] = ()
    text: str = ""
    unlisted_names: tuple[str, ...] = ()
    field_names: tuple[str, ...] = ()
    faults: tuple[str, ...] = ()
    synonyms: tuple[SynonymUse, ...] = ()


@dataclass(frozen=True)
class WatchQueryParser:
    """gazetteer: called only when a query has a name. lookup: resolves names, sites and times.

    index: resolves the ids of events and threads that have merged into others. reads_old_queries: see `Watch`.
    reads_stored_queries: an unlisted name of one word must be in `unlisted_names`, whether stories print it or not.
        An empty roster then matches nothing, and is not refused.
    takes_rosters: must be False for the queries of anonymous readers.
    """

    gazetteer: Callable[[], Gazetteer]
    lookup: Lookup
    now: datetime
    index: Index | None = None
    reads_old_queries: bool = False
    reads_stored_queries: bool = False
    unlisted_names: tuple[str, ...] = ()
    takes_rosters: bool = True
    synonyms: OwnSynonyms = NO_SYNONYMS

    @classmethod
    def from_config(cls, config: Config, now: datetime, index: Index | None = None) -> Self:
        """Build a parser with the project's people, time zone and synonyms.

        index: lets queries name sites by their outlets.
        """
        gazetteer = cache(lambda: load(config.people_file))
        clock = Clock(ZoneInfo(config.timezone), now)
        return cls.from_gazetteer(gazetteer, clock, index, load_synonyms(config.synonyms_file))

    @classmethod
    def from_gazetteer(
        cls,
        gazetteer: Callable[[], Gazetteer],
        clock: Clock,
        index: Index | None = None,
        synonyms: OwnSynonyms = NO_SYNONYMS,
    ) -> Self:
        """Build a parser from a gazetteer and a clock.

        synonyms: must be the project's unless the query is a visitor's, or else a watch would mean different things.
        """
        lookup = build_lookup(gazetteer, clock.period, index, clock.zone)
        return cls(gazetteer, lookup, clock.now, index, synonyms=synonyms)

    def parse(self, query: str) -> WatchQuery:
        """Parse the query of a watch. Raises BadInput if any part can't be used as it is written."""
        lookup = self.lookup
        if self.takes_rosters:
            lookup = with_rosters(lookup, self.gazetteer, allows_empty=self.reads_stored_queries)
        parsed = parse_watch_query(
            query,
            self.gazetteer,
            lookup,
            self.now,
            is_old=self.reads_old_queries,
            is_stored=self.reads_stored_queries,
            index=self.index,
            unlisted_names=self.unlisted_names,
            synonyms=self.synonyms,
        )
        rosters = find_rosters(parsed.parsed, with_excluded=True)
        faults = dict.fromkeys(fault for roster in rosters for fault in self._list_roster_faults(roster))
        unused_synonyms = list(describe_synonyms(use for use in parsed.synonyms if use.is_over_limit))
        if unused_synonyms and not self.reads_stored_queries:
            raise BadInput(f"the query {query[:200]!r} can't be saved as it is: {unused_synonyms[0]}")
        parsed = replace(parsed, faults=(*faults, *unused_synonyms))
        return parsed if self.index is None else replace(parsed, node=follow_merges(parsed.node, self.index))

    def _list_roster_faults(self, roster: InRoster) -> list[str]:
        if roster.is_empty:
            return [describe_empty_roster(self.gazetteer(), roster.name)]
        return describe_lost_members(self.gazetteer(), roster.name)

    def quote_rosters(self, query: str) -> str:
        """Return a query from the command line as it is stored, so that it keeps its meaning if a roster is emptied."""
        return quote_roster_names(query, with_rosters(self.lookup, self.gazetteer))

    def for_watch(self, watch: Watch) -> Self:
        """Return a parser that reads a watch's query as it was meant when it was stored."""
        return replace(
            self, reads_old_queries=watch.has_old_query, reads_stored_queries=True, unlisted_names=watch.unlisted_names
        )

    def parse_watch(self, watch: Watch) -> WatchQuery:
        """Parse the query of a saved watch, in order to send its news. Raises BadInput.

        That is an EmptyRoster if nothing can match, so that no empty digest or report takes the place of a later one.
        """
        query = self.parse_stored(watch)
        if needs_empty_roster(query.parsed):
            raise EmptyRoster("; ".join(query.faults))
        return query

    def parse_stored(self, watch: Watch) -> WatchQuery:
        """Parse the query of a saved watch, even if an empty roster keeps it from matching. Raises BadInput."""
        return self.for_watch(watch).parse(watch.query)

    def explain_invalid(self, watch: Watch) -> str:
        """Return why the query of a saved watch can no longer be run, or an empty string if it can."""
        try:
            self.parse_stored(watch)
        except (BadInput, UnknownPerson) as error:
            return str(error)
        return ""

    def list_faults(self, watch: Watch) -> tuple[str, ...]:
        """Return `WatchQuery.faults`, each after the watch's name. An invalid query is reported when it is run."""
        if f"{ROSTER}:" not in watch.query.lower() and not self.synonyms.finds:  # then it need not be parsed
            return ()
        try:
            return tuple(f"{watch.name}: {fault}" for fault in self.parse_stored(watch).faults)
        except BadInput, UnknownPerson:
            return ()

    def list_notes(self, query: WatchQuery) -> tuple[str, ...]:
        """Return the notes on a query to show to the user.

        Unlike `query.notes`, they say whom one word means, and don't doubt a name that headlines print.
        """
        if self.index is None:
            return query.notes
        notes = query.notes
        if names := find_unknown_names(query.node, with_excluded=True):
            notes = reword_notes(notes, list_headline_names(names, self.gazetteer(), self.index))
        typed_names = dict.fromkeys([*query.field_names, *(chip.text for chip in query.chips if chip.is_used)])
        alias_notes = [describe_alias(name, self.gazetteer(), self.index) for name in typed_names]
        return (*filter(None, alias_notes), *notes)


def parse_watch_query(
    text: str,
    gazetteer: Callable[[], Gazetteer],
    lookup: Lookup,
    now: datetime,
    *,
    is_old: bool = False,
    is_stored: bool = False,
    index: Index | None = None,
    unlisted_names: tuple[str, ...] = (),
    synonyms: OwnSynonyms = NO_SYNONYMS,
) -> WatchQuery:
    """Parse the query of a watch. Raises BadInput for an unusable part.

    The keyword arguments are the fields of `WatchQueryParser`.
    """
    if contains_url(text):
        raise BadInput(f"{text.strip()[:200]!r} is the URL of a single story; use words from its headline instead")
    lookup = replace(lookup, widens_names=False)  # that is a guess, which could bring alerts about a namesake
    other_names = OtherNames(gazetteer, unlisted_names, None if is_stored else index)
    field_names: list[str] = []  # a watch only records the words that a search would interpret
    lookup = replace(lookup, other_name=other_names.match, interpret_word=field_names.append)
    parsed, notes = _parse_without_time(text, lookup, now)
    unlisted_names = tuple(sorted(other_names.unlisted_names))
    name_notes = describe_unknown_names(parsed.node, gazetteer)
    notes += tuple(note for note in parsed.notes if note in (*FOREIGN_SYNTAX_NOTES, PATH_NOTE))
    if problems := [note for note in parsed.notes if note not in (*notes, *name_notes)]:
        raise BadInput(other_names.offer_ids(f"the query {text[:200]!r} can't be saved as it is: {' '.join(problems)}"))
    if isinstance(parsed.node, Everything):
        raise BadInput("the query matches every story; add a name or a word")
    if is_old:
        parsed = replace(parsed, node=keep_people(parsed.node, gazetteer))
    node = keep_word_forms(parsed.node) if is_old else parsed.node
    node = keep_respelled_subjects(node, gazetteer)
    if not has_words(node):
        node = keep_names_apart(node, gazetteer)
        notes += name_notes
        return WatchQuery(
            node, parsed=parsed.node, notes=notes, unlisted_names=unlisted_names, field_names=tuple(field_names)
        )
    query = interpret_query(replace(parsed, node=node), NameRecogniser(gazetteer()), now, synonyms=synonyms)
    notes += tuple(describe_synonyms(use for use in query.synonyms if not use.is_over_limit))
    people = tuple(_describe_name(chip) for chip in query.names if chip.is_used)
    notes += describe_unknown_names(query.node, gazetteer)
    node = keep_names_apart(query.node, gazetteer)
    return WatchQuery(
        node, people, parsed.node, query.names, notes, text, unlisted_names, tuple(field_names), synonyms=query.synonyms
    )


def _describe_name(chip: Chip) -> str:
    return f"{chip.text}: {', '.join(name for _, name in chip.people[:MAX_SHOWN_PEOPLE])}"


def _parse_time_phrase(lookup: Lookup, now: datetime, phrase: str) -> Period | None:
    """Return the period that a phrase names, or None. "This winter" is read as the one that starts this year.

    So before December, "this winter" stays words to search for, as it was when earlier releases saved a watch.
    """
    year = now.astimezone(lookup.zone or now.tzinfo).year
    return lookup.when(phrase.replace("this winter", f"winter {year}")) if lookup.when else None


def _parse_without_time(text: str, lookup: Lookup, now: datetime) -> tuple[ParsedQuery, tuple[str, ...]]:
    """Drop a time phrase such as "today" and return a note about it. Raises BadInput for a time in the past."""
    phrase = split_time(text, partial(_parse_time_phrase, lookup, now))
    if phrase is None:
        parsed = parse_words(text, lookup)
        if any(isinstance(part, Between) and part.end and part.end <= now for part in conditions(parsed.node)):
            raise BadInput(f"the time in {text[:200]!r} is in the past, so this watch would never match; leave it out")
        return replace(parsed, notes=(*parsed.notes, *note_ambiguous_date(text, lookup.when))), ()
    if phrase.between.end and phrase.between.end <= now:
        raise BadInput(
            f"{phrase.expression!r} is in the past, so this watch would never match; leave it out, "
            "or put it in quotes to search for the words"
        )
    return parse_words(phrase.rest, lookup), (
        f"{phrase.expression!r} is ignored, because a watch reports only new stories.",
    )


def describe_query(index: Index, parser: WatchQueryParser, query: str, clock: Clock) -> str:
    """Say what a query looks for, as in "stories about Odessa Quill". An invalid query is returned as it is."""
    try:
        parsed = parser.parse(query)
        describer = build_describer(clock, lambda id: parser.gazetteer().person(id).name, index)
        sentence = describer.sentence(parsed.parsed, parsed.chips)
    except BadInput, UnknownPerson:
        return sanitize(query)
    return sanitize(sentence[0].lower() + sentence[1:].removesuffix("."))
