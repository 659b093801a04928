"""Decides whether a later headline is about the same couple, case, plan or claim as an earlier one."""

from datetime import timedelta
from pathlib import Path

from aggregator.clusters.words import stems
from aggregator.happenings.detect import detect_happenings
from aggregator.happenings.grammar import strip_background
from aggregator.happenings.kinds import HAPPENINGS
from aggregator.happenings.news import news_happenings, own_happenings
from aggregator.model import Story
from aggregator.people.whose_news import find_introducing_bands, list_headline_people, share_people, whose_news
from aggregator.search.headlines.clarity import topic_words
from aggregator.search.headlines.news import headline_names
from aggregator.search.headlines.wording import find_wording, has_wording
from aggregator.search.sourcing.denials import denies
from aggregator.search.turns.reversals import reverses, takes_back
from aggregator.search.turns.undoing import MIN_SHARED_WORDS
from aggregator.utils.wordlists import read_sections

SAME_ROMANCE = timedelta(days=30)
COUPLE_HAPPENINGS = frozenset({"dating", "engaged", "married", "split"})
OUTCOME_WORDS = read_sections(Path(__file__).parent / "data" / "outcomes.txt")


def has_other_subject(later: Story, shown: Story) -> bool:
    """Return whether a headline is about another person or couple.

    In another event, "Vance cancels tour" says nothing about "Quill announces tour".
    """
    if later.event_id == shown.event_id or not shown.subject_ids:
        return _is_other_couple(later, shown)
    if not share_people(later, shown):
        return True
    if COUPLE_HAPPENINGS.isdisjoint(shown.happenings):
        return False
    return _is_other_couple(later, shown) or not _has_whole_couple(later, shown)


def is_other_case(later: Story, shown: Story) -> bool:
    """Return whether a headline may be about another legal case.

    Across events, legal news must name the person and share a telling word. No settlement ends a prosecution.
    So "Quill's fraud charges dropped" follows "Quill charged with fraud", but "Quill settles fraud lawsuit" does not.
    """
    if later.event_id == shown.event_id or "law" not in shown.happenings:
        return False
    if has_wording(later.title, "other case") and not has_wording(shown.title, "other case"):
        return True
    if shown.subject_ids and not headline_names(later, shown.subject_ids):
        return True
    if {_kind_of_case(later), _kind_of_case(shown)} == {"civil", "criminal"}:
        return True
    shared = topic_words(later) & topic_words(shown)
    telling = shared - _stem_section("any case")
    is_own_news = "law" in own_happenings(later, shown.subject_ids) or _kind_of_case(later) != "civil"
    return len(telling) < (1 if is_own_news else 2)  # one accident can lead to other people's lawsuits too


def is_other_plan(later: Story, shown: Story) -> bool:
    """Return whether a headline cancels something else.

    Across events, a cancellation must share its words with the news of a headline, and not with its background.
    So "Quill is hurt and cancels concerts after gala row" doesn't follow "Quill sings at concert after gala row".
    """
    has_matter = any(HAPPENINGS[kind].matter or kind in COUPLE_HAPPENINGS for kind in shown.happenings)
    if later.event_id == shown.event_id or has_matter or not has_wording(later.title, "cancellation"):
        return False
    words, shown_words = (topic_words(story) & stems(strip_background(story.title.lower())) for story in (later, shown))
    return len(words & shown_words) < MIN_SHARED_WORDS * min(len(words), len(shown_words))


def denies_in_headline(later: Story, shown: Story) -> bool:
    """Return whether a headline denies another, as "Quill denies cancer diagnosis" does "Quill diagnosed with cancer".

    "Quill's agent debunks health rumours" does not. An illness attracts rumours, and it may mean any of them.
    """
    if not has_wording(later.title, "denial") or has_wording(shown.title, "denial"):
        return False
    if not _begins_with_subject(later, shown):
        return False
    if later.event_id == shown.event_id:
        return denies(later, shown) or reverses(later, shown)
    shared = topic_words(later) & topic_words(shown)
    if "health" in shown.happenings and shared <= _stem_section("any illness") | _stem_section("any claim"):
        return False
    is_same_matter = not is_other_case(later, shown) and _denies_its_words(later, shown)
    is_opposite = reverses(later, shown) or has_wording(shown.title, "cancellation")
    return is_same_matter and is_opposite and denies(later, shown)


