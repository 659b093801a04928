"""Rewrites a text so that a tokenizer for English also finds the words of other languages and scripts.

A query has no language, so the same rules apply to every story and every query, on both backends:

- An elided word is separated from the next: "l'actrice" becomes "l" and "actrice".
- In scripts where spaces don't delimit words, each character is a term. A word of a query is then matched as a phrase.
- Marks and letter variants that writers often leave out are removed: "ё" becomes "е", and "ά" becomes "α".
- "&", which the tokenizers would drop, becomes the word "and".
"""

import re
import unicodedata
from collections.abc import Callable
from functools import cache

from tantivy import TextAnalyzerBuilder, Tokenizer

_BREAK = "\N{ZERO WIDTH SPACE}"  # both tokenizers split there

# These are the contents of character classes in regular expressions.
HAN = "\u3005\u3400-\u4dbf\u4e00-\u9fff\uf900-\ufaff\U00020000-\U0003134f"
HIRAGANA = "\u3041-\u3096\u309d-\u309f"
KATAKANA = "\u30a1-\u30fa\u30fc-\u30ff"
HANGUL = "\uac00-\ud7a3"  # Korean has spaces, but not before its particles
THAI = "\u0e01-\u0e30\u0e32\u0e33\u0e40-\u0e46"
UNSPACED = HAN + HIRAGANA + KATAKANA + HANGUL + THAI
MARKS = "".join(char for char in map(chr, range(0x300, 0xE80)) if unicodedata.category(char).startswith("M"))

# An apostrophe before a vowel or "h", as in French, Italian and Catalan, but not in "O'Hara", "ma'am" or "ne'er".
ELISION = (
    r"['’‘＇](?<=[^\W\d_].)(?<!(?<![^\W_])[oO].)"
    r"(?=[aeiouyhàáâäèéêëìíîïòóôöùúûüæœAEIOUYHÀÁÂÄÈÉÊËÌÍÎÏÒÓÔÖÙÚÛÜÆŒ][A-Za-zÀ-ÖØ-öø-ɏ]{2})"
)

# Patterns with large character classes are slow to compile, so that is left until they are used.
_compiled: Callable[[str], re.Pattern[str]] = cache(re.compile)
_ELISION = re.compile(ELISION)
_OTHER_SCRIPT = "[\u0300-\u1fff\u3005-\ufdff\U00020000-\U0003134f]"  # not Latin letters or punctuation
_UNSPACED_BOUNDARY = (
    rf"[{UNSPACED}][{MARKS}]*+(?=\S)|\S(?=[{UNSPACED}])"  # ends where a term of one character starts or ends
)
_LETTER_VARIANTS = {
    **dict(zip("ёЁ", "еЕ", strict=True)),
    **dict(zip("άέήίόύώϊϋΐΰςΆΈΉΊΌΎΏΪΫ", "αεηιουωιυιυσΑΕΗΙΟΥΩΙΥ", strict=True)),
    **dict.fromkeys("أإآٱ", "\N{ARABIC LETTER ALEF}"),
    **dict.fromkeys("\N{ARABIC LETTER ALEF MAKSURA}\N{ARABIC LETTER FARSI YEH}", "\N{ARABIC LETTER YEH}"),
    "\N{ARABIC LETTER KEHEH}": "\N{ARABIC LETTER KAF}",
    "\N{ARABIC LETTER TEH MARBUTA}": "\N{ARABIC LETTER HEH}",
    "\N{ARABIC TATWEEL}": "",
    "\N{ZERO WIDTH NON-JOINER}": _BREAK,  # before the endings of Persian words
}


def normalize_scripts(text: str) -> str:
    """Apply the rules above, and compose accents with their letters. Applying it twice finds the same words."""
    if not text.isascii():
        text = unicodedata.normalize("NFC", text).replace(
            "İ", "I"
        )  # in lower case, the dot would be a second character
        if _compiled(_OTHER_SCRIPT).search(text):
            text = _compiled(_UNSPACED_BOUNDARY).sub(rf"\g<0>{_BREAK}", text.translate(_folding_table()))
    return _ELISION.sub(rf"\g<0>{_BREAK}", text).replace(" & ", " and ").replace("&", " and ")


@cache
def _folding_table() -> dict[int, str]:
    """Build a `str.translate` table that unifies letter variants and removes marks.

    It removes accents, Hebrew and Arabic vowel points, and the other marks at which tantivy would split a word.
    """
    tokenizer = TextAnalyzerBuilder(Tokenizer.simple()).build()
    removed = [mark for mark in MARKS if unicodedata.combining(mark) or not tokenizer.analyze(mark)]
    return str.maketrans(_LETTER_VARIANTS | dict.fromkeys(removed, ""))
