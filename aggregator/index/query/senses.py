"""Tells apart words that share a stem but not a meaning: "dating" doesn't find "release date".

Both indexes also hold each word as it is written, so a query can leave out the stories that have only the wrong forms.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from aggregator.index.query.analysis import words
from aggregator.index.query.nodes import And, Exact, Node, Not, Phrase, TextField, Words, any_of
from aggregator.utils.wordlists import read_list

DATA = Path(__file__).parent / "data" / "senses.txt"
IN_HEADLINE = "~"
_BARE_GENITIVE_LANGUAGES = ("da", "de", "nb", "nl", "no", "sv")  # they write "Williams" for "William's"
OTHER_NAME_SIZE = 2 + len(_BARE_GENITIVE_LANGUAGES)  # the conditions that `exclude_other_name` adds, at most


@dataclass(frozen=True, slots=True)
class Sense:
    """One meaning of a stem.

    forms: the words and expressions that have it. other_forms: those that usually mean something else.
    headline_forms: those that have it only in a headline without any expression from the other forms.
    """

    forms: tuple[str, ...]
    other_forms: tuple[str, ...]
    headline_forms: tuple[str, ...]

    @property
    def size(self) -> int:
        """The number of phrases that `keep_sense` adds to a query, at most."""
        return len(self.forms) + len(self.other_forms) + len(self.headline_forms)


def find_sense(word: str) -> Sense | None:
    """Return the meaning of a word whose stem also has another one, or None."""
    return _load_senses().get(_normalise(word))


def has_other_sense(text: str) -> bool:
    """Return whether a word or expression shares only its stem with a listed meaning, as "busy" with "business"."""
    return _normalise(text) in _load_other_forms()


def keep_sense(node: Words | Phrase, sense: Sense) -> Node:
    """Return a query for one word, without the stories that have its stem only in another meaning. Scores stay."""
    evidence = [_match_any(sense.forms, node.field)]
    if sense.headline_forms and node.field != "body":
        in_headline = _match_any(sense.headline_forms, "title")
        other_expressions = [form for form in sense.other_forms if " " in form]
        evidence.append(And((in_headline, Not(_match_any(other_expressions, "title")))))
    other_words = [form for form in (*sense.other_forms, *sense.headline_forms) if " " not in form]
    has_only_others = And((_match_any(other_words, node.field), *map(Not, evidence)))
    return And((node, Not(has_only_others)))


def exclude_other_name(name: str, other: str, field: TextField | None) -> Node:
    """Return a filter against the stories that lack a name, but have another one with its stem."""
    has_only_other = [_match_any([other], field), Not(_match_any([name], field))]
    if len(other) > len(name):
        has_only_other += [Not(Exact("language", code)) for code in _BARE_GENITIVE_LANGUAGES]
    return Not(And(tuple(has_only_other)))


def _match_any(forms: Iterable[str], field: TextField | None) -> Node:
    return any_of(Phrase(form, field=field, is_exact=True, has_spellings=False) for form in forms)


def _normalise(text: str) -> str:
    return " ".join(term.text for term in words(text))


@cache
def _load_senses() -> Mapping[str, Sense]:
    """Return the meanings, by each single word that has one."""
    senses = map(_parse_sense, read_list(DATA))
    return {form: sense for sense in senses for form in sense.forms if " " not in form}


@cache
def _load_other_forms() -> frozenset[str]:
    """Return the other forms of all meanings, except the words that have a listed meaning of their own."""
    senses = _load_senses()
    return frozenset(form for sense in senses.values() for form in sense.other_forms if form not in senses)


def _parse_sense(line: str) -> Sense:
    forms, others = (part.strip().split("; ") for part in line.split("|"))
    other_forms = [form for form in others if not form.startswith(IN_HEADLINE)]
    headline_forms = [form.removeprefix(IN_HEADLINE) for form in others if form.startswith(IN_HEADLINE)]
    return Sense(tuple(forms), tuple(other_forms), tuple(headline_forms))
