"""Generates the spelling variants of a name: "J.K.", "JK" and "J. K."; "D'Elia" and "DElia".

Variants are folded text, in which each punctuation mark has become a space. So "J. K." has two spaces in the middle.
"""

import re
from collections.abc import Collection, Iterable
from itertools import islice, product

from aggregator.people.spelling.fold import fold_names, key, single_spaced

MAX_VARIANTS = 64  # per name

_VARIABLE_PART = re.compile(r"[.'’,-]|\b\w\b|\b(?:[JjSs]r|[DdSs]t|[Dd]r|[Ll]il|[A-Z]{2,3})\b")
_INITIALS = re.compile(r"(?:[A-Z]\.?){1,3}")
_SPACED_INITIAL = re.compile(r"\b([A-Z])\.? (?=[A-Z]\.? )")
_ONLY_INITIALS = re.compile(r"(?:\w\.)+\w?")
_INITIAL_AND_WORD = re.compile(r"([A-Z])[.-]?([A-Z][a-z]+)$")
_ABBREVIATIONS = frozenset({"dr", "jr", "lil", "mr", "mrs", "ms", "sr", "st"})
_GENERATIONS = frozenset({"jr", "sr"})
_DELETE_APOSTROPHES_AND_HYPHENS = str.maketrans("", "", "'’-")


def has_variants(name: str) -> bool:
    """Check quickly whether the name may have spellings besides its lookup key."""
    if name.isalpha():
        return name[1:2].isupper()  # "JLo"
    return _VARIABLE_PART.search(name) is not None


def generate_variants(name: str) -> set[str]:
    """Return the folded spellings of a name."""
    if _ONLY_INITIALS.fullmatch(name):  # "H.E.R." without its full stops is a different word
        return {key(name)}
    if " " not in name and (match := _INITIAL_AND_WORD.match(name)):  # "JLo", "J.Lo", "J-Lo"
        initial, word = match[1].lower(), match[2].lower()
        return {key(name), f"{initial} {word}", f"{initial}{word}"}
    words = _SPACED_INITIAL.sub(r"\1.", name).split()
    word_variants = [_word_variants(word, is_whole_name=len(words) == 1) for word in words]
    return {" ".join(spelling).strip() for spelling in islice(product(*word_variants), MAX_VARIANTS)}


def map_variants(names: Collection[str], folded: Collection[str] | None = None) -> dict[str, str]:
    """Map every folded spelling of the names to the name's lookup key.

    folded: the result of `fold_names(names)`, if the caller already has it.
    """
    folded = fold_names(names) if folded is None else folded
    keys = list(map(single_spaced, folded))
    key_by_variant = dict(zip(keys, keys, strict=True)) | dict(zip(folded, keys, strict=True))
    for name, name_key in zip(names, keys, strict=True):
        if has_variants(name):
            for variant in generate_variants(name):
                key_by_variant.setdefault(variant, name_key)  # a variant never replaces someone else's actual name
    return key_by_variant


def _word_variants(word: str, *, is_whole_name: bool) -> tuple[str, ...]:
    """Return the folded spellings of one word of a name. A trailing space stands for a full stop."""
    folded = key(word)
    if _INITIALS.fullmatch(word) and not is_whole_name:
        return tuple(_initials_variants(folded.replace(" ", "")))
    if folded in _GENERATIONS:
        return folded, f" {folded}"  # the leading space is the comma of "Al Fenn, Jr."
    if folded in _ABBREVIATIONS or word.endswith("."):
        return folded, f"{folded} "
    if is_whole_name:
        return (folded,)
    unpunctuated = key(word.translate(_DELETE_APOSTROPHES_AND_HYPHENS))
    return (folded,) if unpunctuated == folded else (folded, unpunctuated)


def _initials_variants(letters: str) -> Iterable[str]:
    yield letters  # AB
    yield f"{letters} "  # AB.
    if len(letters) > 1:
        yield " ".join(letters)  # A B
        yield f"{' '.join(letters)} "  # A.B.
        yield f"{'  '.join(letters)} "  # A. B.
