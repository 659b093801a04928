"""Describes, for the classifier, how a person's name stands to the words that name a happening in a headline.

The weights in `data/weights.txt` belong to these features. Train them again after any change here.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import lru_cache
from itertools import groupby, pairwise

from aggregator.happenings.grammar import Headline, is_verb
from aggregator.happenings.patterns import section_pattern

PERSON, OTHER_NAME, RARE_WORD = "<person>", "<name>", "<rare>"
STEM_CHARS = 5
MAX_PATH_TOKENS = 3
MAX_OUTLINE_TOKENS = 5
# Sections of `grammar.txt`. Each stands for its words, so that what is learnt for "father" holds for "niece".
_STRUCTURE_CLASSES = ("other person", "partner", "representative", "background", "negation", "intention", "telling")
_WORD_CLASSES = (*_STRUCTURE_CLASSES, "rumour", "preposition", "auxiliary", "denial")
_TOKEN = re.compile(r"(?P<possessive>'s\b|^'(?= ))|(?P<border>[:;!|]|\s[-–—]+\s|\.\.+)|(?P<number>\d+\b)|\w+|[?,&]")
_SYMBOLS = {"possessive": "'s", "border": ":", "number": "0"}


@dataclass(frozen=True, slots=True)
class _Layout:
    """The tokens around a name and a cue. Those before one run backwards. side: of the cue, where the name is."""

    side: str
    between: Sequence[str]
    before_name: Sequence[str]
    after_name: Sequence[str]
    before_cue: Sequence[str]
    after_cue: Sequence[str]


def extract_features(headline: Headline, person: str, kind: str, vocabulary: Collection[str]) -> set[str]:
    """Return the classifier's features for a person and a kind of happening in a headline.

    The set is empty if the headline doesn't name both.
    vocabulary: the common words. Any other word becomes RARE_WORD, which hides names that nobody has tagged.
    """
    groups = headline.name_groups()
    # A second name of the person only describes them: "NAME, known as ALIAS, dies".
    own_groups = [group for group in groups if person in headline.named(*group.span())][:1]
    cues = section_pattern("headlines.txt", kind).finditer(headline.text)
    pairs = [(name, cue) for cue in cues for name in own_groups]
    if not pairs:
        return set()
    name, cue = min(pairs, key=lambda pair: max(pair[0].start() - pair[1].end(), pair[1].start() - pair[0].end()))

    def tokens(start: int = 0, end: int = len(headline.text)) -> list[str]:
        found = []
        for group in groups:
            if start <= group.start() and group.end() <= end:
                found += _tokenise(headline.text[start : group.start()], vocabulary)
                found.append(PERSON if group in own_groups else OTHER_NAME)
                start = group.end()
        return found + _tokenise(headline.text[start:end], vocabulary)

    is_name_first = name.start() < cue.start()
    layout = _Layout(
        side="left" if is_name_first else "right",
        between=tokens(name.end(), cue.start()) if is_name_first else tokens(cue.end(), name.start()),
        before_name=[*reversed(tokens(0, name.start())), "^", "^"],
        after_name=[*tokens(name.end()), "$", "$"],
        before_cue=[*reversed(tokens(0, cue.start())), "^", "^"],
        after_cue=[*tokens(cue.end()), "$", "$"],
    )
    general = {
        "bias",
        f"couple:{len(headline.named(*name.span())) > 1}",
        f"rank:{min(groups.index(name), 2)}",
        *_whole_headline(tokens()),
        *_neighbours(layout),
        *_structure(layout, "verb" if is_verb(cue) else "noun"),
    }
    # The general features are learnt from all kinds together, and once more for each kind.
    return {*general, *(f"{kind}|{feature}" for feature in general), *_wording(tokens(), tokens(*cue.span()), layout)}


def _whole_headline(tokens: Sequence[str]) -> Iterator[str]:
    yield f"first:{_generalise(tokens[0])}"
    yield f"length:{min(len(tokens) // 4, 5)}"
    yield f"question:{'?' in tokens} {tokens[-1] == '?'}"
    yield from (f"word:{_generalise(token)}" for token in tokens)


def _neighbours(layout: _Layout) -> Iterator[str]:
    yield f"position:{min(len(layout.before_name), 6)}"
    for token in layout.between:
        yield f"between:{layout.side} {_stem(token)}"
        yield f"between:{layout.side} {_generalise(token)}"
    if len(layout.between) <= MAX_PATH_TOKENS:
        yield f"path:{layout.side} {' '.join(map(_generalise, layout.between))}".rstrip()
    places = {
        "before name": layout.before_name,
        "after name": layout.after_name,
        "before cue": layout.before_cue,
        "after cue": layout.after_cue,
    }
    for place, (first, second, *_) in places.items():
        yield f"{place}:{_stem(first)}"
        yield f"{place}:{_generalise(first)}"
        yield f"{place}:{_generalise(first)} {_generalise(second)}"


def _structure(layout: _Layout, cue_form: str) -> Iterator[str]:
    """Yield the features that describe the sentence structure around the person's name and the happening.

    They tell "Singer NAME dies" from "Son of singer NAME dies" and "NAME's son Jo dies".
    """
    context = f"{layout.side} {cue_form}"
    # Without auxiliaries, "NAME has died" looks like "NAME dies", and unlike "NAME drummer dies".
    outline = _outline(token for token in layout.between if token == "and" or _word_class(token) != "auxiliary")
    links = [token for token in outline if token not in ("*", RARE_WORD)]
    governors = [token for token in _outline(layout.before_name) if token not in ("*", RARE_WORD)] + ["^"]
    yield f"distance:{context} {_distance(layout)}"
    if len(outline) <= MAX_OUTLINE_TOKENS:
        yield f"outline:{' '.join([context, *outline])}"
    yield f"opening:{' '.join([context, str(governors[0] in '^:'), *outline[:1]])}"
    yield f"first links:{' '.join([context, *links[:2]])}"
    yield f"last links:{' '.join([context, *links[-2:]])}"
    yield f"governor:{context} {governors[0]}"
    yield f"governor:{context} {governors[1]} {governors[0]}"
    yield f"subject:{' '.join([context, str(governors[0] in '^:'), *links[:1]])}"
    yield from (f"link:{context} {token}" for token in links)
    yield from (f"earlier:{context} {token}" for token in governors)


def _wording(tokens: Sequence[str], cue_tokens: Sequence[str], layout: _Layout) -> Iterator[str]:
    cue = " ".join([*cue_tokens[:1], *cue_tokens[1:][-1:]])
    yield f"cue:{cue}"
    yield f"cue:{layout.side} {cue}"
    yield f"cue:{layout.side} {min(_distance(layout), 3)} {cue}"
    yield f"cue and next:{cue} {_generalise(layout.after_cue[0])}"
    yield f"cue and previous:{_generalise(layout.before_cue[0])} {cue}"
    yield from (f"precedes cue:{_generalise(token)}" for token in layout.before_cue)
    yield from (f"word:{_stem(token)}" for token in tokens)
    yield from (f"pair:{_stem(first)} {_stem(second)}" for first, second in pairwise(tokens))


def _distance(layout: _Layout) -> int:
    """Return the number of tokens between the name and the cue, rounded down to 0, 1, 2, 3, 5 or 9."""
    return max(step for step in (0, 1, 2, 3, 5, 9) if step <= len(layout.between))


def _tokenise(text: str, vocabulary: Collection[str]) -> list[str]:
    tokens: list[str] = []
    for match in _TOKEN.finditer(text):
        token = _SYMBOLS.get(match.lastgroup or "", match[0])
        if token.isalnum() and token != "0" and token not in vocabulary and not _word_class(token):
            token = RARE_WORD
        if token != RARE_WORD or tokens[-1:] != [RARE_WORD]:
            tokens.append(token)
    return tokens


def _outline(tokens: Iterable[str]) -> list[str]:
    """Reduce tokens to names, punctuation, linking words and nouns for people, with "*" for each run of other words."""

    def reduce(token: str) -> str:
        if _word_class(token) in _STRUCTURE_CLASSES:
            return _generalise(token)
        is_kept = not token.isalnum() or section_pattern("grammar.txt", "structure").fullmatch(token)
        return token if is_kept else "*"

    return [token for token, _ in groupby(map(reduce, tokens))]


def _stem(token: str) -> str:
    return token if token.startswith("<") else token[:STEM_CHARS]


def _generalise(token: str) -> str:
    word_class = _word_class(token)
    return f"<{word_class}>" if word_class else _stem(token)


@lru_cache(maxsize=8192)
def _word_class(token: str) -> str:
    return next((name for name in _WORD_CLASSES if section_pattern("grammar.txt", name).fullmatch(token)), "")
