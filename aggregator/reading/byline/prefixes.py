"""Removes from an author line what is not the authors: the label ("By"), dates, buttons and other credits."""

import re
from functools import lru_cache
from itertools import pairwise
from unicodedata import normalize

from aggregator.reading.byline.name_kinds import has_given_name, is_common_words, is_person
from aggregator.reading.data import any_of, word_set
from aggregator.reading.dates.expressions import ABSOLUTE_DATE
from aggregator.utils.named_times import MONTH

AUTHOR_LABEL = re.compile(
    rf"""^\W* (?:
        (?:{any_of("bylines", "before by patterns")}\s+)* {any_of("bylines", "by patterns")}\b (?!-)
      | about[ ]the[ ]author\b
      | (?-i: About \s+ (?=[A-Z]) )
      | (?:(?:the|post)\s+)? {any_of("bylines", "label patterns")}\b (?:\s+(?:name|image))?
        (?= $ | \s+(?-i:[A-Z]) | \s+posted )
      | {any_of("bylines", "label before colon patterns")} \s* [:：●/／・]
      | [記记]者
    ) \s* [:：|]? \s*""",
    re.IGNORECASE | re.VERBOSE,
)
AS_TOLD_TO = re.compile(r"(?:.*\bas |\W*)told to\b\s*", re.IGNORECASE | re.DOTALL)  # the author follows
OTHER_WORK = re.compile(rf"\b{any_of('bylines', 'other work patterns')}(?: by|:)\s", re.IGNORECASE)
WRITING = re.compile(rf"\b{any_of('bylines', 'writing patterns')}(?: by|:)\s", re.IGNORECASE)
CREDIT_BEFORE_WRITER = re.compile(rf"^\W*{OTHER_WORK.pattern}.*?(?={WRITING.pattern})", re.IGNORECASE | re.DOTALL)
PART_SEPARATOR = re.compile(r"(\s*[|•●—–;\n\t]\s*|\s[·/-]\s)")
LABEL_END = re.compile(r"(?:\b(?:by|von|par|por|door|av|af|di)|[:：])$", re.IGNORECASE)
ROLE_WITH_COLON = re.compile(r"[^\W\d_]{3,}\s?[:：]")
WEEKDAYS = word_set("bylines", "weekdays")
STOP_WORDS = word_set("bylines", "after the names") | WEEKDAYS
STOP_PREFIXES = ("illustrat", "photo", "publi")
BEFORE_STOP_WORD = word_set("bylines", "may precede those")
BUTTON_FIRST_WORDS = word_set("bylines", "first word of a button")
BUTTON_SECOND_WORDS = word_set("bylines", "second word of a button")
MONTHS = word_set("bylines", "months")
# A name with a remark in brackets that credits the pictures.
PHOTOGRAPHER = re.compile(r"(?:[^\W\d_a-z][\w.’'-]*\s+)+\((?i:phot|fot|pict|bild|illustr|video|beeld)\w*\)")
BRACKETED = re.compile(r"\s*[(\[][^()\[\]]*(?:[)\]]|$)")
ONLY_BRACKETS = re.compile(r"^\(([^()]+)\)$")  # what is left of "ann.lee@news.example (Ann Lee)"
LEADING_DATE = re.compile(
    rf"^\W*(?:\w+(?:\s+\w+)?\s*[:,]?\s+)??(?:(?i:on|am|le|el)\s+)?(?:{ABSOLUTE_DATE.pattern})[\s|/•·–—,-]*(?=[^\W\d])"
)
COMMA_BEFORE_SUFFIX = re.compile(r",\s+(?=(?:jr|sr|ii|iii|iv)\b)", re.IGNORECASE)
# "for The Post" in "Ann Lee for The Post and Bo Lind"
OUTLET_BEFORE_COAUTHOR = re.compile(r" (?i:for)(?: [\w.’'-]+){1,5}?(?=(?:,| (?i:and)| &) (?P<next>\w+ \w+))")
BARE_URL = re.compile(r"^[\w-]+(?:\.[\w-]+)*\.[a-z]{2,}/\S*$")
INVISIBLE_CHARACTER = re.compile("[\u00ad\u200b-\u200f\u202a-\u202e\u2060-\u2069\ufe0f\ufeff]")
CONTROL_OR_EMOJI = re.compile("[\x00-\x08\x7f\u2600-\u27bf\U0001f000-\U0001faff]")
EMAIL_HANDLE_OR_SMILEY = re.compile(r"\S+@\S+\.\w+|(?<!\w)@\w+|(?<=\s)[:;]-?\)")
AUTHOR_JOINER = re.compile(r" (?:and|&) ")  # after a comma, "Sunday Lantern" is the outlet
DAY_AFTER_WEEKDAY = re.compile(rf"(?:(?:{MONTH}\.?|at) )?\d", re.IGNORECASE)
DIGIT = re.compile(r"\d")


