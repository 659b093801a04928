"""Reads the query of a watch that was stored before 0.5.0, so that it still follows the same people and words."""

from collections.abc import Callable, Sequence
from dataclasses import replace

from aggregator.index.query.analysis import stems
from aggregator.index.query.nodes import And, Node, Not, Or, Phrase, Words, map_children
from aggregator.people import Gazetteer, english
from aggregator.people.matching.meanings import get_meanings
from aggregator.people.spelling.fold import key
from aggregator.search.names.name_recognition import CAST, NameMatch, NameRecogniser
from aggregator.search.names.name_words import is_ordinary


def keep_people(node: Node, gazetteer: Callable[[], Gazetteer]) -> Node:
    """Rewrite an old watch's query in today's syntax, so that it still follows the same people.

    "cast" is added after the name of a show, and a name of one word loses its quotes.
    """
    match node:
        case And() | Or() | Not():
            return map_children(node, lambda child: keep_people(child, gazetteer))
        case Phrase(text, field=None) if len(stems(text)) == 1 and NameRecogniser(gazetteer()).find_names(text.split()):
            return keep_people(Words(text), gazetteer)
        case Words(text, None):
            words = text.split()
            names = NameRecogniser(gazetteer()).find_names(words)
            for show in [name for name in reversed(names) if _meant_cast(name, words, names, gazetteer())]:
                words.insert(show.end, CAST)
            return replace(node, text=" ".join(words))
    return node


def keep_word_forms(node: Node) -> Node:
    """Return the query with each quoted phrase also matching its other forms: "Silver Gull" finds "Silver Gulls"."""
    match node:
        case And() | Not():
            return map_children(node, keep_word_forms)
        case Or(parts):  # stays flat, because a weekly report has a section for each quoted alternative
            widened = map(keep_word_forms, parts)
            return Or(tuple(each for part in widened for each in (part.parts if isinstance(part, Or) else (part,))))
        case Phrase(text, is_exact=True) if stems(text):
            return Or((node, replace(node, is_exact=False)))
    return node


def _meant_cast(show: NameMatch, words: Sequence[str], names: Sequence[NameMatch], gazetteer: Gazetteer) -> bool:
    """Return whether the name of a show in an old query used to mean its cast.

    A name that is listed as a work never did. One of ordinary words did only alone, or beside a member's name.
    """
    name = key(show.text)
    if show.kind != "show" or (" " in name and any(not meaning.people for meaning in get_meanings(gazetteer).of(name))):
        return False
    is_alone = set(map(key, (*words[: show.start], *words[show.end :]))) <= english.FUNCTION_WORDS
    has_member = any(set(other.people) & set(show.people) for other in names if other is not show)
    return is_alone or has_member or not is_ordinary(name)
