"""Removes zero-width characters and double-encoded entities from HTML."""

import re
from html import unescape

# Hints for line breaks and text direction. A search doesn't find a word that contains one.
ZERO_WIDTH = ("\u00ad", "\u200b", "\u2060", "\ufeff", "\u200e", "\u200f", "\u202a", "\u202b", "\u202c")
# Thai, Lao, Burmese and Khmer separate words with zero-width characters, so there they stay.
UNSPACED_SCRIPTS = "\u0e00-\u0eff\u1000-\u109f\u1780-\u17ff"
# A zero-width character as an entity, or an entity that was encoded twice ("&amp;#8217;").
BAD_ENTITY = re.compile(
    r"&(?:(?:shy|lrm|rlm|ZeroWidthSpace|NoBreak|#(?:173|820[367]|823[4-6]|8288|65279)"
    r"|#[xX]0*(?:[aA][dD]|20(?:0[bBeEfF]|2[a-cA-C]|60)|[fF][eE][fF]{2}));"
    r"|amp;(?:#(?:\d{2,5}|x[\da-fA-F]{2,5})|[lr][sd]quo|[mn]dash|hellip|nbsp|amp|quot|apos"
    r"|[a-zA-Z](?:acute|grave|circ|uml|tilde|cedil));(?=[^<>]*+<))"
)


def repair_characters(markup: str) -> str:
    """Remove zero-width characters, and decode double-encoded entities once."""
    markup = BAD_ENTITY.sub(lambda entity: unescape(entity[0]), markup)
    for character in ZERO_WIDTH:
        if character in markup:
            markup = re.sub(f"{character}(?<![{UNSPACED_SCRIPTS}]{character})", "", markup)
    return markup
