"""Shortens "NAME, BAND guitarist, dies" to "NAME dies". The classifier takes a name before the verb for its subject."""

import re
from functools import partial

from aggregator.happenings.detect import normalise_headline
from aggregator.happenings.patterns import section_pattern

_pattern = partial(section_pattern, "grammar.txt")
_OBITUARY = re.compile(
    r"""(?P<name>person\d+), (?P<description>[^\s:;?!][^;?!]*?),(?P<quote>['"’”]?) """
    r"(?P<news>(?:(?:has|is|was|been|found) )*(?:(?P<finite>dies|died|passe[sd] away)|dead|killed)\b.*)",
    re.IGNORECASE,
)
_NAME = re.compile(r"person\d+")
_RELATIVE_CLAUSE = re.compile(r"\b(?:who|whose|that|known)\b[^,]*")
_OWNED = re.compile(r"\bwhose (?P<words>(?:\S+ ){1,4}?)(?P<name>person\d+)(?:, [^,]+)?$")  # "whose son OTHER"
_LIST = re.compile(r"(?:(?:and |& )?(?:his |her )?(?:(?!of )[\w-]+ )?person\d+,? ?)+")  # "wife OTHER", "B and C"
_LAST_APPOSITION = re.compile(r", person\d+$")  # "B's drummer, C"
_NEW_CLAUSE = re.compile(r"\b(?:as|but)\b|[:|–—]")


def normalise_obituary(title: str) -> str:
    """Normalise a headline, and leave out a description between its opening name and a death.

    title: has a word such as "Person0" for each name. In "NAME, whose son OTHER, died", only OTHER is left.
    """
    match = _OBITUARY.match(title)
    if match is None:
        return normalise_headline(title)
    description = normalise_headline(match["description"] + match["quote"])
    if owned := _OWNED.search(description):
        if _is_noun_for_person(owned["words"]):
            return normalise_headline(f"{owned['name']} {match['news']}")
        if not _pattern("preposition").search(owned["words"]):
            return normalise_headline(title)
    if not _is_description(description, has_finite_verb=bool(match["finite"])):
        return normalise_headline(title)
    return normalise_headline(f"{match['name']} {match['news']}")


def _is_noun_for_person(words: str) -> bool:
    """Return whether some words call a person "son" or "former wife", and say nothing else."""
    has_noun = _pattern("other person").search(words) or _pattern("partner").search(words)
    return bool(has_noun) and not _pattern("preposition").search(words) and not _pattern("auxiliary").search(words)


def _is_description(text: str, *, has_finite_verb: bool) -> bool:
    """Return whether the text between the commas only describes the opening name, so that the death is theirs.

    It doesn't in "A, B and C, dead in crash", "A, 45, cancels show after B, 80, dies" and "A, B honour C, dead at 80".
    """
    main_part = _RELATIVE_CLAUSE.sub("", text)
    has_own_news = any(_pattern(section).search(main_part) for section in ("background", "present", "telling"))
    if has_own_news or _NEW_CLAUSE.search(main_part) or _pattern("tribute").search(text) or _LIST.fullmatch(text):
        return False
    if _LAST_APPOSITION.search(text):
        return False
    if not has_finite_verb and "," in text:  # "A, BAND singer, buries father, dead at 80"
        return False
    *_, last_word = text.split()
    may_list_subjects = bool(_NAME.match(text)) or text[0].isdigit()
    return has_finite_verb or not (may_list_subjects and _NAME.fullmatch(last_word))
