"""Tells the names of people from those of agencies, news desks and companies, and from other words."""

import re
from functools import cache, lru_cache

from aggregator.people.spelling import fold
from aggregator.people.spelling.vocabulary import load_vocabulary
from aggregator.reading.data import word_set
from aggregator.utils.printable import comparison_key

AGENCIES = word_set("bylines", "agencies")
ORGANISATION_WORDS = word_set("bylines", "organisations")
STAFF_WORDS = ORGANISATION_WORDS | word_set("bylines", "staff")
LEGAL_FORMS = word_set("bylines", "legal forms")
PARTICLES = word_set("bylines", "name particles")
SENTENCE_WORDS = word_set("bylines", "never in a name")
PLACEHOLDERS = word_set("bylines", "placeholders")
TEMPLATE_CHARACTERS = frozenset("{}<>[]=%$\\^")
DOMAIN = re.compile(r"\.(?:com|org|net|de|co|io|tv|ch|at)\b", re.IGNORECASE)
CJK_LETTER = re.compile("[\u3040-\u30ff\u3400-\u9fff\uac00-\ud7af]")
WORD = re.compile(r"[^\W_]+")

shipped_vocabulary = cache(load_vocabulary)


def is_organisation(name: str) -> bool:
    """Return whether a name is that of an agency, a news desk or a company."""
    words = WORD.findall(name.lower())
    may_start_with_agency = len(words) == 1 or (
        name[:2].isupper() and not name.isupper()
    )  # "AFP Paris", not "Sid Falk"
    if name.lower() in AGENCIES or not AGENCIES.isdisjoint(words if may_start_with_agency else words[1:]):
        return True
    return not ORGANISATION_WORDS.isdisjoint(words) or ("." in name and DOMAIN.search(name) is not None)


def is_company(name: str) -> bool:
    """Return whether a name ends in a legal form such as "Ltd".

    Such a company owns or built the site, and is not an author.
    """
    return any(part.strip() and comparison_key(part.split()[-1]) in LEGAL_FORMS for part in name.split(","))


@lru_cache(maxsize=10_000)
def has_given_name(name: str) -> bool:
    """Return whether the first word of a name is a known given name."""
    return shipped_vocabulary().is_given(fold.key(name.partition(" ")[0]).partition(" ")[0])


def is_common_words(name: str) -> bool:
    """Return whether the first and the last word of a name are ordinary words, as in "Related Resources"."""
    words = fold.key(name).split()
    return not has_given_name(name) and all(map(shipped_vocabulary().is_ordinary, (*words[:1], *words[-1:])))


def is_placeholder(name: str) -> bool:
    """Return whether a name is a single ordinary word ("Home") or a template's placeholder ("{{ author }}")."""
    words = name.lower().replace(".", "").split()
    if len(words) == 1 and not has_given_name(name) and shipped_vocabulary().is_ordinary(fold.key(name)):
        return True
    is_code = not TEMPLATE_CHARACTERS.isdisjoint(name) or sum(map(str.isdigit, name)) > 3
    return is_code or not any(map(str.isalpha, name)) or PLACEHOLDERS.issuperset(words)


def is_staff_credit(line: str) -> bool:
    """Return whether a line only credits the site's own staff: "Staff", "Our Editors", "Redaktion"."""
    words = set(line.lower().split())
    return words <= STAFF_WORDS and not words.isdisjoint(ORGANISATION_WORDS | {"anonymous", "editor"})


def has_sentence_words(text: str) -> bool:
    """Return whether a text has a possessive, or a word that is typical of sentences and buttons."""
    has_possessive = any(word.endswith(("'s", "’s")) for word in text.split())
    return has_possessive or not SENTENCE_WORDS.isdisjoint(WORD.findall(text.lower()))


@lru_cache(maxsize=1000)
def is_person(name: str) -> bool:
    """Return whether a name looks like a person's: two to five capitalised words, or two to six CJK characters."""
    if is_organisation(name) or has_sentence_words(name) or any(map(str.isdigit, name)) or set(name) & set("!?:&/|"):
        return False
    has_case = name.upper() != name.lower()
    if CJK_LETTER.search(name):
        return not has_case and 2 <= len(name.replace(" ", "")) <= 6
    words = name.split()
    if not 2 <= len(words) <= 5:
        return False
    if not has_case:
        return all(len(word) > 1 for word in words)
    first, *middle, last = words
    is_middle_valid = all(word[0].isupper() or word.lower() in PARTICLES for word in middle)
    return first[0].isupper() and last[0].isupper() and is_middle_valid
