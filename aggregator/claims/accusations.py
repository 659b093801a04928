"""The label "Allegation": the main claim accuses somebody."""

import re

from aggregator.claims.cues import compile_cues, cue_pattern
from aggregator.claims.labelled import LabelledSentence
from aggregator.claims.quotable import Article, Sentence

_CHARGE = re.compile(
    rf"{cue_pattern('accusations', 'charges')}"
    rf"|{cue_pattern('accusations', 'complaint verbs')}(?: \S+){{0,4}} {cue_pattern('accusations', 'complaints')}"
)
_ACT = compile_cues("accusations", "acts")
# Without a subject and an object, "murdered" describes a victim: "Murdered singer's family speaks".
_SUBJECT = re.compile(r"""(?:\b[A-Z][\w.-]*|\d\d,|\b(?:s?he|they))(?: (?:ha[sd]|\w+ly))* ["'“‘]?(?:\w+ly )?$""")
_PASSIVE = re.compile(r"\b(?:was|were|been|being|is|gets?|got|of|for|the|a|his|her|their|not|never)(?: \w+ly)? $")
_NO_OBJECT = re.compile(r" (?:in|at|on|by|and|during|outside|aged)\b|\W*$|[,:]")
_OUTCOME = compile_cues("accusations", "outcomes")
_WRONG = compile_cues("accusations", "wrongs", "crimes", "acts")
_CRIME = compile_cues("accusations", "crimes")
_LAWSUIT = re.compile(r"\b(?:sue[sd]|suing|(?:law)?suits?|charged|indicted)\b")


def is_accusation(article: Article) -> bool:
    """Return whether the main clause of the headline accuses somebody."""
    return bool(_CHARGE.search(article.headline.main_clause)) or _states_act(article.headline)


def find_allegation(article: Article) -> LabelledSentence | None:
    """Return the headline labelled as an allegation, or None if it is a question, unquotable or reports an outcome.

    Call this only for a story for which `is_accusation` is true.
    """
    headline = article.headline
    if headline.is_question or not headline.is_quotable or _OUTCOME.search(headline.narration):
        return None
    return LabelledSentence("allegation", headline, "document" if _LAWSUIT.search(headline.narration) else "none")


def mentions_wrongdoing(sentence: Sentence) -> bool:
    """Return whether a sentence might accuse somebody, inside or outside quotation marks. It errs towards yes."""
    return bool(_WRONG.search(sentence.lower))


def mentions_crime(sentence: Sentence) -> bool:
    """Return whether the main clause has a word for a serious offence, inside or outside quotation marks."""
    return bool(_CRIME.search(sentence.lower, 0, len(sentence.main_clause)))


def _states_act(headline: Sentence) -> bool:
    for act in _ACT.finditer(headline.lower, 0, len(headline.main_clause)):
        has_subject = _SUBJECT.search(headline.text, 0, act.start())
        is_passive = _PASSIVE.search(headline.lower, 0, act.start())
        if has_subject and not is_passive and not _NO_OBJECT.match(headline.lower, act.end()):
            return True
    return False
