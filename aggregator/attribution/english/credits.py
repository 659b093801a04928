"""The words that credit an outlet, right before or right after its name."""

import re

from aggregator.attribution.english.words import (
    ADVERB,
    BEFORE_NAME,
    FILLER_WORD,
    JOURNALISTS,
    OUTLET_NOUN,
    SPEECH,
    TELL,
    WORD_LISTS,
    any_of,
    either,
    one_from,
)


def _before_name(*cues: str, start: str = r"\b", flags: int = 0) -> re.Pattern[str]:
    """Compile a pattern that matches one of the cues at the end of the text that precedes an outlet's name."""
    return re.compile(rf"{start}{either(*cues)}\s+{BEFORE_NAME}$", flags)


_PERSON = r"[A-Z][\w.’'-]*(?:\s+[A-Z][\w.’'-]*){0,2}"

TOLD = _before_name(
    rf"(?i:{TELL})(?:\s+{ADVERB})*",
    rf"(?i:{TELL})\s+(?:{JOURNALISTS}|{_PERSON})\s+(?:on|of|at|from|for|over\s+at)",
    rf"(?i:{SPEECH})\s+{FILLER_WORD}{{0,6}}?(?:to|with|To|With)",
    rf"(?i:{one_from('meeting verbs')})\s+{FILLER_WORD}{{0,2}}?(?:with|by|on|at)",
    r"as\s+told\s+to",
    r"quoted\s+as\s+saying\s+(?:in|by|to)",
)
"""Somebody speaks to the outlet."""

_INTERVIEW_PREPOSITION = r"(?:to|with|for|(?:given|sent|provided)\s+to|published\s+in|published\s+by|in)"

INTERVIEW = _before_name(
    rf"{one_from('interview nouns')}(?:\s+{FILLER_WORD}{{0,3}}?)?\s*{_INTERVIEW_PREPOSITION}",
    rf"{one_from('verbs of saying in an outlet')}\s+in",
    r"(?:confided|confides)\s+in",
    r"(?:interviews?|chats?|conversation)\s+on",
    r"(?:interviewed|asked|quizzed|reached|contacted|approached)\s+(?:by|for|in)",
    rf"(?:wrote|writes|writing|penned|pens)\s+(?:in|(?:an?|the|his|her|their|in)\s+{FILLER_WORD}{{0,5}}?(?:for|in))",
    start=r"(?<![\w-])",
    flags=re.I,
)
"""Somebody was interviewed by the outlet or wrote in it."""

APPEARANCE = _before_name(
    r"(?:cover\s+(?:story|interview)|issue|edition|video|segment|feature)\s+(?:for|of|with|in)",
    r"(?:clips?|previews?|sneak\s+peeks?|teasers?|segments?|episodes?)\s+(?:from|of)(?:\s+\w+day[’']s)?",
    r"(?:stop(?:ped|s)|drop(?:ped|s)|swung)\s+by",
    r"(?:called|calls|calling)\s+into",
    r"guest\s+co-?host(?:ing|ed|s)",
    rf"{one_from('appearances')}\b[^.;:!?“”\",]{{0,60}}?\b(?:on|during|at|to|in)",
    flags=re.I,
)
"""Somebody appears in the outlet. That is a credit only if they say something there."""

COVER = _before_name(r"covers?\s+of")
"""Somebody is on the cover. That is a credit only if they speak: "graces the cover of Elle and reveals"."""

_SPEAKS_ON_AIR = rf"\b(?i:{SPEECH}|{TELL}|interviewed|sat\s+down|asked|grilled)\b"
_NOT_WORKING = rf"(?:(?!\b{one_from('working on air')}\b)[^.;:!?“”\"]){{0,60}}?"
_WHICH = r"(?:(?:an?|the|her|his|their|this|last|\w+day(?:[’']s)?(?:\s+(?:night|morning)[’']s)?|\w+[’']s)\s+)?"
_EPISODE_OF = rf"(?:(?:[\w-]+\s+){{0,2}}{one_from('broadcasts')}\s+(?:of|with|on|to)\s+)?"

ON_AIR = re.compile(
    either(rf"{_SPEAKS_ON_AIR}{_NOT_WORKING}\b(?:[Oo]n|[Dd]uring|in)", r"^\W*(?:On|During)")
    + rf"\s+{_WHICH}{_EPISODE_OF}{BEFORE_NAME}$"
)
"""Somebody speaks in a programme, a podcast or on a station."""

_REPORT_IN = (
    rf"(?:[\w-]+\s+){{0,2}}{one_from('reports as sources')}\s+"
    r"(?:(?:published|printed|shared|posted|featured)\s+)?(?:by|from|in|on|at|of|with|obtained\s+by)\s+"
)

ACCORDING = re.compile(
    either(
        rf"\b{one_from('source introductions')}\s+(?:{one_from('words before a report')}\s+)*(?:{_REPORT_IN})?",
        r"\(\s*(?:via|per|source|h/t|from|by|through):?\s*",
        r"\b(?:source|h/t|via):\s*",
    )
    + rf"\s*{BEFORE_NAME}$",
    re.I,
)
"""The story names the outlet as its source."""

