"""Further names for outlets: those named earlier, the story's own outlet, and outlets that are not in the table."""

import re

from aggregator.attribution.english.words import ADVERB, SPEECH, TELL, any_of
from aggregator.people.english.words import words as words_of

BACK_REFERENCE = re.compile(
    r"[Tt](?<!\w.)h(?:e|at|is)\s+(?:[\w-]+\s+)?(?P<noun>magazine|mag|newspaper|paper|tabloid|site|website|outlet|publication|blog|weekly"
    r"|glossy|broadcaster|network|channel|programme|program|podcast)\b(?!\s+(?:store|shop|mall))"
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

SHORT_FORMS = words_of(
    """
    Times Post Mail Star Sun Mirror Express Telegraph Journal Globe Herald Tribune Reporter Enquirer Guardian
    """
)
"""Last words of a name by which a story calls the outlet again."""

US = re.compile(
    rf"\b(?:{TELL}(?:\s+{ADVERB})*)\s+(?P<us>us)(?=\s*(?:exclusively|EXCLUSIVELY)?[.,;:!?“”\"])|\b(?P<our>[Oo]ur)\s+(?:insider|source)s?\b"
)
"""The outlet that publishes the story."""

_BEGINS = r"[A-Z](?<!\w.)"  # a capital is found fast; what stands before it is looked at afterwards

_NO_NAMES = (
    "Breaking Latest Celebrity Entertainment Music Good Bad Big Reality Talk Award Awards Fake Hollywood Other More "
    "Top World The In On A An"
)

_NO_NAME = rf"(?!(?:{'|'.join(f'(?<={word[0]}){word[1:]}' for word in _NO_NAMES.split())})\b)"
"""The first word of a name, behind its first letter, is none of these."""

_LAST = (
    "Telegraph|Times|Post|Herald|Tribune|Gazette|Chronicle|Magazine|Weekly|Journal|Mail|Observer|Examiner|Courier|Radio|FM"
    "|Podcast|Inquirer|Sentinel|Dispatch|Globe|Argus|Advertiser|Bulletin|News|Daily|TV|Show"
)

UNLISTED = re.compile(
    rf"{_BEGINS}(?:{_NO_NAME}[\w’'&-]+\s+(?:[A-Z][\w’'&-]+\s+){{0,2}}(?:{_LAST})\b|(?<=R)adio\s+[A-Z]\w+\b)"
)
"""Names that look like those of outlets, but are not in the table."""

CALL_SIGN = re.compile(r"[KW](?<!\w.)[A-Z]{3}(?:-(?:TV|FM))?\b")
"""The call sign of a station in the United States."""

DOMAIN_NAME = re.compile(r"(?<![\w@/.-])\w[\w-]*$")

DOMAIN_END = re.compile(r"\.(?:com|co\.uk|com\.au|net|org|tv|ie)\b(?!/)")
"""The last part of an address in a text, and what stands before it."""

_CALLED = "magazine|newspaper|tabloid|website|podcast|blog|radio|publication|outlet|gossip site|news site|radio station"

UNLISTED_CALLED = re.compile(
    rf"\b(?:(?=[A-Z])(?!{any_of(_NO_NAMES)}\b)(?:[A-Z]\w+[’']s\s+)?"
    r"(?!(?:US|UK|[A-Z]\w+(?:an|ish|ese|ch|li|di)|[A-Z]\w+[’']s?)\s+(?:magazine|newspaper)\b)"
    r"(?P<before>[A-Z][\w’'&!-]+(?:\s+[A-Z&][\w’'&!-]*){0,3})\s+(?:magazine|newspaper)\b"
    rf"|(?:{_CALLED})\s+[“\"‘']?(?P<after>[A-Z][\w’'&!-]+(?:\s+[A-Z&][\w’'&!-]*){{0,3}}))"
)
"""Names that the text calls an outlet: "told the website Glimmer", "Glimmer magazine"."""

UNLISTED_REVEALS = re.compile(rf"\b(?:[A-Z][\w’'&-]+\s+){{1,3}}(?=can\s+(?:{ADVERB}\s+)*(?:reveal|confirm)\b)")

SIGNS = {
    UNLISTED: words_of(_LAST.lower().replace("|", " ")),
    UNLISTED_CALLED: frozenset(name.split()[-1] for name in _CALLED.split("|")),
    UNLISTED_REVEALS: words_of("reveal confirm"),
    US: words_of("us our"),
}
"""Every match of a pattern has at least one of these words. They are looked up first, which is much faster."""

TOGETHER = re.compile(
    r"(?:\s+(?:in|last|on|this)\s+\w+)?\s*(?:,|&|,?\s+and|,?\s+or|\s+as\s+well\s+as|\s+along\s+with)\s*(?:to\s+|the\s+|both\s+|with\s+)*"
)
"""The words between two names in a row."""

COUNTRIES = words_of("US UK")
"""In capitals, alone or before a small word, these are countries: "the US magazine People"."""
SMALL_IN_NAMES = words_of("the s with on and magazine show podcast online newspaper radio")
"""Words of a name that may be written without their capital."""
