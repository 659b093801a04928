"""An editor's rules about which spellings count for a person.

A *spelling* is the text of a mention. It may be a listed name, or a form that the tagger derives, such as a surname.
Spellings that differ only in capitals, accents or punctuation are the same.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Literal

from aggregator.people.spelling.fold import key

# "not-alone": the spelling counts only in a story that also names the person in another way.
SpellingUse = Literal["on", "not-alone", "off"]


@dataclass(frozen=True, slots=True)
class SpellingRule:
    """Says whether a spelling counts for a person."""

    text: str
    use: SpellingUse

    def describe(self) -> str:
        """Return the rule as a clause, for the logs."""
        if self.use == "not-alone":
            return f"“{self.text}” counts only with another spelling"
        return f"“{self.text}” is switched {self.use}"


SpellingRules = Mapping[str, SpellingRule]  # one person's, by folded spelling. A spelling without a rule is on.


def get_use(rules: SpellingRules, text: str) -> SpellingUse:
    """Return whether this spelling counts."""
    rule = rules.get(key(text)) if rules else None
    return rule.use if rule else "on"


def update_rules(rules: SpellingRules, changes: Iterable[SpellingRule]) -> SpellingRules:
    """Return the rules after the changes. Switching a spelling on removes its rule."""
    updated = {**rules, **{key(change.text): change for change in changes}}
    return {name: rule for name, rule in updated.items() if rule.use != "on"}
