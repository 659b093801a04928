"""English phrases that show where a story has its information from."""

import re
from collections.abc import Sequence

# A sentence that continues an earlier credit: "the insider added", "the magazine also says".
CONTINUES_CREDIT = re.compile(
    r"\b(?:the|this|that|another|a)\s+(?:same\s+|second\s+|other\s+)?(?:source|insider)\b"
    r"|\b(?:the|this|that)\s+(?:friend|pal|outlet|magazine|newspaper|paper|tabloid|site|website|publication|report|article)"
    r"\s+(?:\w+\s+)?(?:said|says|added|adds|claim(?:s|ed)|told|tells|note[sd]|report(?:s|ed)|wrote|writes|continue[sd])\b",
    re.I,
)

# An outlet's own finding ("TMZ has learned"), as opposed to what it "previously reported".
OWN_FINDING = re.compile(
    r"\b(?:learn(?:ed|t|s)?|reveals?|confirms?|obtained|discovered|understands?|exclusively)\b", re.I
)

# A broadcaster is credited for news, and is not just its subject: "as reported by CNN".
REPORTED = re.compile(r"\b(?:report(?:s|ed|ing)?|according|per|via|learn(?:ed|s|t)?)\b", re.I)

# The credit of a picture, such as "Courtesy of".
PICTURE_CREDIT = re.compile(r"\W*(?:credit|courtesy|photo|picture|image)", re.I)

# A credit for background: "in a 2009 interview", "a source recently told".
LONG_AGO = re.compile(
    r"\b(?:recently|previously|at the time|(?:last|this past|earlier this)\s+(?:week|month|year|spring|summer)"
    r"|(?:in|a)\s+(?:19|20)\d\d|(?:in|last)\s+"
    r"(?:January|February|March|April|May|June|July|August|September|October|November|December))\b",
    re.I,
)

# "first reported by", "broke the news"
FIRST = re.compile(r"\b(?:first|broke)\b", re.I)

# "according to court papers", "records show"
FROM_DOCUMENT = re.compile(
    r"\b(?:according\s+to|obtained|seen|reviewed|filed|in|by|per)\s+(?:\w+\s+){0,3}"
    r"(?:documents?|(?:court|public|town)\s+(?:papers|records)|filings?|lawsuit|petition|affidavit|police\s+report|certificate)\b"
    r"|\b(?:documents?|papers|filings?|records|permits?|deeds?)\s+(?:show|say|state|reveal|list)s?\b",
    re.I,
)


def join_names(names: Sequence[str]) -> str:
    """Join names into an English list: "A, B and C"."""
    if len(names) < 2:
        return "".join(names)
    return f"{', '.join(names[:-1])} and {names[-1]}"
