"""Translates what people type into the syntax of the query parser."""

import re
import unicodedata

from aggregator.index.queries.fields import ALSO_CALLED, NAMES

# Names of fields in other programs. "since:", "after:", "before:" and "until:" become limits of `published:`.
_OTHER_NAME = re.compile(rf"(?<![\w:/.\"])({'|'.join(ALSO_CALLED)}):(?=\S)", re.IGNORECASE)
_BORDER = re.compile(r"(?<![\w:/.\"])(since|after|before|until):(?:\"([^\"]+)\"|([^\s()\"]+))", re.IGNORECASE)
_BORDERS = {"since": '["{}" TO *]', "after": '{{"{}" TO *]', "before": '[* TO "{}"}}', "until": '[* TO "{}"]'}
# A range as people write it: "[last week to today]". The parser wants TO, and quotes around several words.
_RANGE = re.compile(r"(?<=published:)([\[{])\s*([^\"\]}]+?)(?: to |,)\s*([^\"\]}]+?)\s*([\]}])", re.IGNORECASE)
QUOTES = str.maketrans(dict.fromkeys("“”„‟«»‹›「」『』〝〞＂", '"') | dict.fromkeys("`´ʼ′", "'"))
_MINUS = re.compile(r'(?<!\S)[–−!](?=["(]?\w)')  # before a word: a minus as word processors write it, or !
_HOME = re.compile(r"(?<=site:)https?://[^\s\"()]+", re.IGNORECASE)  # an address as the value of a field
_SINGLE = re.compile(r"(?<=:)['‘‚]([^'’‘\"]+)['’‘]")  # the value of a field: author:'Ada Lind'
# What is punctuation to a person but syntax to the parser: a question mark, a dash between spaces, a slash or an
# apostrophe before a word.
_PUNCTUATION = re.compile(r"\?|(?<!\S)[-+–—]+(?!\S)|(?<![\w.])[/']")
# "Ferry but not dogs" leaves out the dogs. "But not only" does not, and a longer text is a sentence.
_BUT_NOT = re.compile(
    r"(?<=\w) (?:(?:and|but) not|except|excluding) (?!(?:just|only|as|an?|the|for|passing|mention\w*)\b)(?=\w)",
    re.IGNORECASE,
)
MOST_TYPED = 10  # words of such a query
_OR = re.compile(r'"[^"]*"|(?<=[^\s(:] )or(?= [^\s)])')  # between two things that are looked for
_LISTED = re.compile(r",(?= [^,]+(?:, [^,]+)*,? or )")  # a comma before a later "or": "boat, horse or ferry"
# A headline that begins with the name of a field: "Body: a sculptor …". A blank follows the colon.
_HEADLINE = re.compile(rf"\s*({'|'.join(NAMES)}):(?= +\S+ +\S+ +\S)", re.IGNORECASE)


def cleaned(text: str) -> str:
    """The query in the signs, names of fields and operators that the parser knows."""
    text = text.replace("\N{SOFT HYPHEN}", "")
    if not text.isprintable():
        text = "".join(" " if unicodedata.category(letter)[0] == "C" else letter for letter in text)
    text = unicodedata.normalize("NFC", text).translate(QUOTES).replace(" && ", " AND ").replace(" || ", " OR ")
    text = _HOME.sub(r'"\g<0>"', text)
    text = _PUNCTUATION.sub(" ", _MINUS.sub("-", _SINGLE.sub(r'"\1"', text)))
    text = _with_fields(_HEADLINE.sub(r"\1 ", text))
    if '"' not in text:
        text = _LISTED.sub(" or", text).replace(", or ", " or ")
        text = _BUT_NOT.sub(" -", text) if len(text.split()) <= MOST_TYPED else text
    return _OR.sub(lambda found: "OR" if found[0] == "or" else found[0], text)


def _with_fields(text: str) -> str:
    """The text with our names of fields, and with limits of time as the parser takes them."""
    text = _OTHER_NAME.sub(lambda found: f"{ALSO_CALLED[found[1].lower()]}:", text)
    text = _BORDER.sub(lambda found: f"published:{_BORDERS[found[1].lower()].format(found[2] or found[3])}", text)
    return _RANGE.sub(lambda found: f"{found[1]}{_bound(found[2])} TO {_bound(found[3])}{found[4]}", text)


def _bound(text: str) -> str:
    return f'"{text}"' if " " in text else text
