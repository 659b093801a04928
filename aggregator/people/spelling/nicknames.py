"""The nickname in the middle of a name that is not in the gazetteer, as in 'Zelda "Zip" Quarrymoor'."""

import re

# With the space before it. Only a capital and quotation marks show that a stranger's name goes on after it.
# A word in capitals is no nickname, as in "Zelda 'SNUBS' Ida", but initials are.
QUOTED_NICKNAME = re.compile(r" [\"“‘'„«](?![A-Z]{4})[^\W\d_a-z][^\"“”’'«»\n]{1,23}[\"”’'“»](?= )")


def remove_nickname(name: str) -> str:
    """Return a printed name without the nickname in its middle."""
    return QUOTED_NICKNAME.sub("", name)
