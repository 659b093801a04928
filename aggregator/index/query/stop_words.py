"""Removes the stop words that stand between an operator and its term.

Lucene's grammar reads `choir OR the hotel` as `(choir OR the) hotel`, which would leave nothing of the OR.
"""

import re
from collections.abc import Iterator
from itertools import groupby

from aggregator.index.query.analysis import STOP_WORDS
from aggregator.index.query.fields import TEXT_FIELDS

_OPERATORS = ("AND", "OR", "NOT")
# A range, a phrase, or the group of a keyword field, in which "it" and "no" are values.
_LITERAL = rf'[\[{{][^\]}}]*[\]}}]|"[^"]*"|\b(?!(?:{"|".join(TEXT_FIELDS)}):)\w+:\([^()]*\)'
_TOKEN = re.compile(rf"(?:{_LITERAL}|[^\s()])+|[()]", re.IGNORECASE)
_ARTICLES_AFTER_PREFIX = re.compile(
    rf"{_LITERAL}|(?P<prefix>(?<![^\s(])[-+]|\b(?:{'|'.join(TEXT_FIELDS)}):)"
    r'(?:(?:the|an?)\s+)+(?=[\w"(])(?!(?-i:AND|OR|NOT)\b)',
    re.IGNORECASE,
)


def drop_stop_words_at_operators(text: str) -> str:
    """Remove the stop words that stand between an operator and its term in a query.

    Other stop words stay, because they may be part of a name. So do those that are a whole operand.
    After `-`, `+` or `title:`, only articles are removed: `-it zora` must not exclude "zora".
    """
    text = _ARTICLES_AFTER_PREFIX.sub(lambda match: match["prefix"] or match[0], text)
    for match in reversed([*_stop_words_at_operators(text)]):
        text = text[: match.start()] + text[match.end() :]
    return text


def _stop_words_at_operators(text: str) -> Iterator[re.Match[str]]:
    runs = [(is_stop, [*run]) for is_stop, run in groupby(_TOKEN.finditer(text), _is_stop_word)]
    for number, (is_stop, run) in enumerate(runs):
        if not is_stop or number in (0, len(runs) - 1):
            continue
        before, after = runs[number - 1][1][-1][0], runs[number + 1][1][0][0]
        precedes_term = before in _OPERATORS and after not in ("AND", "OR", ")")
        follows_term = after in ("AND", "OR") and before not in (*_OPERATORS, "(")
        if precedes_term or follows_term:
            yield from run


def _is_stop_word(token: re.Match[str]) -> bool:
    return token[0] not in _OPERATORS and token[0].lower() in STOP_WORDS
