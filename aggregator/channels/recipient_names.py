"""Removes the names from a list of recipients that was copied from a mail program."""

import re

_NAMED_RECIPIENT = re.compile(
    r"""
    (?:^|(?<=[,;\n]))[ \t]*+
    (?:
        "(?>(?:[^"\\\n]|\\.){0,200})"[ \t]*+
      | (?:(?!feed\b)(?>(?:[^"@:/<>,;.\n]|\.(?!\w)){1,80}),)?  # a surname, unlike a channel or a mistyped address
        [^"@:<>,;\n]{0,200}+
    )
    <(?P<address>[^<>\s@]++@[^<>\s]++)>
    """,
    re.VERBOSE | re.IGNORECASE,
)


def strip_recipient_names(text: str) -> str:
    """Reduce `"Lind, Ada" <address>` and `Okoro, Ben <address>` to the address, so that a list can be split at commas.

    The separators and all other channels stay as they are.
    """
    return _NAMED_RECIPIENT.sub(r" \g<address>", text)
