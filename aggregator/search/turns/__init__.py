"""Decides whether a headline takes news back, confirms it or settles it. Other folders ask two questions.

"Does it turn what the reader has had?" is `find_turn`. For one pair of headlines that is `classify_turn`, or
`is_taken_back_by` and `refutes_grave_news` for only some kinds of turn. These answers may be shown to readers.
"Might it, so that it must not be folded away?" is `may_turn`, or `is_grave_reversal` for only a death or an arrest.

The names from `aftermaths`, `death_turns`, `developments`, `doubts` and `overtaking` apply the rules to the many
stories of an event or a period. import-linter lets other folders import only what this file offers.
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
lazy from aggregator.search.turns.aftermaths import (
    SAME_OUTCOME,
    Aftermath,
    AftermathReader,
    find_rebuttal,
    first_reports,
    invites_denial,
    judge_aftermath,
    match_outcome_words,
    match_quotable,
    may_answer,
    only_denies,
)
lazy from aggregator.search.turns.death_turns import read_death_turns, scan_death_turns
lazy from aggregator.search.turns.developments import (
    MIN_DELAY,
    find_development,
    find_first_reversal,
    find_next_step,
    find_overtaken,
    follow_outlet,
    is_provisional,
    is_side_story,
    list_steps,
    outdates,
    reverses_own_report,
)
lazy from aggregator.search.turns.doubts import choose_later_story, find_doubt, find_new_doubt, is_negative, list_doubts
lazy from aggregator.search.turns.first_statements import states_first
lazy from aggregator.search.turns.overtaking import find_confirmation, is_next_step, takes_news_back

__all__ = [
    "MIN_DELAY",
    "SAME_OUTCOME",
    "Aftermath",
    "AftermathReader",
    "NewsTurn",
    "choose_later_story",
    "classify_turn",
    "drop_earlier_arrests",
    "find_confirmation",
    "find_development",
    "find_doubt",
    "find_first_reversal",
    "find_new_doubt",
    "find_next_step",
    "find_overtaken",
    "find_rebuttal",
    "find_turn",
    "first_reports",
    "follow_outlet",
    "invites_denial",
    "is_grave_reversal",
    "is_negative",
    "is_next_step",
    "is_provisional",
    "is_side_story",
    "is_taken_back_by",
    "judge_aftermath",
    "list_doubts",
    "list_steps",
    "match_outcome_words",
    "match_quotable",
    "may_answer",
    "may_turn",
    "only_denies",
    "outdates",
    "read_death_turns",
    "refutes_grave_news",
    "reverses_own_report",
    "scan_death_turns",
    "states_first",
    "takes_news_back",
    "with_headline",
]
