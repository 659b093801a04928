"""Classifies the source behind a credit: an insider, a named person, a representative, a document, or the outlet."""

import re
from typing import Literal

from aggregator.attribution.cue import Cue, Surroundings
from aggregator.attribution.english import speakers, words

Kind = Literal["named_person", "insider", "representative", "document", "social_post", "outlet_itself"]
MAX_SPEAKER_DISTANCE = 100  # characters before the verb in which its subject may stand


def classify_source(around: Surroundings, cue: Cue) -> Kind:
    """Return the kind of source that the outlet relies on, such as an insider, a named person or a document."""
    match cue.how:
        case "post":
            return "social_post"
        case "source":
            return "insider"
        case "learned":
            return "outlet_itself"
        case "told" | "interview":
            return (
                _classify_speaker(_clause_before(around, cue))
                or _classify_speaker(_cue_text(around, cue))
                or _classify_speaker(_clause_after(around, cue))
                or "named_person"
            )
        case "obtained":
            return _classify_obtained(around)
        case _:
            return _classify_reported(around, cue)


def _cue_text(around: Surroundings, cue: Cue) -> str:
    return around.passage.original[cue.start : cue.end]


def _clause_after(around: Surroundings, cue: Cue) -> str:
    """Return the text after the outlet's name and cue that may name the speaker, or an empty string.

    This is for sentences in which the outlet comes first, such as "In a statement to Us Weekly, her spokesperson
    said" or "confirmed to Us Weekly by two sources".
    """
    text = around.passage.original
    if cue.start >= around.sighting.end:
        return words.SPEAKS.split(text[cue.end : around.sentence.end], maxsplit=1)[0][:MAX_SPEAKER_DISTANCE]
    is_opening = text[around.sentence.start : cue.start].strip(" \n").lower() in speakers.OPENINGS
    if not is_opening and not text.startswith(" by ", around.sighting.end):
        return ""
    return words.SPEAKS.split(text[around.sighting.end : around.sentence.end], maxsplit=1)[0][:MAX_SPEAKER_DISTANCE]


def _clause_before(around: Surroundings, cue: Cue) -> str:
    """Return the clause that comes right before the cue, without quotations."""
    text = around.passage.original[max(around.sentence.start, cue.start - MAX_SPEAKER_DISTANCE) : cue.start]
    return speakers.CLAUSE.split(text)[-1]


def _classify_speaker(text: str) -> Kind | None:
    """Return whether a clause's speaker is an "insider" or a "representative", or None if it is neither.

    The last word for a speaker in the clause decides. If a name follows it, the speaker is a named person and the
    result is None ("attorney Otto Vane"), unless the attorney is somebody's ("her lawyer Otto Vane").
    "A source from her camp" is an insider.
    """
    insider, representative = _last_match(speakers.INSIDER, text), _last_match(speakers.REPRESENTATIVE, text)
    if insider and speakers.NAMED_AFTER.match(text, insider.end()):
        insider = None
    if (
        representative
        and speakers.NAMED_AFTER.match(text, representative.end())
        and not speakers.POSSESSIVE.search(text, 0, representative.start())
    ):
        representative = None
    if representative is None:
        return "insider" if insider else None
    if insider is None:
        return "representative"
    is_insider = representative.start() < insider.start() or speakers.SOURCE_FROM.match(
        text, insider.end(), representative.start()
    )
    return "insider" if is_insider else "representative"


def _last_match(pattern: re.Pattern[str], text: str) -> re.Match[str] | None:
    matches = list(pattern.finditer(text))
    return matches[-1] if matches else None


def _classify_obtained(around: Surroundings) -> Kind:
    """Return the kind of source behind something that the outlet has obtained or seen, such as a document."""
    text = around.passage.original[around.sentence.start : around.sentence.end]
    if speakers.DOCUMENT.search(text):
        return "document"
    if speakers.STATEMENT.search(text):
        return "representative" if speakers.REPRESENTATIVE.search(text) else "named_person"
    return "outlet_itself"


def _classify_reported(around: Surroundings, cue: Cue) -> Kind:
    """Return the kind of source behind a claim that the outlet is said to report.

    If the outlet reports what somebody told it, the source is that person and not the outlet itself.
    """
    text = around.passage.original
    sentence = text[around.sentence.start : around.sentence.end]
    cue_text = text[cue.start : cue.end]
    if cue.how == "according" and speakers.DOCUMENT.search(cue_text):
        return "document"
    if speakers.INSIDER.search(cue_text) or speakers.CITING_INSIDER.search(sentence):
        return "insider"
    rest = text[max(cue.end, around.sighting.end) : around.sentence.end]
    before = text[around.sentence.start : min(cue.end, around.sighting.start)]
    if cue.end <= around.sighting.start or before.rstrip(' ”"').endswith(","):  # "…, a source said, TMZ reports"
        rest = f"{before} {rest}"
    if speakers.INSIDER_SAYS.search(rest):
        return "insider"
    if cue.end <= around.sighting.start and speakers.NAMED_SPEAKER.search(rest):
        return "named_person"
    return "outlet_itself"
