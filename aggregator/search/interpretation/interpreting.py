"""Interprets a parsed query: recognises people, topics and instructions, and decides how stories are ranked."""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from itertools import pairwise

from aggregator.index.query.abbreviations import respell_with_neighbour
from aggregator.index.query.analysis import stems
from aggregator.index.query.nodes import (
    And,
    Best,
    Constant,
    Exact,
    Node,
    Not,
    Or,
    Phrase,
    Preferring,
    Words,
    all_of,
    any_of,
    conditions,
    has_scores,
    map_children,
    without_preferences,
)
from aggregator.index.query.parser import ParsedQuery
from aggregator.index.query.spellings import join_neighbours
from aggregator.people import english
from aggregator.people.spelling.fold import key
from aggregator.search.interpretation import scoring
from aggregator.search.interpretation.listed_words import SynonymExpander, list_word_parts
from aggregator.search.interpretation.query_parts import QueryPart, build_name_part
from aggregator.search.meaning import Chip, Interpretation, SideReading
from aggregator.search.names.name_recognition import CountStories, IsMisprint, NameMatch, NameRecogniser, apply_guesses
from aggregator.search.names.name_titles import find_titles
from aggregator.search.names.name_words import is_in_full_name
from aggregator.search.words.instructions import Instructions, find_instructions
from aggregator.search.words.own_synonyms import NO_SYNONYMS, OwnSynonyms
from aggregator.search.words.print_variants import alternative_spellings
from aggregator.search.words.questions import find_question
from aggregator.search.words.titles import PrintedPhrase
from aggregator.search.words.topics import find_synonyms, find_topic

IsIndexed = Callable[..., bool]
FindCorrections = Callable[[str], Sequence[str]]
# These words add to the score, but a story need not have them.
_OPTIONAL_WORDS = english.FUNCTION_WORDS | {"get", "gets", "getting", "got", "v", "versus", "vs"}
_HEADLINE = "the phrase is in the headline"


def interpret_query(
    parsed: ParsedQuery,
    names: NameRecogniser,
    now: datetime,
    off: Collection[str] = (),
    is_indexed: IsIndexed | None = None,
    find_corrections: FindCorrections = lambda _: (),
    phrase: PrintedPhrase | None = None,
    is_misprint: IsMisprint = lambda *_: False,
    count_stories: CountStories | None = None,
    guesses: Sequence[NameMatch] = (),
    sides: Mapping[str, SideReading] | None = None,
    synonyms: OwnSynonyms = NO_SYNONYMS,
) -> Interpretation:
    """Interpret a query.

    off: texts or ids of recognised people whom the user has switched off.
    is_indexed: tells whether any story has one of some words or phrases. With it, misspellings are corrected too.
    find_corrections: the words that may be meant by one that no story has.
    phrase: how headlines print the query, if they do. is_misprint, count_stories: see `find_misspelt_names`.
    guesses: whom some of the words stand for, although they are no name as they were typed. sides: from `read_sides`.
    """
    switched_off = frozenset(map(key, off)) | frozenset(off)
    interpreter = _Interpreter(
        names,
        now,
        switched_off,
        is_indexed,
        find_corrections,
        phrase,
        parsed.hyphenated,
        is_misprint,
        count_stories,
        guesses,
        sides or {},
        SynonymExpander(synonyms),
    )
    return interpreter.interpret(parsed)


def interpret_without_words(parsed: ParsedQuery, now: datetime) -> Interpretation:
    """Interpret a query that has no plain words. Its matches stay the same, but are ranked as news."""
    node = parsed.node
    if not has_scores(node):
        return Interpretation(node)
    bonuses = [*_prefer_quoted(node), *_prefer_recent(now)]
    return Interpretation(
        Preferring(node, tuple(bonus for _, bonus in bonuses)),
        parts=(*_label_parts([QueryPart(_label(part), part) for part in conditions(node)]), *bonuses),
        prefers_current=True,
        phrase=node.text if isinstance(node, Phrase) and node.is_exact else "",
    )


def _prefer_recent(now: datetime) -> list[tuple[str, Node]]:
    return [(scoring.RECENCY_LABEL, node) for node in scoring.prefer_recent(now)]


def _prefer_quoted(node: Node) -> Iterator[tuple[str, Node]]:
    for part in conditions(node):
        if isinstance(part, Phrase) and part.is_exact and part.field is None:
            yield _HEADLINE, scoring.prefer_headline(part.text)


