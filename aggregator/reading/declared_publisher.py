"""Tells the name of an outlet from the other things that pages declare in its place."""

import re

_COPYRIGHT_NOTICE = re.compile(
    r"^\W*(?:©|&copy;|\(c\)|copyright\b)|(?:©|\(c\)|\bcopyright)\W*\d{4}|\d{4}\s*©|\brights reserved\b", re.IGNORECASE
)


def is_copyright_notice(text: str) -> bool:
    """Return whether a text is a copyright notice such as "© 2026 Lantern Holdings".

    A name that merely ends with the sign is not a notice.
    """
    return _COPYRIGHT_NOTICE.search(text) is not None


def is_outlet_name(text: str) -> bool:
    """Return whether a declared name can be shown: it is not a handle, URL, copyright notice or bare punctuation."""
    is_address = text.startswith("@") or "://" in text
    return any(map(str.isalnum, text)) and not is_address and not is_copyright_notice(text)
