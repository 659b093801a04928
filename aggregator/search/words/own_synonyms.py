"""Reads the project's own synonyms, in Solr's format: `a, b` find each other, and `a => b, c` finds only b and c."""

import logging
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache
from pathlib import Path

from aggregator.errors import BadInput
from aggregator.index.query.analysis import STOP_WORDS, normalize_word, split_words, tokens
from aggregator.utils.encodings import ADVICE_FOR_OTHER_FILES, decode_text
from aggregator.utils.files import FileStamp, read_stamp

log = logging.getLogger(__name__)

MAX_FILE_BYTES = 2_000_000
MAX_WORDS = 8  # of an expression
MAX_OTHERS = 20  # that one expression finds; they take about 55 of the 1,024 clauses that a search server may allow
MAX_QUOTED_CHARS = 80
_COMMA = re.compile(r"(?<!\\),")
# Its start. A hashtag such as #MeToo is a word, and so is the number that ends "Mambo # 5".
_COMMENT = re.compile(r"^#|\s#(?:\s|$)(?!\d{1,3}\s*(?:,|=>|$))")
_OTHER_SEPARATOR = re.compile(r"\t|(?<!\\);|->")
_LINE_BREAK = re.compile(r"\r\n?|\n")
_UNDECODED = re.compile("[\ufffd\0]")
_STOP_WORDS = frozenset(STOP_WORDS)

Form = tuple[str, ...]  # the words of an expression, without capitals and accents


@dataclass(frozen=True, slots=True)
class ListedExpression:
    """text: as it was typed. others: the other expressions that it finds. finds_itself: False after `a => b`."""

    text: str
    others: tuple[str, ...]
    finds_itself: bool


@dataclass(frozen=True, slots=True, eq=False)
class OwnSynonyms:
    """finds: what each listed expression finds, which may include itself. faults: what is wrong with the file."""

    finds: Mapping[Form, Mapping[Form, str]] = field(default_factory=dict)
    faults: tuple[str, ...] = ()

    def look_up(self, text: str) -> ListedExpression | None:
        """Return what a text finds, or None if it is not listed."""
        if not self.finds:
            return None
        form = _normalise(text)
        found = self.finds.get(form)
        if found is None:
            return None
        others = tuple(other for other_form, other in found.items() if other_form != form)
        return ListedExpression(text, others, form in found)

    def find_all(self, typed: Sequence[str]) -> Iterator[tuple[range, ListedExpression]]:
        """Yield each listed expression in these words, with its positions. They may overlap."""
        if not self.finds:
            return
        forms = [_normalise(word) for word in typed]
        for start in range(len(typed)):
            form: Form = ()
            for end in range(start + 1, min(start + MAX_WORDS, len(typed)) + 1):
                form += forms[end - 1]
                if form in self.finds and (expression := self.look_up(" ".join(typed[start:end]))):
                    yield range(start, end), expression


NO_SYNONYMS = OwnSynonyms()


def load_synonyms(path: Path | None) -> OwnSynonyms:
    """Return the synonyms in a file, which is read again only if it has changed. A missing file has none.

    This raises no error, so that a bad file stops no search and no watch. What can't be used is logged.
    """
    stamp = read_stamp(path) if path else None
    return _load_version(path, stamp) if path and stamp else NO_SYNONYMS


def parse_synonyms(text: str) -> OwnSynonyms:
    """Return the synonyms in the text of a file. Lines for the same expression add up, but they don't form chains."""
    finds: dict[Form, dict[Form, str]] = {}
    faults = []
    for number, line in enumerate(map(str.strip, _LINE_BREAK.split(text)), start=1):
        rule = _COMMENT.split(line, maxsplit=1)[0]
        if not rule:
            continue
        try:
            finds |= _parse_line(rule, finds)
        except BadInput as error:
            faults.append(f"line {number} is skipped, because {error}")
    return OwnSynonyms(finds, tuple(faults))


@lru_cache(maxsize=4)
def _load_version(path: Path, stamp: FileStamp) -> OwnSynonyms:
    try:
        synonyms = _read_file(path, stamp)
    except OSError as error:
        synonyms = OwnSynonyms(faults=(f"the file is skipped, because it can't be read ({error.strerror})",))
    if synonyms.faults:
        log.warning("%s: %s; see `aggregator doctor`", path.name, synonyms.faults[0])
    return synonyms


def _read_file(path: Path, stamp: FileStamp) -> OwnSynonyms:
    if not path.is_file() or stamp.size_bytes > MAX_FILE_BYTES:
        return OwnSynonyms(faults=(f"it is skipped, because it is not a file of at most {MAX_FILE_BYTES:,} bytes",))
    notes: list[str] = []
    # Of a damaged file, only the damaged lines are skipped.
    text = decode_text(path.read_bytes(), path.name, notes.append, strict=False, advice=ADVICE_FOR_OTHER_FILES)
    synonyms = parse_synonyms(text)
    return replace(synonyms, faults=(*synonyms.faults, *notes))


def _parse_line(line: str, earlier: Mapping[Form, Mapping[Form, str]]) -> dict[Form, dict[Form, str]]:
    """Return all that each expression of a line finds, with what it finds by earlier lines. Raises BadInput."""
    if _UNDECODED.search(line):
        raise BadInput("it is not UTF-8")
    if line.count("=>") > 1:
        raise BadInput("it has more than one '=>'")
    sides = [_parse_side(side) for side in line.split("=>")]
    finds = {}
    for form in sides[0]:
        finds[form] = {**earlier.get(form, {}), **sides[-1]}
        if len(finds[form].keys() - {form}) > MAX_OTHERS:
            raise BadInput(f"an expression would find more than {MAX_OTHERS} others")
    return finds


def _parse_side(side: str) -> dict[Form, str]:
    expressions = {}
    for written in filter(None, map(str.strip, _COMMA.split(side))):
        if _OTHER_SEPARATOR.search(written):
            _refuse_other_separators(written)
        parts = split_words(written)
        text = " ".join(parts)
        form = _normalise(text)
        if _STOP_WORDS.issuperset(form):
            raise BadInput(f"{written[:MAX_QUOTED_CHARS]!r} has no word that can be searched for")
        if len(parts) > MAX_WORDS:
            raise BadInput(f"{written[:MAX_QUOTED_CHARS]!r} has more than {MAX_WORDS} words")
        expressions[form] = text
    if not expressions:
        raise BadInput("one of its sides is empty")
    return expressions


def _refuse_other_separators(expression: str) -> None:
    """Raise BadInput if a tab, ";" or "->" stands between words, which would else be taken for one expression."""
    if sum(bool(split_words(part)) for part in _OTHER_SEPARATOR.split(expression)) > 1:
        raise BadInput(f"{expression[:MAX_QUOTED_CHARS]!r} has a tab, ';' or '->' where ',' or '=>' belongs")


def _normalise(text: str) -> Form:
    """Split a text into normalised words, for looking up synonyms.

    The words are not stemmed, so that a line for "wags" leaves "wag" alone.
    """
    return tuple(filter(None, map(normalize_word, tokens(text))))
