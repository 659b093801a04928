"""The label "Allegation": the main claim accuses somebody."""

import re

from aggregator.claims.cues import compile_cues, cue_pattern
from aggregator.claims.finding import LabelledSentence
from aggregator.claims.quotable import Article, Sentence

_CHARGE = re.compile(
    rf"{cue_pattern('accusations', 'charges')}"
    rf"|{cue_pattern('accusations', 'complaint verbs')}(?: \S+){{0,4}} {cue_pattern('accusations', 'complaints')}"
)
_ACT = compile_cues("accusations", "acts")
# Without a subject and an object, "murdered" describes a victim: "Murdered singer's family speaks".
_NO_SUBJECT = re.compile(
    r"(?:^|[:,] |'s |\b(?:was|were|been|being|is|gets?|got|of|for|the|a|his|her|their|not|never) )$"
)
_NO_OBJECT = re.compile(r" (?:in|at|on|by|and|during|outside|aged)\b|\W*$|[,:]")
_OUTCOME = compile_cues("accusations", "outcomes")
_WRONG = compile_cues("accusations", "wrongs", "acts")
_LAWSUIT = re.compile(r"\b(?:sue[sd]|suing|(?:law)?suits?|charged|indicted)\b")


def find_allegation(article: Article) -> LabelledSentence | None:
    """The headline, if its main clause accuses somebody and the matter is still open."""
    headline = article.headline
    if _OUTCOME.search(headline.narration) or not (_CHARGE.search(headline.main_clause) or _states_act(headline)):
        return None
    return LabelledSentence("allegation", headline, "document" if _LAWSUIT.search(headline.narration) else "none")


def mentions_wrongdoing(sentence: Sentence) -> bool:
    """Whether a sentence might accuse somebody, inside or outside quotation marks. It errs towards yes."""
    return bool(_WRONG.search(sentence.lower))


def _states_act(headline: Sentence) -> bool:
    clause = headline.lower[: len(headline.main_clause)]
    return any(
        not _NO_SUBJECT.search(clause, 0, act.start()) and not _NO_OBJECT.match(clause, act.end())
        for act in _ACT.finditer(clause)
    )
