"""The words that show that an outlet is only mentioned: a cover, an award, an employer, a request to readers."""

import re

from aggregator.attribution.english.words import JOURNALISTS, OUTLET_NOUN, TELL, either, one_from

_MODIFIER = r"(?:(?!(?:with|and|to|for|by|as|of|in|on|at|that|about|from)\b)[\w-]+\s+)?"

NOT_THE_OUTLET = re.compile(rf"^(?:[’']s?)?\s+{_MODIFIER}{one_from('things named after an outlet')}\b", re.I)
"""Words after a name that make it mean another thing: a cover, an award, an employer."""

JOURNALIST = re.compile(
    rf"^(?:[’']s?)?\s+(?:show\s+)?(?:former\s+)?(?:{JOURNALISTS}|editor-in-chief|chief|alum)\b", re.I
)
"""The outlet is named as an employer. It is credited only if somebody speaks to its staff."""

NAME_GOES_ON = re.compile(
    rf"^(?:[’']s)?[\s-]+(?:of\s+the\s+)?(?=[A-Z0-9])(?!(?:(?i:{OUTLET_NOUN})|EXCLUSIVELY|I|The|In|On|As|He|She|It|They|A|That"
    r"|And|But|When|Why|How|About|After)\b)"
)
"""The name is a part of a longer one: "Billboard Music Awards"."""

STRONG = re.compile(
    rf"\b(?i:{TELL}|according\s+to|interview\s+with|(?:spoke|speaking|talking|said|revealed)\s+(?:to|with))\s+(?:the\s+)?$"
)
"""Cues after which a complete name means the outlet, whatever follows."""

NOUN_AFTER = re.compile(
    r"^[”\"’]?(?:[’']s)?\s+"
    r"(?:[Mm]agazine|[Ww]eekly|[Nn]ewspaper|[Tt]abloid|[Ww]ebsite|[Ss]how|[Pp]odcast|[Mm]ag|[Rr]adio|[Oo]nline)\b"
)

NOUN_BEFORE = re.compile(
    r"\b(?:magazine|newspaper|tabloid|website|site|weekly|glossy|podcast|newscast|programme|app|mag)s?\s+[“\"‘']?$"
)
"""Nouns beside a name that is also a word, which show that it means an outlet."""

ADDRESSES_READERS = re.compile(rf"^\W*(?:please\s+|to\s+|you\s+can\s+)?{one_from('requests to readers')}\b", re.I)
"""Requests to the reader. They credit nobody."""

_PICTURE = either(
    r"^\W*(?i:(?:featured|cover|main|lead|header)\s+)?"
    r"(?i:photos?|images?|pics?|pictures?|videos?|screen\s?(?:grabs?|shots?)|credits?|gifs?|source)",
    r"\b(?:Photos?|Images?|Pics?|Credits?|Pictures?)",
)

CREDIT_LINE = re.compile(rf"{_PICTURE}(?:\s+(?i:credits?))?\s*(?:via|:|by|courtesy|to|from|©)\b[^.,]{{0,40}}$")
"""The credit of a picture."""

BY_MEANS_OF = re.compile(r"(?<!\()\bvia\s+(?:the\s+)?$", re.I)
"""A network, or a name that is also a thing, may be the means: "via Zoom", "to watch via the BBC"."""

SHOW = re.compile(r"(?:[’']s)?\s+(?:[\w-]+\s+)?(?:show|series|programme|program)\b", re.I)
"""A network is named as that of a programme: "the ITV show"."""

OBJECT = re.compile(r"\b(?:of|at|on|in)\s+(?:the\s+|[A-Z][\w.]*[’']s\s+)?[“\"‘']?$")
"""Words before a name that is no subject: in "the host of Today says", the host speaks."""
