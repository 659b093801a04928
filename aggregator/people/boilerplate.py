"""Patterns for lines that are not part of a story. The phrases are in data/boilerplate/, one file a language."""

import re
from pathlib import Path

from aggregator.utils.wordlists import read_sections

_LANGUAGES = [read_sections(path) for path in sorted((Path(__file__).parent / "data" / "boilerplate").glob("*.txt"))]


def _phrases(section: str) -> str:
    """Return a regular expression group that matches the phrases of one section, in all languages."""
    return f"(?:{'|'.join(phrase for sections in _LANGUAGES for phrase in sections.get(section, ()))})"


# A link to another story: "Read more: ...", "[Related: ...]", "Les også: ...".
TEASER_LINK = re.compile(
    rf"""^[\W_]* (?:
        (?-x:{_phrases("teaser label")}) \s* (?: [:：>»|] | \.{{3}} | … | $ )
      | (?-x:{_phrases("teaser opening")}) (?:\s+\w+){{0,3}} \s* (?: [:：>»|] | \.{{3}} | … | $ )
      | (?-x:{_phrases("teaser label without colon")}) \s+ (?-i:[A-ZÀ-Þ«„“])
      | more (?: \s+ (?:on|from|about) \s+ [^:.!?]{{2,40}} )? \s?:\s (?!.*[.]$)
    )""",
    re.I | re.VERBOSE,
)

# A whole line that is a button, an advertisement's label or a slide counter.
_ADVERTISEMENT = (
    rf"(?:(?:[^\W\d]+ ){{0,5}}{_phrases('before advertisement')} (?:\w+ )?)?"  # "The story continues after the"
    rf"{_phrases('advertisement')}(?:\W+continue\b.*)?"
)
_SLIDE_COUNTER = rf"(?:[^\W\d]+ )?\d{{1,3}}(?: {_phrases('slide counter')} | ?/ ?)\d{{1,3}}"
UI_LABEL = re.compile(rf"^(?:{_SLIDE_COUNTER}$|[\W\d_]*(?:{_ADVERTISEMENT}|{_phrases('label')})\W*$)", re.I)

# A whole line that lists the outlet's accounts, perhaps after a label in any language: "Follow us: Facebook | X | RSS".
NETWORK_ROW = re.compile(rf"(?:[^:]{{1,50}}:)?(?:\W{{0,9}}\b{_phrases('network')}\b){{3,}}[^\w.]{{0,9}}", re.I)

# A request to the reader, or a publisher's notice. Search for it in lower-case text: re.I takes five times as long.
# A request must start a sentence; otherwise it is reported ("she asked fans to sign up for her newsletter").
CALL_TO_ACTION = re.compile(
    rf"(?:^|[.!?:—–] )\W*(?:please |you can |also )?{_phrases('request')}"
    rf"|\b{_phrases('publisher notice')}|[©ⓒ]|^\W*{_phrases('line start')}"
)

# A sentence that asks the reader to come back to the outlet.
# Both forms have the groups "verb", "place" (where to come back to) and "topic" (what for).
_PLUG_OPENING = rf"\W*(?:{_phrases('plug opening')},? ){{0,2}}"
_PLUG_REQUEST = rf"(?P<verb>{_phrases('plug verb')})(?P<place>(?: \S+){{0,6}}?)"
_PLUG_TOPIC = rf"for (?P<topic>{_phrases('plug offer')}\b.{{0,200}}?)"
PLUG = re.compile(rf"{_PLUG_OPENING}{_PLUG_REQUEST} {_PLUG_TOPIC}\W{{0,9}}$", re.I)
INVERTED_PLUG = re.compile(
    rf"{_PLUG_OPENING}{_PLUG_TOPIC}(?:,? {_phrases('plug opening')} |, | (?=stay tuned)){_PLUG_REQUEST}\W{{0,9}}$", re.I
)
PLUG_PLACE_WORD = re.compile(_phrases("plug place"))
PLUG_VERB = re.compile(_phrases("plug verb"))
NEWS_CLAUSE = re.compile(rf"\b{_phrases('news clause')}\b")  # in the topic, which may then be news

