"""Rewrites what people type into strict Lucene syntax."""

import re
import unicodedata
from collections.abc import Iterator

from aggregator.index.query.fields import FIELD_ALIASES, FIELDS_AND_ALIASES
from aggregator.index.query.site_addresses import shorten_site_addresses

QUOTES = str.maketrans(dict.fromkeys("“”„‟«»‹›「」『』〝〞＂", '"') | dict.fromkeys("`´ʼ′", "'"))
MAX_KEYWORD_QUERY_WORDS = 10  # a longer text is treated as a pasted sentence

_FIELD_ALIAS = re.compile(rf"(?<![\w:/.\"])({'|'.join(FIELD_ALIASES)}):(?=\S)", re.IGNORECASE)
_DATE_LIMIT = re.compile(r"(?<![\w:/.\"])(since|after|before|until):(?:\"([^\"]+)\"|([^\s()\"]+))", re.IGNORECASE)
# Google News's "when:7d". A length of time that is followed by "ago" is a day.
_RECENT_PERIOD = re.compile(
    r"""(?<![\w:/."])when:(?P<quote>"?)(?P<count>[0-9]{1,5})
    (?P<unit>[hdwmy]|mo|[ ]?(?:min|minute|hr|hour|day|week|month|year)s?)
    (?P=quote)(?![^\s)])(?![ ]ago\b)""",
    re.IGNORECASE | re.VERBOSE,
)
_DATE_RANGES = {"since": '["{}" TO *]', "after": '{{"{}" TO *]', "before": '[* TO "{}"}}', "until": '[* TO "{}"]'}
# "published:[last week to today]": Lucene needs TO, and quotes around several words.
_INFORMAL_RANGE = re.compile(r"(?<=published:)([\[{])\s*([^\"\]}]+?)(?: to |,)\s*([^\"\]}]+?)\s*([\]}])", re.IGNORECASE)
_NEGATION_SIGN = re.compile(r'(?<!\S)[–−!](?=["(]?\w)')  # a typographic minus or "!" before a word
_LONG_WHITESPACE = re.compile(r"\s{3,}")
_SINGLE_QUOTED_VALUE = re.compile(r"(?<=:)['‘‚]([^'’‘\"]+)['’‘]")  # author:'Ada Lind'
# Punctuation that Lucene would read as syntax: "?", a dash between spaces, and a slash or apostrophe before a word.
_PUNCTUATION = re.compile(r"\?|(?<!\S)[-+–—]+(?!\S)|(?<![\w.])[/']")
_PHRASE_OR_INITIALS = re.compile(r'"[^"]*"|(?<![^\s(:-])([^\W\d_]{1,2}&[^\W\d_])(?![^\s)])')  # "R&B" is one name
# "ferry but not dogs" excludes dogs, whereas "but not only" excludes nothing.
_EXCEPT = (
    r" (?!AND NOT)(?i:(?:(?:and|but) not|except|excluding) "
    r'(?!(?:an? |the )?(?:just|only|as|for|passing|mention\w*)\b))(?=[\w"(])'
)
_BUT_NOT = re.compile(rf'"[^"]*"|((?<=[\w")]){_EXCEPT})')
# "but not dogs, sea lions or eels". An item ends before an operator or a field.
_NO_OPERATOR = r"(?!(?i:and|n?or|not) |[-+])"
_TERM = rf'{_NO_OPERATOR}(?:"[^"]*"|\([^()]*\)|[^\s"(),:\[{{]++(?!:))'
_ITEM = rf"(?:\w+:)?{_TERM}(?>(?:(?!{_EXCEPT}) {_TERM})*)"
_SEPARATOR = r"(?: n?or | OR |(?:,? and |, )(?!\w+:))"
_NEXT_ITEM = re.compile(rf"{_SEPARATOR}({_ITEM})(?!{_EXCEPT})")
_EXCLUDED_LIST = re.compile(rf'"[^"]*"|(?<=[\w")])(?: or)?({_EXCEPT})({_ITEM})((?:{_NEXT_ITEM.pattern})+)')
_PHRASE_OR_LOWERCASE_OR = re.compile(r'"[^"]*"|(?<=[^\s(:] )or(?= [^\s)])')
# These match phrases only to skip them. Between plain words, "not" is a word: "sorry not sorry".
_PHRASE_OR_LOWERCASE_NOT = re.compile(
    r'"[^"]*"|((?<=[")]) (?:(?:and|but) not |not (?=["(]))| (?:and|but) not (?=["(]))'
)
_PHRASE_OR_BAR = re.compile(r'"[^"]*"|((?<=[^\s|]) ?\|\|? ?(?=[^\s|]))')
_PAGE_TITLE = re.compile(r'(?:(?!AND |OR |[-+])[^\s|"(]+ ){5,}\| ')  # a headline, a bar and the outlet
_PHRASE_OR_PROXIMITY = re.compile(
    r'"[^"]*"|(?<=\s)((?i:(?:and )?not )?(?i:o?near|pre|adj|[wn])/(?:\d+f?|[sp])|(?i:around)\(\d+\)'
    r'|(?:NEAR|ADJ)[:~]?\d+|(?<=[")] )NEAR)(?=\s)'
)
QUOTED_WILDCARD = re.compile(r"(?<!\S)(\w{2,}\*|\*)(?!\S)")  # but not a censored word
_PROXIMITY_NOTE = 'Operators such as NEAR/5 are read as AND. For words close together, write "red carpet"~5.'
_WILDCARD_NOTE = "A * splits a phrase in quotes, so its parts may be anywhere in a story."
_NOT_NOTE = "'not' was taken as a word. To exclude what follows it, write NOT."
FOREIGN_SYNTAX_NOTES = (_PROXIMITY_NOTE, _WILDCARD_NOTE, _NOT_NOTE)
# "boat, horse or ferry"
_COMMA_BEFORE_OR = re.compile(r'"[^"]*"|(, or(?= )|,(?= (?:[^,"]|"[^"]*"|,(?= ))+? or ))')
# A pasted headline can start with the name of a field: "Body: a sculptor returns".
_HEADLINE_PREFIX = re.compile(rf"({'|'.join(FIELDS_AND_ALIASES)}):(?= +\S+ +\S+ +\S)", re.IGNORECASE)
# These are also ordinary words anywhere in a headline: "It's happening: the tour is back".
_WORD_BEFORE_COLON = re.compile(r"\b(happening|thread|roster):(?=\s)", re.IGNORECASE)