def _is_other_couple(later: Story, shown: Story) -> bool:
    """Return whether a later headline is about a different couple from the shown one.

    After "Quill is dating Vance", "Vance marries Lind" has left out one partner and brought in another.
    """
    if COUPLE_HAPPENINGS.isdisjoint(shown.happenings) or COUPLE_HAPPENINGS.isdisjoint(later.happenings):
        return False
    names = _list_headline_names(shown)
    return bool(names - _list_headline_names(later) and _list_news_names(later) - names)


def _has_whole_couple(later: Story, shown: Story) -> bool:
    """Return whether a later story concerns both partners of the couple in the shown headline.

    After "Quill is dating Vance", "Vance is married" counts only if its text is about Quill too. People have one
    engagement or divorce at a time, so "Vance calls off engagement" needs no second name. Nor does "Vance denies
    dating rumours" soon after the headline.
    """
    if COUPLE_HAPPENINGS.intersection(later.happenings, shown.happenings) - {"dating"}:
        return True
    names = _list_headline_names(shown)
    is_about_all = names <= _list_subjects(later)
    if is_about_all and len(names) > 1:
        return True
    has_stranger = bool(_list_news_names(later) - _list_subjects(shown))
    is_ending = "split" in later.happenings or takes_back(later.title, ())
    is_same_romance = "dating" not in shown.happenings or later.time - shown.time <= SAME_ROMANCE
    return not has_stranger and (is_about_all or (is_ending and is_same_romance))


def _list_news_names(story: Story) -> set[str]:
    """Return the names of a headline, without those that only its background has: "… after Lind affair"."""
    title = story.title.lower()
    news = strip_background(title)
    return {name for name in _list_headline_names(story) if name.lower() in news or name.lower() not in title}


def _list_headline_names(story: Story) -> set[str]:
    bands = find_introducing_bands(story)
    known = {person.name for person in story.people if person.id not in bands and headline_names(story, [person.id])}
    return known | {person.name for person in story.names if person.name in story.title}


def _list_subjects(story: Story) -> set[str]:
    subjects = whose_news(story)
    known = {person.name for person in story.people if person.id in subjects}
    unknown = {person.name for person in story.names if person.role == "about"}
    return known | unknown | _list_headline_names(story)


def _kind_of_case(story: Story) -> str:
    """Return "civil" for "Quill settles", "criminal" for "Quill faces charges", and otherwise an empty string."""
    words = stems(story.title)
    if "lawsuit" in story.happenings or words & _stem_section("civil case"):
        return "civil"
    if "arrest" in story.happenings or words & _stem_section("criminal case"):
        return "criminal"
    return ""


def _begins_with_subject(later: Story, shown: Story) -> bool:
    """Return whether the first person in the later headline, if it has any, is one of the shown story's people.

    After "Quill and Vance split", "Lind denies causing Quill's split" is an outsider's denial of another claim.
    """
    known = {person.id for person in shown.people}
    return all(person in known for person in list_headline_people(later)[:1])


def _stem_section(section: str) -> frozenset[str]:
    return stems(" ".join(OUTCOME_WORDS[section]))


def _denies_its_words(later: Story, shown: Story) -> bool:
    """Return whether the part of a later headline that is denied has the shown headline's happening or words.

    After "Quill files for divorce", "Divorce drove Quill to drink? She denies it" leaves the divorce standing.
    """
    title = later.title.lower()
    start = next((cue.end() for cue in find_wording(title, "denial")), 0)
    denied = strip_background(title[start:]).strip() or title
    kinds = set(detect_happenings(denied)).intersection(shown.happenings)
    if kinds & COUPLE_HAPPENINGS:  # these are often only the background
        is_rumour = "?" in shown.title or bool(stems(shown.title) & _stem_section("any claim"))
        return is_rumour or not kinds.isdisjoint(news_happenings(shown))
    claim = topic_words(shown) - _stem_section("any claim")
    return bool(kinds or stems(denied) & claim)
