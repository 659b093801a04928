"""Further names for outlets: those named earlier, the story's own outlet, and outlets that are not in the table."""

import re

from aggregator.attribution.english.words import ADVERB, SPEECH, TELL, WORD_LISTS, either, one_from

BACK_REFERENCE = re.compile(
    rf"[Tt](?<!\w.)h(?:e|at|is)\s+(?:[\w-]+\s+)?(?P<noun>{one_from('nouns that refer back')})\b"
    r"(?!\s+(?:store|shop|mall))"
)
"""An outlet that was named earlier, if somebody tells it something."""

TOLD_IT = re.compile(
    rf"\b(?:{TELL}(?:\s+{ADVERB})*|{SPEECH}\s+(?:to|with)|interview\s+with|(?P<according>according\s+to|per))\s+$", re.I
)

NOUN_KINDS = {
    "magazine": {"magazine", "trade"},
    "mag": {"magazine", "trade"},
    "glossy": {"magazine"},
    "weekly": {"magazine", "newspaper"},
    "newspaper": {"newspaper"},
    "paper": {"newspaper"},
    "tabloid": {"newspaper", "magazine"},
    "site": {"site", "magazine", "newspaper", "broadcaster", "trade", "programme"},
    "website": {"site", "magazine", "newspaper", "broadcaster", "trade", "programme"},
    "blog": {"site"},
    "broadcaster": {"broadcaster"},
    "network": {"broadcaster"},
    "channel": {"broadcaster"},
    "programme": {"programme", "podcast", "broadcaster"},
    "program": {"programme", "podcast", "broadcaster"},
    "podcast": {"podcast"},
}
"""The kinds of outlets that a noun may mean. Other nouns may mean any kind but a platform."""

SHORT_FORMS = frozenset(WORD_LISTS["short names"])
"""Last words of a name by which a story calls the outlet again."""

US = re.compile(
    rf"\b{TELL}(?:\s+{ADVERB})*\s+(?P<us>us)(?=\s*(?:exclusively|EXCLUSIVELY)?[.,;:!?“”\"])"
    r"|\b(?P<our>[Oo]ur)\s+(?:insider|source)s?\b"
)
"""The outlet that publishes the story."""

_CAPITAL = r"[A-Z](?<!\w.)"  # searching for the capital first is faster than starting with \b

_NOT_FIRST_WORDS = WORD_LISTS["not the start of a name"]

_NO_NAME = rf"(?!{either(*(f'(?<={word[0]}){word[1:]}' for word in _NOT_FIRST_WORDS))}\b)"
"""Placed after the first letter of a name, this rules out words such as "Breaking" in "Breaking News"."""

_LAST = one_from("ends of names")

UNLISTED = re.compile(
    rf"{_CAPITAL}(?:{_NO_NAME}[\w’'&-]+\s+(?:[A-Z][\w’'&-]+\s+){{0,2}}(?:{_LAST})\b|(?<=R)adio\s+[A-Z]\w+\b)"
)
"""Names that look like those of outlets, but are not in the table."""

CALL_SIGN = re.compile(r"[KW](?<!\w.)[A-Z]{3}(?:-(?:TV|FM))?\b")
"""The call sign of a station in the United States."""

NETWORKS = ("ABC", "CBS", "CTV", "NBC", "Fox", "FOX")
_PLACE = rf"(?:{one_from('places of local stations')}(?![\w-]))"
_CHANNEL = r"[ -]?\d\d?(?![\w/%]|[.,:]\d|[ -](?i:(?:minute|hour|day|week|month|year|time)s?|[ap]\.?m)\b)"

LOCAL_STATION = re.compile(
    rf"\b(?:{either(*NETWORKS)}(?:{_CHANNEL}(?: {_PLACE})?| {_PLACE})|(?:CBS|CTV) News {_PLACE})"
)
"""A station that is named after its network, but has a newsroom of its own: "NBC Chicago", "Fox 5 Atlanta"."""

DOMAIN_NAME = re.compile(r"(?<![\w@/.-])\w[\w-]*$")

DOMAIN_END = re.compile(r"\.(?:com|co\.uk|com\.au|net|org|tv|ie)\b(?!/)")
"""The last part of an address in a text, and what stands before it."""

_CALLED = one_from("nouns before an unlisted name")
_NAME = r"[A-Z][\w’'&!-]+(?:\s+[A-Z&][\w’'&!-]*){0,3}"
_NOT_A_NATIONALITY = r"(?!(?:US|UK|[A-Z]\w+(?:an|ish|ese|ch|li|di)|[A-Z]\w+[’']s?)\s+(?:magazine|newspaper)\b)"

UNLISTED_CALLED = re.compile(
    rf"\b(?:(?=[A-Z])(?!{either(*_NOT_FIRST_WORDS)}\b)(?:[A-Z]\w+[’']s\s+)?{_NOT_A_NATIONALITY}"
    rf"(?P<before>{_NAME})\s+(?:magazine|newspaper)\b"
    rf"|{_CALLED}\s+[“\"‘']?(?P<after>{_NAME}))"
)
"""Names that the text calls an outlet: "told the website Glimmer", "Glimmer magazine"."""

UNLISTED_REVEALS = re.compile(rf"\b(?:[A-Z][\w’'&-]+\s+){{1,3}}(?=can\s+(?:{ADVERB}\s+)*(?:reveal|confirm)\b)")

REQUIRED_WORDS = {
    UNLISTED: frozenset(word.lower() for word in WORD_LISTS["ends of names"]),
    UNLISTED_CALLED: frozenset(noun.split()[-1] for noun in WORD_LISTS["nouns before an unlisted name"]),
    UNLISTED_REVEALS: frozenset(("reveal", "confirm")),
    US: frozenset(("us", "our")),
}
"""Every match of a pattern has at least one of these words. They are looked up first, which is much faster."""

TOGETHER = re.compile(
    r"(?:\s+(?:in|last|on|this)\s+\w+)?\s*(?:,|&|,?\s+and|,?\s+or|\s+as\s+well\s+as|\s+along\s+with)\s*"
    r"(?:to\s+|the\s+|both\s+|with\s+)*"
)
"""The words between two names in a row."""

COUNTRIES = frozenset(("US", "UK"))
"""In capitals, alone or before a small word, these are countries: "the US magazine People"."""
SMALL_IN_NAMES = frozenset(WORD_LISTS["optional capitals"])
"""Words of a name that may be written without their capital."""
