"""Resolves the short forms of people that a story has already identified: "West, 43", "Kim", "the Kardashians"."""

from collections.abc import Iterator

from aggregator.people.gazetteer import Gazetteer
from aggregator.people.gazetteer.entry import IN_CAPITALS, Entry
from aggregator.people.matching.matcher import NameHit
from aggregator.people.matching.meanings import Meanings
from aggregator.people.matching.names import build_short_forms, plural
from aggregator.people.matching.punctuation import is_lookalike
from aggregator.people.resolving.bands import MEMBER_RULE
from aggregator.people.resolving.passage import StoryPassage
from aggregator.people.resolving.rejections import is_capitalised, names_institution, word_after_hyphen
from aggregator.people.resolving.state import PART_OF_LONGER_NAME, STRANGERS_NAME, StoryState
from aggregator.people.spelling.fold import key


def tag_short_names(story: StoryState, gazetteer: Gazetteer, meanings: Meanings) -> None:
    """Tag the surnames, first names and nicknames of everyone identified so far. Longer forms go first."""
    candidates_by_form: dict[str, dict[str, str]] = {}  # form → person id → kind of form, such as "surname"
    for person_id in sorted(story.identified_ids):
        forms = build_short_forms(gazetteer.entries[person_id], frozenset(story.used_aliases[person_id]), story.rules)
        for form, kind in forms.items():
            candidates_by_form.setdefault(form, {})[person_id] = kind
            if kind == "surname":
                candidates_by_form.setdefault(plural(form), {})[person_id] = "family"
    for mention, _ in story.mentions_with_starts():
        if mention.rule == MEMBER_RULE and len(mention.text) > 1:
            candidates_by_form.setdefault(key(mention.text), {}).setdefault(mention.person, "nickname")
    forms_in_story = [form for form in candidates_by_form if story.words.issuperset(form.split())]
    for form in sorted(forms_in_story, key=lambda form: (-len(form), form)):
        candidates = _prefer_people_to_own_bands(candidates_by_form[form], gazetteer)
        for passage in story.passages:
            for hit in find_occurrences(passage, form):
                others = _select_candidates(story, passage, hit, candidates)
                if others and _may_be_short_form(passage, hit, others, gazetteer):
                    _resolve_short_name(story, passage, hit, others, meanings)


def _select_candidates(
    story: StoryState, passage: StoryPassage, hit: NameHit, kind_by_id: dict[str, str]
) -> dict[str, str]:
    """Return those whom the hit may still mean. A duo's name may have left its words free, but has tagged some."""
    if not story.is_available(passage, hit):
        return {}
    tagged_ids = story.people_at(passage, hit)
    return {id: kind for id, kind in kind_by_id.items() if id not in tagged_ids}


def _prefer_people_to_own_bands(kind_by_id: dict[str, str], gazetteer: Gazetteer) -> dict[str, str]:
    """Leave out the project's bands if a person has the same short form: "Reed" is Bo Reed, and not Fenn & Reed."""
    people = {id: kind for id, kind in kind_by_id.items() if not gazetteer.entries[id].is_own_band}
    return people or kind_by_id


def _may_be_short_form(passage: StoryPassage, hit: NameHit, kind_by_id: dict[str, str], gazetteer: Gazetteer) -> bool:
    if is_lookalike(passage.text, hit, kind_by_id, gazetteer):
        return False
    return not all(_is_plain_word(passage, hit, gazetteer.entries[id], kind) for id, kind in kind_by_id.items())


def _is_plain_word(passage: StoryPassage, hit: NameHit, entry: Entry, kind: str) -> bool:
    """Return whether one word of a band's name of ordinary words is too little to stand for the band.

    "Fair Will Open" is not about Open Water. Only the last word stands for such a band ("the Sparrows"), and not in
    the middle of a headline in title case.
    """
    if IN_CAPITALS not in entry.aliases[0].needs or kind == "nickname":
        return False
    return kind != "surname" or (passage.style != "sentence" and not passage.starts_sentence(hit.start))


def find_occurrences(passage: StoryPassage, form: str) -> Iterator[NameHit]:
    """Yield every whole-word occurrence of a folded name."""
    padded = f" {form} "
    offset = passage.text.words.find(padded)
    while offset >= 0:
        yield NameHit(offset + 1, offset + 1 + len(form), form)
        offset = passage.text.words.find(padded, offset + 1)


