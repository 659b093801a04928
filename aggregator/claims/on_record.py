"""The label "On the record": a named person or a representative is quoted for the main claim."""

import re
from collections.abc import Iterable

from aggregator.claims.accusations import mentions_wrongdoing
from aggregator.claims.cues import compile_cues, cue_pattern
from aggregator.claims.hearsay import credits_unnamed_source, is_hearsay
from aggregator.claims.labelled import LabelledSentence
from aggregator.claims.quotable import MIN_RESTATED_WORDS, Article, Sentence
from aggregator.claims.subjects import Subject, SubjectKind, find_subject, is_full_name, starts_with_name
from aggregator.model import Attribution, ClaimBasis

_BASES: dict[SubjectKind, ClaimBasis] = {
    "name": "own_word",
    "pronoun": "own_word",
    "relative": "witness",
    "representative": "spokesperson",
    "lawyer": "spokesperson",
}
_HEADLINE_VERB = re.compile(
    rf"{cue_pattern('speakers', 'headline verbs')}"
    r'|\b(?:calls|brands)(?= (?:\S+ ){1,4}")'  # calls the series "a mess"
    rf"|{cue_pattern('speakers', 'criticisms')}(?!.*(?: (?:for|over|out|off|it) |: \"))"
)
_STATEMENT_VERB = compile_cues("speakers", "statement verbs", "headline verbs")
_COLUMNIST = re.compile(r"\b[A-Z]{3,} [A-Z]{3,}(?:: | [a-z]+s\b)")  # tabloids print their columnists in capitals
_POSSIBLE_DENIAL = re.compile(r"""["']no, |\b(?:i|s?he) (?:hasn't|haven't|has not|have not) (?:had|been)\b""")
_RUMOUR = re.compile(rf"{cue_pattern('hearsay', 'rumours')}|\brumou?red\b")
# "A says B locked her out" may accuse B, whatever the verb is.
_ACT_OF_ANOTHER = re.compile(
    r" (?:that )?(?!(?:s?he|they|why|how|what)\b)(?:\S+ ){1,5}?(?:\w+ed|made|left|took) (?:him|her|them|me|his)\b"
)
_PICTURES = re.compile(rf" (?!s?he\b|they\b)(?:\S+ ){{0,4}}{cue_pattern('speakers', 'things shown')}")
_WORK = compile_cues("speakers", "works")
# Ida Umber wows in red as she admits ...
_LATER_STATEMENT = re.compile(rf"\b(?:as s?he|and) {cue_pattern('speakers', 'headline verbs')}")
# Ida Umber leaves the series: "I had to"
_FIRST_PERSON_QUOTATION = re.compile(r""": ["'].*\b(?:i|my|me)\b.*["']$""")
# The headline is about how others react, so the person's own words are not its claim.
_REACTION = re.compile(r"\bfans\b(?! (?:to|that)\b) \w+|\b(?:gets?|is|was) \w+ed (?:over|for|by)\b")
# Ida Umber on leaving the series; Ida Umber: "I had to"
_INTERVIEW = re.compile(
    r"""(?<= )on (?:being|\w{3,}ing (?:an?|the|his|her|with)|why|how)\b|: ["'][^:]*\b(?:i|my|me)\b"""
)


def find_statement(article: Article, credits: Iterable[Attribution]) -> LabelledSentence | None:
    """Return the headline or lead sentence that quotes somebody for the main claim, labelled "on the record".

    The result is None if there is no such sentence, and also near a rumour or a possible accusation, which the
    label would make look true.
    """
    headline = article.headline
    opening = (headline, *article.lead)
    if headline.is_question or _COLUMNIST.search(headline.text):
        return None
    if _RUMOUR.search(headline.lower, 0, len(headline.main_clause)) or _POSSIBLE_DENIAL.search(headline.lower):
        return None
    if _WORK.search(headline.narration):
        return None
    if any(mentions_wrongdoing(sentence) or credits_unnamed_source(sentence) for sentence in opening):
        return None
    if any(map(is_hearsay, opening[:2])) or _reports_act_of_another(headline):
        return None
    outlets = {credit.text for credit in credits if credit.kind == "outlet_itself"}
    for sentence in opening:
        subject = _find_speaker(sentence)
        if subject and subject.text not in outlets and _states_main_claim(article, sentence, subject):
            return LabelledSentence("on_record", sentence, _BASES[subject.kind], speaker=subject.speaker)
    if _quotes_its_subject(headline) and not any(map(credits_unnamed_source, article.body)):
        return LabelledSentence("on_record", headline, "own_word")
    return None


def _find_speaker(sentence: Sentence) -> Subject | None:
    verbs = _HEADLINE_VERB if sentence.field == "title" else _STATEMENT_VERB
    verb = verbs.search(sentence.main_clause)
    if verb is None or not sentence.is_quotable:
        return None
    if _ACT_OF_ANOTHER.match(sentence.lower, verb.end()) or _PICTURES.match(sentence.lower, verb.end()):
        return None
    subject = find_subject(sentence, verb.start())
    return subject if subject and subject.kind in _BASES else None


def _reports_act_of_another(headline: Sentence) -> bool:
    for verb in _HEADLINE_VERB.finditer(headline.lower):
        next_words = headline.text[verb.end() :].split()[:2]
        is_about_another = verb[0] in ("say", "says") and is_full_name(next_words)
        if is_about_another or _ACT_OF_ANOTHER.match(headline.lower, verb.end()):
            return True
    return False


def _states_main_claim(article: Article, sentence: Sentence, subject: Subject) -> bool:
    if sentence is article.headline:
        return subject.kind != "pronoun"
    if _REACTION.search(article.headline.narration):
        return False
    if sentence.is_background or _RUMOUR.search(sentence.narration) or is_hearsay(sentence):
        return False
    is_in_headline = (
        subject.kind in ("pronoun", "relative") or subject.text.split()[-1].lower() in article.headline.lower
    )
    if not is_in_headline:  # a single capitalised word may just be the start of the sentence
        return " " in subject.text and article.count_shared_words(sentence) >= MIN_RESTATED_WORDS
    opens_with_quotation = sentence is article.body[0] and sentence.narration.startswith('"')
    return (opens_with_quotation and article.count_shared_words(sentence) > 0) or article.restates(sentence)


def _quotes_its_subject(headline: Sentence) -> bool:
    """Return whether a headline names a person who then speaks in it."""
    if not headline.is_quotable or _REACTION.search(headline.narration):
        return False
    if interview := _INTERVIEW.search(headline.lower, 0, len(headline.main_clause)):
        subject = find_subject(headline, interview.start())
        if subject and subject.kind in ("name", "relative") and " " in subject.text:
            return True
    if not starts_with_name(headline):
        return False
    if verb := _LATER_STATEMENT.search(headline.narration):
        return not _ACT_OF_ANOTHER.match(headline.lower, verb.end())
    return bool(_FIRST_PERSON_QUOTATION.search(headline.lower))
