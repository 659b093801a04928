"""Tells by its form whether a paragraph is a *note*, in which an outlet steps out of its story to speak for itself.

The form is who speaks to whom, and not what is said. A plug, a request and a paywall's offer are no notes.
"""

import re

from aggregator.revisions.own_voice import MAX_PARAGRAPH_CHARS, own_sentences, own_words, remove_wording, says

MIN_NOTE_WORDS = 4
MAX_ASIDE_WORDS = 80
MAX_HEADING_WORDS = 6

_EDITORS_LABEL = r"^\W*(?:an? )?<editors note>"
_NOTE_LABEL = (
    rf"(?:{_EDITORS_LABEL}|^\W*(?:<update label>|<note label>)(?:\W[^:]{{0,30}}\d[^:]{{0,15}})? ?(?:[:—–\]]|--? ))"
)
_ANY_LABEL = re.compile(r"\W*(?:[^\W\d]+[ '.]{1,2}){0,3}[^\W\d]+(?:\W[^…]{0,20}\d[^…]{0,12}?)? ?(?:: |--)\s*\w")
_OUTSIDE_THE_PROSE = re.compile(r"[*•]|[\[(][^\])]+[\])]\.?$")
_SENTENCE_END = re.compile(r"(?<!\.)\.[\"'”’»)\]*]*$|^[\[(].*[\])]$")  # a caption may end in a bracket too


def is_note(paragraph: str, outlet: str | None) -> bool:
    """Return whether a paragraph is a note wherever it stands: it speaks of the article, or is labelled as a note."""
    return speaks_of_article(paragraph, outlet) or has_note_label(paragraph, outlet)


def may_be_note(paragraph: str, outlet: str | None) -> bool:
    """Return whether a paragraph would be a note but for its words of routine or of an offer."""
    if is_labelled(paragraph):
        return True
    sentences = own_sentences(paragraph, outlet) if _is_whole(paragraph) else []
    plugs = [sentence for sentence in sentences if says(sentence, "<request>") and says(sentence, "<this article>")]
    return any(_is_about_article(sentence) for sentence in sentences if sentence not in plugs)


def speaks_of_article(paragraph: str, outlet: str | None) -> bool:
    """Return whether the outlet speaks of this article or of its own reporting."""
    return any(map(_is_about_article, list_statements(paragraph, outlet)))


def is_labelled(paragraph: str) -> bool:
    """Return whether a paragraph begins with a label such as "Note:" or "Update:", whatever follows."""
    return says(own_words(paragraph), _NOTE_LABEL)


def has_note_label(paragraph: str, outlet: str | None) -> bool:
    """Return whether a label such as "Note:" or "Update:" is followed by a statement."""
    return is_labelled(paragraph) and bool(list_statements(paragraph, outlet))


def is_editors_note(paragraph: str, outlet: str | None) -> bool:
    """Return whether a label such as "Editor's note" is followed by a statement."""
    return says(own_words(paragraph), _EDITORS_LABEL) and bool(list_statements(paragraph, outlet))


def is_editors_label(line: str) -> bool:
    """Return whether a line is only a label such as "Editor's note"."""
    return says(own_words(line), rf"{_EDITORS_LABEL}\W*$")


def is_harmless(paragraph: str, outlet: str | None) -> bool:
    """Return whether a note casts no doubt on the headline: it only adds news, or says that news was added."""
    statements = list_statements(paragraph, outlet)
    others = [sentence for sentence in statements if not says(sentence, "<only updated>")]
    if any(map(_is_about_article, others)):
        return False
    return not others or says(others[0], r"^\W*<update label>")


def is_aside(paragraph: str, outlet: str | None) -> bool:
    """Return whether a short paragraph `is_set_apart`, or says "we" outside quotations.

    Captions and plugs have these forms too, so the caller needs a further reason to take it for a note.
    """
    statements = list_statements(paragraph, outlet)
    if not statements or len(paragraph.split()) > MAX_ASIDE_WORDS:
        return False
    if statements != own_sentences(paragraph, outlet) and not admits_fault(paragraph, outlet):
        return False
    return is_set_apart(paragraph) or any(says(sentence, "<speaks for itself>") for sentence in statements)


def is_set_apart(paragraph: str) -> bool:
    """Return whether a paragraph begins with any label or with an asterisk, or stands in brackets."""
    return bool(_ANY_LABEL.match(own_words(paragraph)) or _OUTSIDE_THE_PROSE.match(paragraph))


def admits_fault(paragraph: str, outlet: str | None) -> bool:
    """Return whether a paragraph has a word of error or apology, as no plug and no paywall has."""
    sentences = [each for each in own_sentences(paragraph, outlet) if not says(each, "<no statement>")]
    return any(says(each, "(?:<admission>|<amends>)") and not says(each, "<inconvenience>") for each in sentences)


def is_heading(paragraph: str, outlet: str | None) -> bool:
    """Return whether a line such as "UPDATE" or "Editor's note" is the label of the next paragraph."""
    if len(paragraph.split()) > MAX_HEADING_WORDS or _SENTENCE_END.search(paragraph):
        return False
    return says(f"{own_words(paragraph, outlet)}:", f"(?:{_NOTE_LABEL}|<apology headline>)")


def list_statements(paragraph: str, outlet: str | None) -> list[str]:
    """Return a paragraph's `own_sentences` without routine and requests. A caption or an offer has none."""
    if len(paragraph.split(maxsplit=MIN_NOTE_WORDS)) < MIN_NOTE_WORDS or not _is_whole(paragraph):
        return []
    sentences = own_sentences(paragraph, outlet)
    if admits_fault(paragraph, outlet):
        return sentences
    if any(says(sentence, "<offer>") for sentence in sentences):
        return []
    return [sentence for sentence in sentences if not says(sentence, "(?:<request>|<routine>)")]


def _is_about_article(sentence: str) -> bool:
    return says(remove_wording(sentence, "<reported thing>"), "<about the article>")


def _is_whole(paragraph: str) -> bool:
    """Return whether a paragraph ends as prose does. Without a full stop, only its first words can show a note."""
    if len(paragraph) > MAX_PARAGRAPH_CHARS or _SENTENCE_END.search(paragraph):
        return True
    opening = rf"(?:(?:{_EDITORS_LABEL}|^\W*<note label> ?:)\W+\w+ \w+ \w+|^\W*<this story> (?:is|<has been>))"
    return says(own_words(paragraph), opening)