REPORTED_BY = _before_name(
    rf"{one_from('published by')}\s+(?:exclusively\s+|first\s+)?by",
    r"(?:seen|viewed|reviewed|acquired|shared)\s+(?:exclusively\s+)?by",
    rf"{one_from('published in')}\s+(?:\w+\s+)?(?:in|on|at)",
    rf"{one_from('report nouns')}\s+(?:\w+\s+)?(?:from|by|in|on)",
    r"(?:outlets|sites|tabloids|magazines|publications|media)\s*,?\s+(?:including|like|such\s+as)",
    r"(?:sources?|insiders?)\s+(?:at|from|for|of)",
    flags=re.I,
)
"""The outlet reported, published or obtained it."""

INVERTED = _before_name(one_from("verbs before the name"), start=r"[,”\"’'—–-]\s*(?:as\s+)?(?:also\s+|first\s+)?")
""""…, reports TMZ"."""

OBTAINED = re.compile(r"\b(?:obtain(?:ed|s)|seen|viewed|reviewed|acquired|shared|released|uncovered|unearthed)\b", re.I)
"""The outlet has seen something that is then its source."""

OBTAINED_SURELY = re.compile(r"\bobtained\b", re.I)

SEEN = re.compile(r"(?:seen|viewed|reviewed|acquired|shared)\b", re.I)
"""These verbs give a source only if the thing is a document."""

_AUXILIARY = rf"(?:{any_of('has have had can may will would did also')}|(?:is|was|are|were)(?=\s+(?:\w+\s+)?\w+ing\b))"

_NAME_TAIL = (
    rf"^(?:\s+(?:{OUTLET_NOUN}|online|news))?(?:\.com\b)?[”\"’)]?(?:\s*\([^()]{{0,40}}\))?"
    r"(?:\s*,[^,.;:]{0,60},)?(?:\s+(?:and|&)\s+(?:the\s+)?(?:other|others)[\w\s]{0,30}?)?"
)

_EMPLOYEE = r"(?:[’']s?(?P<employee>\s+[A-Z][\w’'-]+\s+[A-Z][\w’'-]+)?)?"  # CNN's Ada Lind
_ITS_REPORT = (
    rf"(?:\s+{any_of('own latest new cover original exclusive report story article then reporter reporters')})*"
)
_BEFORE_VERB = rf"(?:\s+(?:{_AUXILIARY}|{ADVERB}|{any_of('not similarly separately')}))*"

NEWS_VERBS = frozenset(WORD_LISTS["press verbs"])
"""Verbs with which only the press speaks. A company announces, explains or adds something, and so does a presenter."""

ANNOUNCED = re.compile(r"(?:revealed|confirmed|released|posted|denied|debuted)\s+(?:\w+\s+)?by\b", re.I)
"""With a company, these verbs report its own announcement."""

QUESTIONS = frozenset(("interviewed", "asked", "spoke", "caught up", "checked in"))
"""Verbs with which an outlet lets somebody else speak."""

REPORTS = re.compile(rf"{_NAME_TAIL}{_EMPLOYEE}{_ITS_REPORT}{_BEFORE_VERB}\s+(?P<verb>{one_from('reporting verbs')})\b")
"""The outlet says something."""

REPORTS_SURELY = re.compile(
    rf"^(?:\s+{OUTLET_NOUN})?(?:\s+{_AUXILIARY}|\s+{ADVERB})*\s+"
    r"(?:(?:claims|claimed|alleges|alleged|alleging|insists|reported(?!\s+(?:to|for|from)\b)|reporting|learned)\b"
    rf"|(?:reports|writes|wrote|says|said|suggests|notes|adds|states|reveals|revealed|confirmed|confirms)\s+that\b"
    rf"|broke\s+the\s+(?:news|story))"
    r"|^[’']s?\s+(?:\w+\s+){0,2}(?:story|report|article)\s+(?:claims|claimed|alleges|alleged|says|said|suggests)\b"
)
"""The same, for a name that is also a word and begins a sentence."""

SOURCE_OF = re.compile(
    rf"{_NAME_TAIL}(?:[’']s?)?\s+(?:own\s+|exclusive\s+|royal\s+|palace\s+)?"
    r"(?:sources?|insiders?|tipsters?|spy|spies|informants?|moles?)\b"
)
""""The Daily Mail source said", "a Us Weekly insider"."""

_ITS = rf"^(?:\s+{OUTLET_NOUN})?(?:[’']s?)?\s+(?:[\w-]+\s+){{0,2}}?"

REPORT_OF = re.compile(
    rf"{_ITS}(?:reports?|article|expos[eé]|exclusive|allegations?|claims?|reviews?)\b"
    r"(?!\s+(?:for|on)\s+(?:duty|rehearsal))"
)
""""The TMZ report"."""

INTERVIEW_OF = re.compile(rf"{_ITS}(?:op-?eds?|interview|profile|essay|cover\s+story|tell-?all|Q&A)\b")
""""Her Vogue interview"."""

CAN_REVEAL = re.compile(
    rf"{_NAME_TAIL}\s+(?:(?:has|have)\s+(?:{ADVERB}\s+)*(?:learned|learnt)\b"
    rf"|can\s+(?:{ADVERB}\s+)*(?:reveal|confirm|report|disclose)\b"
    r"|(?:can|has)\s+(?:now\s+)?exclusively)"
)
"""Words with which an outlet presents its own news."""

EXCLUSIVELY = re.compile(r"^(?:\.com)?\s*,?\s*(?:EXCLUSIVELY|exclusively|in an exclusive)\b")