# Long requests, in lower-case text: to allow an embedded post, or to prefer the outlet in a search engine.
CONSENT = re.compile(rf"\b{_phrases('consent')}")
EMBED = re.compile(rf"\b{_phrases('embed')}\b")
PREFERRED_SOURCE = re.compile(_phrases("preferred source"))

# What follows the author's name in a biography, in lower-case text.
WRITER = re.compile(rf",? (?:(?:is|was|has|joined|an?|our)\b.{{0,80}}?\b)?{_phrases('writer')}\b")

# Together, these mark a notice that a machine wrote the key points.
SUMMARY = re.compile(rf"\b{_phrases('summary')}\b", re.I)
MACHINE = re.compile(rf"\b{_phrases('machine')}\b", re.I)

# A heading after which the page is no longer the story. An opening such as "Written by" may be followed by more words,
# but then the line must not end as a sentence does: "Written by Solano, the song was a hit." is part of the story.
END_OF_STORY = re.compile(
    rf"^[\W_]*(?:{_phrases('end of story')}[\W_]*"
    rf"|{_phrases('end of story opening')}\b(?:\W*|.{{0,60}}(?<![.!:…”\"])))$",
    re.I,
)

# The end of a caption that names the photographer.
CAPTION_ENDING = re.compile(
    r"[\s(|](?:photo(?:graph)?|picture|image|foto|bild|credit)s?(?: credit| by)?\s?[:©]\s?[^.!?:]{2,60}\)?$|"
    r"\((?:photo|picture|image|foto)s? (?:by|courtesy of|von) [^()]{2,60}\)$",
    re.I,
)

# A whole line that names the photographer or the agency.
PHOTO_CREDIT = re.compile(
    rf"^[\W_]*(?:{_phrases('credit label')}s?\b[^.!?]{{0,20}}(?::|\b(?:by|credit|courtesy|via|from)\b|/|©).{{0,120}}"
    rf"|.{{0,100}}{_phrases('photo agency')}[^.!?]{{0,60}}"
    r"|(?:copyright\W{0,3})?[©ⓒ].{1,80})$",
    re.I,
)

# A photographer's name, a slash and the agency, at the start of a line. The name of an event may follow.
AGENCY_CREDIT = re.compile(rf"^(?:[^/]{{2,40}}/){{1,2}} ?{_phrases('photo agency')}", re.I)

# A whole line with the date or the reading time.
_YEAR = r"(?:19|20)\d\d"
_DAY = "|".join(
    (
        rf"\w{{3,9}}\.?\s+\d{{1,2}}(?:st|nd|rd|th)?,?\s+{_YEAR}",
        rf"\d{{1,2}}(?:st|nd|rd|th|\.)?\s+\w{{3,10}}\.?,?\s+{_YEAR}",
        r"\d{1,2}[./-]\d{1,2}[./-](?:19|20)?\d\d",
        rf"{_YEAR}-\d\d-\d\d",
    )
)
_WORD_COUNT = r"\d[\d,]* words"
_DATELINES = (
    rf"{_phrases('date label')}\b(?:[^.!?]|\.(?=\s?\d)){{0,80}}",
    rf"(?:[^.!?]|\.(?=\d)){{0,40}}\b{_YEAR}\b[^.!?]{{0,15}}\b[0-2]?\d:[0-5]\d\b[^.!?]{{0,15}}",
    rf"(?:\d\d?:\d\d(?: ?[ap]m)?,?\s+)?(?:\w{{3,9}}day,?\s+)?(?:{_DAY})[^.!?]{{0,60}}",
    r"\d+\s*[- ]?min(?:ute)?s?\.? (?:read|watch|listen).{0,20}",
    rf"(?:{_WORD_COUNT}\W+)?{_phrases('length in minutes')}(?:\W+{_WORD_COUNT})?",
    rf"{_phrases('reading time')}\b.{{0,30}}",
    r"\d+ (?:minutes?|hours?|days?) ago",
)
DATELINE = re.compile(rf"^[\W_]*(?:{'|'.join(_DATELINES)})$", re.I)