@dataclass(slots=True)
class _Interpreter:
    """Collects the recognised people and the score bonuses while it walks through one query."""

    names: NameRecogniser
    now: datetime
    off: frozenset[str]
    is_indexed: IsIndexed | None
    find_corrections: FindCorrections
    phrase: PrintedPhrase | None
    hyphenated: frozenset[str]  # these words are never optional, and have no synonyms of their own
    is_misprint: IsMisprint
    count_stories: CountStories | None
    guesses: Sequence[NameMatch]
    sides: Mapping[str, SideReading]
    expander: SynonymExpander
    chips: list[Chip] = field(default_factory=list)
    bonuses: list[tuple[str, Node]] = field(default_factory=list)
    happenings: list[tuple[str, str]] = field(default_factory=list)
    unknown_names: list[str] = field(default_factory=list)
    corrections: list[tuple[str, str]] = field(default_factory=list)
    wants_photos: bool = False
    is_question: bool = False
    alternatives: int = 0

    def interpret(self, parsed: ParsedQuery) -> Interpretation:
        parts = [*self._parts(node, is_plain=not parsed.has_operators) for node in conditions(parsed.node)]
        people = tuple(person_id for part in parts for person_id in part.people)
        subjects: tuple[str, ...] = ()
        if people and not self.wants_photos and all(part.people or not has_scores(part.node) for part in parts):
            subjects = people
        phrase = self.phrase.text if self.phrase and not self.happenings else ""
        self.bonuses += _prefer_quoted(parsed.node)
        if phrase:
            self.bonuses.append((_HEADLINE, scoring.prefer_headline(phrase)))
        is_ranked = any(has_scores(part.node) for part in parts)
        if is_ranked:
            self.bonuses += _prefer_recent(self.now)
        uses = tuple(dict.fromkeys(self.expander.uses))
        is_one_name = bool(subjects) and len(self.chips) == 1 and not self.chips[0].is_together
        return Interpretation(
            node=self._with_bonuses(all_of(*[part.node for part in parts])),
            wider=None if self.is_question or is_one_name else self._partial_query(parts),
            names=tuple(chip for chip in self.chips if not self.expander.is_replaced(chip.text)),
            parts=(*_label_parts(parts), *self.bonuses),
            subjects=subjects,
            subject_filter=all_of(*[part.tagged or part.node for part in parts if subjects]),
            happenings=tuple(self.happenings),
            prefers_current=is_ranked,
            unknown_names=tuple(self.unknown_names),
            phrase="" if any(use.others for use in uses) else phrase,  # following it would lose the synonyms
            corrections=tuple(dict.fromkeys(self.corrections)),
            synonyms=uses,
        )

    def _parts(self, node: Node, is_plain: bool) -> Iterator[QueryPart]:
        if not isinstance(node, Words) or node.field is not None:
            yield QueryPart(_label(node), self._resolve(node), must=True)
        elif self.phrase and self.phrase.is_title:
            yield self._title_part(node.text)
        elif is_plain:
            yield from self._plain_parts(node.text.split())
        elif node.is_exact:
            yield QueryPart(node.text, self._resolve(node), must=True)
        else:
            yield QueryPart(node.text, _match_best(self._list_readings(node.text.split(), self.is_indexed)), must=True)

    def _title_part(self, text: str) -> QueryPart:
        """Build the required query part for words that are a title, such as that of a show.

        They get no built-in synonyms, and are not read as people's names, times or instructions.
        """
        words = text.split()
        for match in (*self.names.find_names(words), *self.names.find_works(words)):
            if match.kind == "show" and match.end - match.start == len(words):
                (part,) = self.expander.expand_parts(words, [self._name_part(match, is_about=False)])
                return part
        node = scoring.match_title(text, is_adjacent=False)
        if expression := self.expander.synonyms.look_up(text):
            node = self.expander.expand(expression, node)
        elif len(stems(text)) > 1:  # "The Crown" is not any crown
            node = self.expander.expand_words(words, node, list_word_parts(words))
        return QueryPart(text, node, must=True)

    def _plain_parts(self, words: Sequence[str]) -> Iterator[QueryPart]:
        """Yield the query parts for plain words: people, topics and other words.

        Words such as "did" and "vs" are not required if there are others. They only add to the score.
        """
        if question := self._question_part(words):
            yield question
            return
        instructions = find_instructions(words)
        self._add_bonuses(instructions)
        typed, words = words, words[instructions.start : instructions.end]
        names = [*self._recognise_names(words)]
        named = {*range(match.start, match.end) for match in names}
        titles = find_titles(words, names, self.names.occupations)
        others = [word for position, word in enumerate(words) if position not in named | titles]
        if question := self._question_part(others, has_name=bool(names)):
            yield from (replace(self._name_part(match, instructions.is_about), must=True) for match in names)
            yield question
            return
        if len(others) >= scoring.RUN_WORDS:
            self.bonuses += [("the order of the words", node) for node in scoring.prefer_word_order(typed)]
        parts = [*self._split(words, names, titles, instructions.is_about)]
        optional = _OPTIONAL_WORDS - set(map(key, self.hyphenated))
        required = [part for part in parts if key(part.label) not in optional] or parts
        self.bonuses += [(part.label, part.node) for part in parts if part not in required]
        yield from self.expander.expand_parts(typed, required, instructions.start)

    def _question_part(self, words: Sequence[str], *, has_name: bool = False) -> QueryPart | None:
        """Return the query part for words that ask for a kind of happening, or None if they don't."""
        question = find_question(words, has_name=has_name) if words else None
        if question is None:
            return None
        text = " ".join(words)
        listed = self.expander.synonyms.look_up(text) or self.expander.synonyms.look_up(question.terms[0])
        if listed and not listed.finds_itself:
            return None
        self.happenings.append((text, question.kind))
        self.is_question |= question.is_asked
        with_words = any_of([scoring.match_word(term, find_synonyms(term)) for term in question.terms])
        node = scoring.match_happening(question.kind, with_words)
        if listed:
            node = self.expander.expand(listed, node)
        # Beside a person, the words must not bring back a story whose happening is somebody else's.
        with_only_words = And((with_words, Not(Exact("happening", question.kind))))
        return QueryPart(text, node, Best((node, with_only_words)))

    def _split(
        self, words: Sequence[str], names: Sequence[NameMatch], titles: Collection[int], is_about: bool
    ) -> Iterator[QueryPart]:
        """Split words into query parts: people, expressions for a topic, and other words.

        titles: the positions of words that are left out.
        """
        names_by_start = {match.start: match for match in names}
        position = 0
        while position < len(words):
            if position in titles:
                position += 1
                continue
            if position in names_by_start:
                yield self._name_part(names_by_start[position], is_about)
                position = names_by_start[position].end
                continue
            expression = find_topic(words, position)
            if expression and any(start in names_by_start for start in range(position, expression.end)):
                expression = None
            if expression and expression.end == position + 1 and words[position] in self.hyphenated:
                expression = None
            end = expression.end if expression else position + 1
            text = " ".join(words[position:end])
            if stems(text):
                others = expression.others if expression else alternative_spellings(text)
                compounds = (compound for at in range(position, end) for compound in join_neighbours(words, at))
                node = scoring.match_word(text, (*others, *dict.fromkeys(compounds)))
                if end == position + 1:
                    node = scoring.allow_phrases(node, respell_with_neighbour(words, position))
                part = self._word_part(text, node, is_in_full_name(words, position))
                yield replace(part, span=range(position, end))
            position = end

    def _word_part(self, text: str, node: Node, is_in_name: bool) -> QueryPart:
        """Build the query part for a word, allowing for a misspelling if no story has the word.

        A word in a full name is required even in partial matches, because a story that has only half of a name is about
        somebody else.
        """
        loose = node
        if self.is_indexed and not self.is_indexed(text):
            loose = scoring.allow_misspelling(text, node, self.find_corrections(text))
        return QueryPart(text, loose, must=True) if is_in_name else QueryPart(text, node, loose)

    def _add_bonuses(self, instructions: Instructions) -> None:
        if instructions.is_photos:
            self.wants_photos = True
            self.bonuses += [("photos", node) for node in scoring.prefer_photos()]

    def _recognise_names(self, words: Sequence[str], *, is_exact: bool = False) -> Iterator[NameMatch]:
        is_indexed = self.is_indexed
        if is_indexed:
            matches = self.names.find_misspelt_names(words, is_indexed, self.is_misprint, self.count_stories)
        else:
            matches = self.names.find_names(words)
        matches = apply_guesses(self.guesses, words, matches)
        works = [work for work in self.names.find_works(words) if not any(map(work.overlaps, matches))]
        matches = (*matches, *works)
        unknown = [
            match
            for match in self.names.find_unknown_names(words, matches)
            if is_indexed is None or is_indexed(match.text)
        ]
        if not is_exact:
            matches = tuple(match for match in matches if not self.expander.overrides(match, words))
            unknown = [match for match in unknown if not self.expander.overrides(match, words)]
        for match in sorted((*matches, *unknown), key=lambda match: match.start):
            if key(match.text) in self.off or self.off.intersection(match.people):
                continue
            if match.kind == "show":
                if match.is_sure:
                    yield match
            elif not match.people:
                self.unknown_names.append(match.text)
                yield match
            elif not any(name.start <= match.start < name.end for name in unknown):
                people = tuple((slug, self.names.name(slug)) for slug in match.people)
                self.chips.append(Chip(match.text, people, match.meant, match.is_sure, match.kind == "couple"))
                if match.is_sure:
                    yield match

    def _name_part(self, match: NameMatch, is_about: bool) -> QueryPart:
        weighs = len(match.people) <= scoring.MAX_WEIGHTED_GROUP and self.alternatives <= scoring.MAX_WEIGHTED_LIST
        return build_name_part(match, self.names, is_about=is_about, weighs=weighs)

    def _resolve(self, node: Node, *, is_excluded: bool = False) -> Node:
        """Return the node with its words interpreted.

        Excluded words get only the project's synonyms, and words with a plus sign get none.
        """
        if isinstance(node, Or):
            self.alternatives += len(node.parts)
        match node:
            case And() | Or():
                return map_children(node, lambda child: self._resolve(child, is_excluded=is_excluded))
            case Not(part):
                return Not(self._resolve(part, is_excluded=True))
            case Words(text, None) if is_excluded or node.is_exact:
                return self._resolve_words(text.split(), is_excluded=is_excluded, is_exact=node.is_exact)
            case Words(text, None):
                return self._resolve_side(text)
        return node

    def _resolve_side(self, text: str) -> Node:
        """Match what a side of OR finds alone. Its corrections come from `sides`, because a feed must get none."""
        nodes = self._list_readings(text.split(), is_indexed=None)
        if reading := self.sides.get(text):
            meaning = reading.meaning
            nodes.append(without_preferences(meaning.node))
            self.corrections += meaning.corrections
            self.chips += [chip for chip in meaning.names if chip not in self.chips]
            corrected = {chip.text for chip in meaning.names if chip.meant}
            self.unknown_names = [name for name in self.unknown_names if name not in corrected]
        return _match_best(nodes)

    def _list_readings(self, words: Sequence[str], is_indexed: IsIndexed | None) -> list[Node]:
        """Return the words beside an operator as they are read without one, and as they are typed if that finds more.

        It may, because alone "splits" means only that topic, and "red carpet" only those words side by side.
        """
        as_typed = self._resolve_words(words)
        hyphenated = frozenset(word for pair in pairwise(words) if self.hyphenated.issuperset(pair) for word in pair)
        alone = replace(
            self, is_indexed=is_indexed, hyphenated=hyphenated, chips=[], bonuses=[], happenings=[], unknown_names=[]
        )
        parts = list(alone._plain_parts(words))
        is_narrowed = bool(alone.happenings) or any(" " in part.label and not part.is_name for part in parts)
        plain = all_of(*(part.node for part in parts))
        return [plain, as_typed] if is_narrowed or self.is_indexed else [plain]

    def _resolve_words(self, typed: Sequence[str], *, is_excluded: bool = False, is_exact: bool = False) -> Node:
        instructions = find_instructions(typed)
        words = typed[instructions.start : instructions.end]
        self._add_bonuses(instructions)
        names = [*self._recognise_names(words, is_exact=is_exact)]
        name_parts = [self._name_part(match, instructions.is_about) for match in names]
        titles = find_titles(words, names, self.names.occupations)

        def match_words(start: int, end: int) -> Words:
            return Words(" ".join(words[at] for at in range(start, end) if at not in titles))

        nodes: list[Node] = []
        position = 0
        for part in name_parts:
            nodes += [match_words(position, part.span.start), part.node]
            position = part.span.stop
        nodes.append(match_words(position, len(words)))
        as_typed = all_of(*(node for node in nodes if not isinstance(node, Words) or stems(node.text)))
        if is_exact:
            return as_typed
        parts = [*name_parts, *list_word_parts(words, titles.union(*(part.span for part in name_parts)))]
        return self.expander.expand_words(typed, as_typed, parts, instructions.start, is_excluded=is_excluded)

    def _partial_query(self, parts: Sequence[QueryPart]) -> Node | None:
        """Build the query for partial matches, or return None if it would match the same as the strict one."""
        optional = [part for part in parts if not part.must]
        if not optional or (len(optional) == 1 and optional[0].loose in (None, optional[0].node)):
            return None
        any_part = any_of([scoring.add_score(part.loose or part.node, part.score) for part in optional])
        required = [part.node for part in parts if part.must]
        if names := [part.loose or part.node for part in optional if part.is_name]:
            required.append(Constant(any_of(names), 0))  # somebody else's divorce is no answer to "NAME divorce"
        complete = Constant(all_of(*(part.node for part in optional)), scoring.HAS_ALL_PARTS)
        return self._with_bonuses(Preferring(all_of(*required, any_part), (complete,)))

    def _with_bonuses(self, node: Node) -> Node:
        return Preferring(node, tuple(node for _, node in self.bonuses)) if self.bonuses else node


def _match_best(nodes: Sequence[Node]) -> Node:
    distinct = tuple(dict.fromkeys(nodes))
    return Best(distinct) if len(distinct) > 1 else distinct[0]


def _label_parts(parts: Sequence[QueryPart]) -> Iterator[tuple[str, Node]]:
    for part in parts:
        if not isinstance(part.node, Not):
            yield part.label, part.loose or part.node


def _label(node: Node) -> str:
    return getattr(node, "text", "") or getattr(node, "value", "") or type(node).__name__.lower()
