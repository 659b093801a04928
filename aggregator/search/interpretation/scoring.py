"""Builds the query nodes that rank stories. They give the same scores on every index.

A word scores its BM25 in title and body, up to about 10 in each if it is rare. Constants are added for a story's tags,
so a story about a person ranks above one that only mentions them.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from aggregator.index.query.analysis import allowed_edits, stems, words
from aggregator.index.query.nodes import (
    And,
    Best,
    Between,
    Constant,
    Everything,
    Exact,
    Fuzzy,
    Node,
    Not,
    Or,
    Phrase,
    Preferring,
    Salient,
    TextField,
    Weighted,
    WithSynonyms,
    Words,
    any_of,
)
from aggregator.index.query.parties import match_news
from aggregator.index.query.states import removal_term
from aggregator.search.words.topics import AMBIGUOUS, LOOSE, Synonym, look_up_synonyms

NAMED = 1.0  # the story names a person in the query
ABOUT = 6.0  # the story is about them
MOST_SALIENT = 8.0  # the story is about nobody else
SUBJECT = ABOUT + MOST_SALIENT  # in place of both, where the salience is not looked up
SYNONYM_WEIGHT = 0.6  # factor for another word of the same topic
PRINTED_NAME_WEIGHT = 0.3  # factor for a printed name, which also finds stories in which nobody is tagged
HAS_PERSON, HAS_WORD = 12.0, 6.0  # for each part of a query that a story has, if no story has all parts
HAS_ALL_PARTS = 200.0  # among partial matches; more than any of them can make up for
FRESH = 1.2  # for each of AGES that a story has not reached, if the query asks for news
AGES = tuple(timedelta(days=days) for days in (1, 3, 7, 30, 90, 365, 1000, 3000))
HAPPENING = 20.0  # the story has the happening that a question asks for; more than its words usually give
NEWS = 10.0  # its headline also reports that happening as news, and not as a follow-up, a rumour or somebody else's
IN_HEADLINE = 20.0  # the headline prints the query as a phrase; more than the story's age and event can give
IN_A_ROW = 12.0  # for each RUN_WORDS typed words that a story prints side by side
RUN_WORDS, MAX_RUNS = 3, 10
GALLERY = 3.0  # the story is a gallery, if photos are asked for
MAX_WEIGHTED_GROUP = 4  # in larger groups, the salience of each member is ignored
MAX_WEIGHTED_LIST = 20  # and in longer lists, because it takes ten clauses a person
PHOTO = "photo"
RECENCY_LABEL = "how new it is"  # in the explanation of a score


def match_person(ids: Sequence[str], names: Sequence[str], *, is_about: bool = False, weighs: bool = True) -> Node:
    """Build a query for stories that name a person. Those about the person score highest.

    ids: all ids with which the person may be tagged.
    names: stories that print one of these match too, even without a tag, unless an editor has removed the tag.
    is_about: match only stories about the person.
    weighs: add the person's salience to the score.
    """
    about = any_of([Exact("about", person_id) for person_id in ids])
    tagged = any_of([Exact("celebrity", person_id) for person_id in ids])
    bonuses = (Salient(tuple(ids), MOST_SALIENT),) if weighs else ()
    removed = any_of([Exact("is", removal_term(person_id)) for person_id in ids])
    printed = And((match_printed_name(names, "title" if is_about else None), Not(removed)))
    if is_about:
        return Preferring(Or((Constant(about, NAMED + ABOUT), printed)), bonuses)
    named = Or((Constant(tagged, NAMED), printed))
    return Preferring(named, (Constant(about, ABOUT), *bonuses))


def match_printed_name(names: Sequence[str], field: TextField | None = None) -> Node:
    """Build a query for stories that print one of the names, whoever is meant by it.

    A name that is one word once stop words are left out matches nothing: "Will Smith" would find every Smith.
    """
    searchable = (name.lower() for name in names if len(name.split()) == 1 or len(stems(name)) > 1)
    nodes = tuple(_word_or_phrase(name, field) for name in dict.fromkeys(searchable))
    if not nodes:
        return Not(Everything())
    return Weighted(Best(nodes) if len(nodes) > 1 else nodes[0], PRINTED_NAME_WEIGHT)


def match_word(text: str, others: Sequence[str] = ()) -> Node:
    """Build a query for stories that have a word or an expression, or one of the synonyms in *others*."""
    if not others:
        return _word_or_phrase(text)
    known = look_up_synonyms(text)
    nodes = _match_synonyms([known.get(other, Synonym(other)) for other in others])
    return WithSynonyms((_word_or_phrase(text), Weighted(Best(tuple(nodes)), SYNONYM_WEIGHT)))


def match_own_synonym(text: str, *, with_shipped: bool) -> Node:
    """Build a query for stories that have an expression from the project's own synonyms.

    with_shipped: also match the expression's built-in synonyms.
    """
    (node,) = _match_synonyms([Synonym(text)]) if " " in text else (Words(text),)
    shipped = list(look_up_synonyms(text).values()) if with_shipped else []
    if not shipped:
        return node
    return WithSynonyms((node, Weighted(Best(tuple(_match_synonyms(shipped))), SYNONYM_WEIGHT)))


def allow_phrases(node: Node, phrases: Sequence[str]) -> Node:
    """Build a query for stories that match the node, or have one of these phrases exactly.

    A phrase scores like a synonym.
    """
    if not phrases:
        return node
    others = tuple(Phrase(text, is_exact=True, has_spellings=False) for text in phrases)
    return Best((node, Weighted(Best(others), SYNONYM_WEIGHT)))


def match_title(text: str, others: Sequence[str] = (), *, is_adjacent: bool = True) -> Node:
    """Build a query for stories that have the title of a work, or one of its other names.

    "The Crown" doesn't match just any crown.
    is_adjacent: if False, the words of a longer title may also be apart.
    """
    nodes: list[Node] = [Phrase(name, is_exact=True) for name in dict.fromkeys(map(str.lower, (text, *others)))]
    if len(stems(text)) > 1 or len(words(text)) == len(stems(text)):
        nodes.append(_word_or_phrase(text) if is_adjacent else Words(text))
    return Best(tuple(nodes))


def prefer_headline(text: str) -> Node:
    """Build a scoring bonus for stories whose headline has these words in this order."""
    return Constant(Phrase(text, field="title", is_exact=True), IN_HEADLINE)


def prefer_word_order(typed: Sequence[str]) -> Iterator[Node]:
    """Yield scoring bonuses for stories that print the typed words in a row.

    Each bonus is for a short run of words, because one word may be wrong.
    """
    for start in range(min(len(typed) - RUN_WORDS + 1, MAX_RUNS)):
        run = " ".join(typed[start : start + RUN_WORDS])
        yield Constant(Phrase(run, field="body", is_exact=True, has_spellings=False), IN_A_ROW)


def match_happening(kind: str, words: Node) -> Node:
    """Build a query for stories that have a kind of happening.

    Those that report it as news score highest, then those with these words.
    """
    return Preferring(Constant(Exact("happening", kind), HAPPENING), (Constant(match_news(kind), NEWS), words))


def allow_misspelling(text: str, node: Node, corrections: Sequence[str] = ()) -> Node:
    """Extend the query for a word so that it also matches the word's corrections.

    Without corrections, any similar word matches.
    """
    edits = allowed_edits(text)
    if not edits:
        return node
    similar: Sequence[Node] = [Words(word) for word in corrections] or [Fuzzy(text, edits)]
    return Best((node, *(Weighted(other, SYNONYM_WEIGHT) for other in similar)))


def add_score(node: Node, score: float) -> Node:
    """Build a query that matches the same stories as `node`, and adds `score` to each."""
    return Preferring(node, (Constant(Everything(), score),))


def prefer_recent(now: datetime) -> Iterator[Node]:
    """Yield scoring bonuses whose sum falls with the logarithm of a story's age."""
    for age in AGES:
        yield Constant(Between(now - age, None), FRESH)


def prefer_photos() -> Iterator[Node]:
    """Yield scoring bonuses for stories that consist of photos."""
    yield Constant(Exact("kind", "gallery"), GALLERY)
    yield Weighted(Words(PHOTO), SYNONYM_WEIGHT)


def _match_synonyms(synonyms: Sequence[Synonym]) -> Iterator[Node]:
    by_happening = defaultdict(list)
    for synonym in synonyms:
        # Stems leave out stop words, so "with child" would find every child.
        phrase = Phrase(synonym.text, is_exact=len(stems(synonym.text)) == 1 < len(words(synonym.text)))
        if synonym.mark != AMBIGUOUS:
            yield replace(phrase, field="title") if synonym.mark == LOOSE else phrase
        if synonym.mark and synonym.happening:
            by_happening[synonym.happening].append(phrase)
    for happening, phrases in by_happening.items():
        # The double negation keeps `bind_topics` from taking the happening for one that the user asked for.
        yield And((Best(tuple(phrases)), Not(Not(Exact("happening", happening)))))


def _word_or_phrase(text: str, field: TextField | None = None) -> Node:
    return Phrase(text, field=field) if " " in text else Words(text, field)