def _resolve_short_name(
    story: StoryState, passage: StoryPassage, hit: NameHit, kind_by_id: dict[str, str], meanings: Meanings
) -> None:
    if not is_capitalised(passage, hit) or passage.original_after(hit.end, 2) in ("'t", "’t"):  # "Don't"
        return
    kinds = set(kind_by_id.values())
    if kinds == {"family"}:
        story.add_mention(passage, hit, sorted(kind_by_id), "family name in story", 0.7, is_anchor=False)
        return
    if kinds - {"family", "shortened name"}:  # someone's actual name wins over a shortening of someone else's
        kind_by_id = {person_id: kind for person_id, kind in kind_by_id.items() if kind != "shortened name"}

    kind = "surname" if "surname" in kinds else "first name"
    reason = check_short_name(passage, hit, kind, meanings)
    if not reason and kind == "surname" and story.belongs_to_stranger(passage, hit, kind_by_id):
        reason = "the surname of somebody else"
    if not reason and kind == "first name" and _shares_strangers_surname(story, passage, hit):
        reason = STRANGERS_NAME
    if reason:
        story.add_rejection(passage, hit, reason, sorted(kind_by_id))
        return
    person_id = story.pick_nearest(passage, hit, kind_by_id)
    confidence = 0.9 if len(kind_by_id) == 1 else 0.7
    story.add_mention(passage, hit, (person_id,), f"{kind_by_id[person_id]} in story", confidence, is_anchor=False)


def _shares_strangers_surname(story: StoryState, passage: StoryPassage, hit: NameHit) -> bool:
    """Return whether "and" joins a first name to an unknown full name, as in "the architects John and Donald Marsh"."""
    next_start, next_end = passage.word_after(hit.end)
    if passage.style != "sentence" or passage.text.words[next_start:next_end] not in passage.rules.AND:
        return False
    first_name = passage.name_after(next_end)
    surname = passage.name_after(first_name.end)
    if not (passage.is_name(first_name) and passage.is_name(surname)):
        return False
    if passage.gap(first_name.end, surname.start) != " " or surname.name in passage.rules.FUNCTION_WORDS:
        return False
    return story.is_available(passage, NameHit(first_name.start, surname.end, f"{first_name.name} {surname.name}"))


def check_short_name(passage: StoryPassage, hit: NameHit, kind: str, meanings: Meanings) -> str | None:
    """Return a reason if a short form is part of someone else's name or is not a person's name at all.

    kind: "first name" or "surname".
    """
    if names_institution(passage, hit):
        return "a place or an institution"
    if _is_hyphenated_to_unknown_name(passage, hit, meanings):
        return PART_OF_LONGER_NAME
    if reason := _check_previous_word(passage, hit, kind, meanings):
        return reason
    if kind == "first name" and _is_followed_by_surname(passage, hit, meanings):
        return STRANGERS_NAME
    return None


def _is_hyphenated_to_unknown_name(passage: StoryPassage, hit: NameHit, meanings: Meanings) -> bool:
    """Return whether a hyphen joins the hit to a name that no one in the gazetteer has, as in "Quill-Sambelu"."""
    word = word_after_hyphen(passage, hit) if passage.style == "sentence" else ""
    return bool(word) and word not in meanings.surnames and word not in meanings.first_names


def _check_previous_word(passage: StoryPassage, hit: NameHit, kind: str, meanings: Meanings) -> str | None:
    """Return a reason if the word before a short form shows that it means something else."""
    rules = passage.rules
    prev_start, prev_end = passage.word_before(hit.start)
    prev_word, gap = passage.text.words[prev_start:prev_end], passage.gap(prev_end, hit.start)
    if kind == "first name" and prev_word in rules.PORTRAYED and gap == " ":
        return "a character"
    if kind == "first name" and prev_word in rules.OTHER_OCCUPATIONS and gap in (" ", ", "):
        return STRANGERS_NAME
    if gap not in (" ", "-"):
        return None
    if prev_word in rules.FUNCTION_WORDS:
        may_be_word = hit.name in rules.COMMON_WORDS and passage.style != "sentence"
        return "an ordinary word" if may_be_word and prev_word not in rules.AND else None
    if not passage.is_capital(prev_start) or prev_word in rules.HONORIFICS:
        return None
    if prev_word in meanings.first_names or prev_word in rules.FIRST_NAMES:
        return STRANGERS_NAME
    if passage.style == "sentence" and not passage.starts_sentence(prev_start):
        return PART_OF_LONGER_NAME
    return None


def _is_followed_by_surname(passage: StoryPassage, hit: NameHit, meanings: Meanings) -> bool:
    next_start, next_end = passage.word_after(hit.end)
    next_word = passage.text.words[next_start:next_end]
    if not passage.is_capital(next_start) or next_word in passage.rules.FUNCTION_WORDS:
        return False
    if passage.gap(hit.end, next_start) not in (" ", "-"):
        return False
    is_known_surname = next_word in meanings.surnames and next_word not in passage.rules.COMMON_WORDS
    return passage.style == "sentence" or is_known_surname
