"""Recognises query parameters that track a visitor instead of selecting a page."""

import re
from pathlib import Path

from aggregator.utils.wordlists import read_sections

_LISTS = read_sections(Path(__file__).parent / "data" / "trackers.txt")
_PREFIXES = _LISTS["prefixes"]
_SUFFIXES = _LISTS["suffixes"]
_NAMES = frozenset(_LISTS["names"])
_SOCIAL_CAMPAIGN = re.compile(r"sf\d+")
_WORD = r"(?!\d+$)[\w.:+@^|~-]*"  # a bare word names a source; a number or a path may name a page
_VALUES = {  # names that mean a tracker or a view only with such a value
    **dict.fromkeys(("ref", "source", "src", "from", "via", "cid", "eid", "uid", "xid", "origin", "partner"), _WORD),
    **dict.fromkeys(("aff", "affi", "affiliate", "medium", "campaign", "trk"), _WORD),
    **dict.fromkeys(
        ("mode", "view", "output", "type", "format", "layout", "version", "display"), r"amp\w*|mobile|print"
    ),
    **dict.fromkeys(("amp", "_amp", "wpamp", "noamp", "nonamp", "isamp", "is_amp"), r"|0|1|true|yes|mobile|canonical"),
    **dict.fromkeys(("print", "printable", "printpage", "rss", "mobile", "nb"), r"|1|true|yes|print"),
    **dict.fromkeys(("sid", "session", "s_id"), r"[0-9a-z,-]{16,}"),
    **dict.fromkeys(("_", "t", "ts", "cb", "rand", "nocache", "timestamp"), r"\d{10,16}"),  # a cache-busting timestamp
    "platform": r"hootsuite|facebook|twitter|instagram|reddit|whatsapp|amp\w*",
    "feature": r"share|shared|youtu\.be|emb_\w+|player_\w+|related",
    "share": r"(?!\d+$)[\w-]+",
    "tid": r"[a-z]{2}_[\w-]+",  # "ss_tw"; other ones are ids
    "cvid": r"[0-9a-f]{16,}",
    "linkid": r"\d{7,}",  # of a shortener; a shorter one may be an id
    "adid": r"\d{12,}",
    "refid": r"\d{1,3}",  # where on Facebook it was clicked; a longer number may be an id
    "m": r"[01]",  # the mobile view of a blog; 202611 would be a month
}
_PATTERNS = {name: re.compile(value, re.IGNORECASE) for name, value in _VALUES.items()}


def is_tracker(name: str, value: str) -> bool:
    """Return whether a query parameter only tracks visitors, so that the page is the same without it.

    In doubt the result is False, because a lost page is worse than a duplicate.
    """
    name = name.lower()
    if name.startswith(_PREFIXES) or name.endswith(_SUFFIXES) or name in _NAMES or _SOCIAL_CAMPAIGN.fullmatch(name):
        return True
    pattern = _PATTERNS.get("ref" if name.endswith("_ref") else name)
    return pattern is not None and pattern.fullmatch(value) is not None


def may_choose_feed(name: str) -> bool:
    """Return whether a parameter such as "source", which tracks a story's readers, may choose among a site's feeds."""
    return _VALUES.get(name.lower()) == _WORD
