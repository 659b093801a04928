"""Decides whether a headline takes news back, confirms it or settles it. Other folders ask two questions.

"Does it turn what the reader has had?" is `find_turn`. For one pair of headlines that is `classify_turn`, or
`is_taken_back_by` and `refutes_grave_news` for only some kinds of turn. These answers may be shown to readers.
"Might it, so that it must not be folded away?" is `may_turn`, or `is_grave_reversal` for only a death or an arrest.

`aftermaths`, `death_turns`, `developments`, `doubts` and `overtaking` apply the rules to the many stories of an event
or a period. import-linter keeps other folders out of the remaining modules, which have the rules.
"""

from aggregator.search.turns.turns import (
    NewsTurn,
    classify_turn,
    drop_earlier_arrests,
    find_turn,
    is_grave_reversal,
    may_turn,
    with_headline,
)
from aggregator.search.turns.undoing import is_taken_back_by, refutes_grave_news

__all__ = [
    "NewsTurn",
    "classify_turn",
    "drop_earlier_arrests",
    "find_turn",
    "is_grave_reversal",
    "is_taken_back_by",
    "may_turn",
    "refutes_grave_news",
    "with_headline",
]