@lru_cache(maxsize=1000)
def strip_labels(line: str) -> tuple[str, bool]:
    """Return the part of a line that names the authors, and whether the line had a label such as "By".

    Separate statements are joined by "|", and the items of a list by ";".
    """
    line = _remove_noise(line)
    told_to = AS_TOLD_TO.match(line) if "told to" in line.lower() else None
    has_label = told_to is not None
    if told_to:
        line = line[told_to.end() :]
    line = CREDIT_BEFORE_WRITER.sub("", line)
    if "," in line:
        line = COMMA_BEFORE_SUFFIX.sub(" ", line)
    line = OUTLET_BEFORE_COAUTHOR.sub(lambda outlet: "" if has_given_name(outlet["next"]) else outlet[0], line)
    authors, separator = "", ""
    is_other_credit = False  # as after "Photos by": the next names are not authors
    ends_with_label = False
    for piece in PART_SEPARATOR.split(line):
        if PART_SEPARATOR.fullmatch(piece):
            is_list = "\n" not in piece and piece.strip() in ("", ";", "/")
            separator = ";" if is_list else "|"
            is_other_credit = is_other_credit and (ends_with_label or "\t" in piece)
            continue
        labelled = _remove_leading_date(" ".join(piece.split()).removesuffix(","))
        part = labelled if is_other_credit else _remove_labels(labelled)
        names = "" if is_other_credit or _is_other_role_or_url(part, has_label) else _cut_after_names(part)
        ends_with_label = LABEL_END.search(part) is not None
        is_other_credit = part != "" and (not names or (names != part and ends_with_label))
        has_label = has_label or part != labelled
        if names:
            authors += f"{separator} {names}" if authors else names
    return authors, has_label


def _remove_noise(line: str) -> str:
    """Remove emoji, e-mail addresses, handles and remarks in brackets."""
    if not line.isascii():
        line = CONTROL_OR_EMOJI.sub(" ", INVISIBLE_CHARACTER.sub("", normalize("NFC", line)))
    if "@" in line or ")" in line:
        line = EMAIL_HANDLE_OR_SMILEY.sub(" ", line)
    if "(" in line or "[" in line:
        line = ONLY_BRACKETS.sub(r"\1", line.strip())
        line = BRACKETED.sub(", ", PHOTOGRAPHER.sub("", line))
    return line


def _remove_leading_date(part: str) -> str:
    return LEADING_DATE.sub("", part) if DIGIT.search(part) else part


def _remove_labels(part: str) -> str:
    while (shorter := AUTHOR_LABEL.sub("", part, count=1)) != part:
        part = shorter
    return part


def _is_other_role_or_url(part: str, follows_authors: bool) -> bool:
    if ROLE_WITH_COLON.match(part) and (follows_authors or part.lower().startswith(("editor", "redaktion"))):
        return True
    return "://" in part or BARE_URL.match(part) is not None


def _cut_after_names(part: str) -> str:
    """Cut a text before its first date, button or other credit."""
    words = part.split()
    keys = [word.strip(".,:()").lower() for word in words]
    for index, (key, next_key) in enumerate(pairwise((*keys, ""))):
        if _ends_names(key, next_key) and not (key in WEEKDAYS and _is_part_of_name(words, index)):
            has_preposition = index > 0 and keys[index - 1] in BEFORE_STOP_WORD
            return " ".join(words[: index - 1 if has_preposition else index])
    return part


def _is_part_of_name(words: list[str], index: int) -> bool:
    """Return whether the weekday at this index is part of a name, as in "Ada Friday", and not of a date.

    It may also be the first name, as in "Sunday Okwuosa".
    """
    following = " ".join(words[index + 1 : index + 3])
    if DAY_AFTER_WEEKDAY.match(following):
        return False
    before = AUTHOR_JOINER.split(" ".join([*words[:index], ""]))[-1].split()
    if len(before) > 1:  # the name is complete without it
        return False
    name = " ".join([*before, *words[index:]][:2]).rstrip(",")
    return "," not in name and is_person(name) and not is_common_words(name)


def _ends_names(word: str, next_word: str) -> bool:
    if word in STOP_WORDS or word.startswith(STOP_PREFIXES):
        return True
    is_number = word[:1].isdigit() and (not word.isalnum() or word.isdigit() or word[:-2].isdigit())
    is_month = next_word[:1].isdigit() and word[:3] in MONTHS
    is_other_credit = next_word == "by" and word.endswith(("ed", "ing"))
    is_button = word in BUTTON_FIRST_WORDS and next_word in BUTTON_SECOND_WORDS
    return is_number or is_month or is_other_credit or is_button
