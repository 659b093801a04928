"""Decides whether and how readers see a label. Pages, messages, reports and commands all ask `show_label`.

The stored label is a rough estimate that filters and alerts use. Readers see only its reliable forms.

An "on the record" without a quotation often describes a picture or a post. An allegation without a word for an
accusation may be harmless, as in "bribed his son". A change of these rules needs no replay.
"""

import re
from dataclasses import dataclass
from pathlib import Path

from aggregator.model import Citation, Evidence, EvidenceLabel, Story
from aggregator.utils.wordlists import read_sections

PLAIN_HEADING = "Also reported"  # of a denial that may answer something other than the headline
MAX_DENIAL_START = 500  # characters of the body; about its first three sentences
MAX_SOURCE_START = 700  # characters of the body; a source that is quoted later often speaks of another matter
MIN_LOWER_CASE_WORDS = 3  # of a quotation; the title of a film or a song has fewer

_ACCUSATIONS = read_sections(Path(__file__).with_name("data") / "allegations.txt")
_ACCUSATION = re.compile(rf"\b(?:{'|'.join(_ACCUSATIONS['accusations'] + _ACCUSATIONS['crimes'])})\b", re.IGNORECASE)
_NO_CHARGE = re.compile(r"\b(?:(?:will|does) not|won['’]t) (?:face (?:\S+ ){0,4}charges?|be charged)\b", re.IGNORECASE)
_QUOTATION = re.compile(r"""["“][^"“”]+["”]|(?<!\w)['‘](?!s\b|\d)\S.*?['’](?!\w)""")
_LOWER_CASE_WORD = re.compile(r"""(?:^.|\s)[a-z]""")


@dataclass(frozen=True, slots=True)
class ShownLabel:
    """A label as readers see it. It is always shown with its sentence, and with the outlet that wrote the sentence.

    label: the stored label. heading: our words above the sentence.
    is_headline: the sentence is the headline of its story, so it is not printed again below that headline.
    is_red: the heading says that the headline is denied, and is red where there is colour.
    """

    label: EvidenceLabel
    heading: str
    sentence: str
    is_headline: bool = False
    is_red: bool = False


def show_label(source: Story | Citation | None) -> ShownLabel | None:
    """Return what readers see of the label of a story or a citation, or None if they see nothing.

    A denial is always shown. One that stands further down than the opening gets a plain heading.
    """
    if source is None or source.evidence is None:
        return None
    evidence, start = source.evidence, source.evidence_start
    if evidence.label == "denial" and start > MAX_DENIAL_START:
        return ShownLabel(evidence.label, PLAIN_HEADING, evidence.sentence)
    if not _is_reliable(evidence, start):
        return None
    is_headline = evidence.field == "title"
    return ShownLabel(evidence.label, evidence.heading, evidence.sentence, is_headline, evidence.label == "denial")


def has_red_label(source: Story | Citation) -> bool:
    """Return whether readers are shown that its headline is denied."""
    label = show_label(source)
    return label is not None and label.is_red


def has_accusation(text: str) -> bool:
    """Return whether a text has a word for an accusation or a crime."""
    return _ACCUSATION.search(text) is not None


def _is_reliable(evidence: Evidence, start: int) -> bool:
    match evidence.label:
        case "unnamed_source":
            return start <= MAX_SOURCE_START
        case "on_record":  # to call a headline "on the record" tells its reader nothing
            return evidence.field == "body" and _quotes_speech(evidence.sentence)
        case "allegation":
            return has_accusation(evidence.sentence) and not _NO_CHARGE.search(evidence.sentence)
        case _:
            return True


def _quotes_speech(sentence: str) -> bool:
    quotations = _QUOTATION.findall(sentence)
    return any(len(_LOWER_CASE_WORD.findall(quotation)) >= MIN_LOWER_CASE_WORDS for quotation in quotations)