def normalize_query(text: str) -> str:
    """Return the query with the characters, field names and operators that the parser understands."""
    text = _normalize_characters(text)
    text = _replace_unquoted(_PHRASE_OR_PROXIMITY, "AND", text)
    text = shorten_site_addresses(text)
    text = _SINGLE_QUOTED_VALUE.sub(r'"\1"', text)
    text = _NEGATION_SIGN.sub("-", text)
    text = _PUNCTUATION.sub(" ", text)
    text = _PHRASE_OR_INITIALS.sub(lambda match: f'"{match[1]}"' if match[1] else match[0], text)
    text = _HEADLINE_PREFIX.sub(r"\1 ", text)
    text = _WORD_BEFORE_COLON.sub(r"\1", text)
    return _normalize_operators(_normalize_fields(text))


def note_foreign_syntax(text: str) -> Iterator[str]:
    """Yield a note for each kind of syntax in the query that means something else in other search tools."""
    text = _replace_unquoted(_PHRASE_OR_LOWERCASE_NOT, " NOT ", _normalize_characters(text))
    parts = text.split('"')
    if any(_PHRASE_OR_PROXIMITY.findall(text)):
        yield _PROXIMITY_NOTE
    if any(map(QUOTED_WILDCARD.search, parts[1:-1:2])):
        yield _WILDCARD_NOTE
    if re.search(r'[")] not | not ["(]', '""'.join(parts[::2])):
        yield _NOT_NOTE


def _replace_unquoted(pattern: re.Pattern[str], operator: str, text: str) -> str:
    return pattern.sub(lambda match: operator if match[1] else match[0], text)


def _normalize_characters(text: str) -> str:
    text = text.replace("\N{SOFT HYPHEN}", "")
    if not text.isprintable():
        text = "".join(" " if unicodedata.category(char).startswith("C") else char for char in text)
    text = unicodedata.normalize("NFC", text).translate(QUOTES)
    text = _LONG_WHITESPACE.sub("  ", text)  # on a longer run, other patterns would backtrack for hours
    return text.replace(" && ", " AND ").replace(" || ", " OR ")


def _normalize_fields(text: str) -> str:
    text = _RECENT_PERIOD.sub(_rewrite_recent_period, text)
    text = _FIELD_ALIAS.sub(lambda match: f"{FIELD_ALIASES[match[1].lower()]}:", text)
    text = _DATE_LIMIT.sub(_rewrite_date_limit, text)
    return _INFORMAL_RANGE.sub(_rewrite_range, text)


def _rewrite_recent_period(match: re.Match[str]) -> str:
    count, unit = match["count"], match["unit"].strip().lower()
    if unit[0] in "hdw":
        return f"since:now-{count}{unit[0]}"
    if unit == "m":  # a month at Google News, but a minute in our other fields
        unit = "mo"
    return f"since:{count}{unit}"


def _rewrite_date_limit(match: re.Match[str]) -> str:
    keyword, quoted_date, bare_date = match.groups()
    return "published:" + _DATE_RANGES[keyword.lower()].format(quoted_date or bare_date)


def _rewrite_range(match: re.Match[str]) -> str:
    opening, low, high, closing = match.groups()
    return f"{opening}{_quote_if_needed(low)} TO {_quote_if_needed(high)}{closing}"


def _quote_if_needed(text: str) -> str:
    return f'"{text}"' if " " in text else text


def _exclude_list(match: re.Match[str]) -> str:
    """Rewrite a matched list of excluded terms as "-a -b", unless the query is too long to be a keyword query.

    In the length of a query, a list counts as its longest item. A list beside quotes is always rewritten.
    """
    if not match[1]:
        return match[0]
    items = [match[2], *_NEXT_ITEM.findall(match[3])]
    shortened = match.string.replace(match[0], match[1] + max(items, key=len))
    is_beside_quotes = _PHRASE_OR_LOWERCASE_NOT.match(match.string, match.start())
    if len(shortened.split()) > MAX_KEYWORD_QUERY_WORDS and not is_beside_quotes:
        return match[0]
    return "".join(f" -{item}" for item in items)


def _normalize_operators(text: str) -> str:
    if not _PAGE_TITLE.match(text):
        text = _replace_unquoted(_PHRASE_OR_BAR, " OR ", text)
    text = _replace_unquoted(_COMMA_BEFORE_OR, " or", text)
    text = _EXCLUDED_LIST.sub(_exclude_list, text)
    text = _replace_unquoted(_PHRASE_OR_LOWERCASE_NOT, " NOT ", text)
    if len(text.split()) <= MAX_KEYWORD_QUERY_WORDS:
        text = _replace_unquoted(_BUT_NOT, " -", text)
    return _PHRASE_OR_LOWERCASE_OR.sub(lambda match: "OR" if match[0] == "or" else match[0], text)
