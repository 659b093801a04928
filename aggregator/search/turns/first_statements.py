"""Decides whether a headline is the first to state a major happening as a fact, as after a rumour."""

from collections.abc import Iterable, Sequence

from aggregator.happenings.detect import with_english_topics
from aggregator.happenings.grammar import Headline, strip_background
from aggregator.happenings.news import happening_mentions, own_happenings, title_mentions
from aggregator.happenings.patterns import section_pattern
from aggregator.happenings.rules import OF_COUPLES, HappeningMention
from aggregator.model import Story
from aggregator.search.headlines.wording import has_wording
from aggregator.search.sourcing.denials import is_denial
from aggregator.search.turns.grave_reversals import has_words_of_announcement
from aggregator.search.turns.reversals import PAUSE, is_reversal
from aggregator.search.turns.undoing import DISTINCT_HAPPENINGS, has_same_people

# A headline that questions or denies a lawsuit or an arrest nearly always means the accusation.
RUMOURED_HAPPENINGS = DISTINCT_HAPPENINGS - {"lawsuit", "arrest"}
HEARSAY_LABELS = ("reportedly", "unnamed_source")
_ABOUT_A_CHILD = ("pregnant", "birth", "miscarriage")


def states_first(story: Story, earlier: Sequence[Story]) -> bool:
    """Return whether a headline is the first to state a major happening as a fact.

    The earlier ones may have had it as a rumour, in passing, in a denial, or of somebody other than the partner.
    """
    return bool(_find_first_statements(story, earlier))


def comes_true(later: Story, shown: Story, earlier: Sequence[Story]) -> bool:
    """Return whether a headline is the first to state what *shown* asks, calls a rumour, denies or has from hearsay.

    earlier: the stories before *shown*, which may have stated it already.
    """
    kinds = RUMOURED_HAPPENINGS.intersection(later.happenings, shown.happenings)
    kinds = frozenset(kind for kind in kinds if _is_open_question(kind, shown, later))
    if not kinds or is_reversal(later.title):
        return False
    first = [mention for mention in _find_first_statements(later, [*earlier, shown]) if mention.kind in kinds]
    if not shown.subject_ids:
        return bool(first) and has_same_people(later, shown)
    return any(mention.kind in own_happenings(shown, mention.people) for mention in first)


def _is_open_question(kind: str, shown: Story, later: Story) -> bool:
    """Return whether a headline leaves a happening in doubt for the reader of a later one.

    Other outlets soon retell hearsay without "reportedly", and some are late with a rumour that has been denied.
    """
    if _is_denied_or_hearsay(shown) and shown.evidence and shown.evidence.field == "title":
        is_announced = has_wording(later.title, "confirmation") or has_wording(later.title, "announcement")
        return is_announced or later.time - shown.time >= PAUSE
    if has_wording(shown.title, "presuming question"):
        return False
    headline = Headline.parse(shown.title, title_mentions(shown))
    return any(map(headline.is_rumour, section_pattern("headlines.txt", kind).finditer(headline.text)))


def _find_first_statements(story: Story, earlier: Sequence[Story]) -> list[HappeningMention]:
    stated = _stated_happenings(story)
    if not stated:
        return []
    earlier = list(map(with_english_topics, earlier))
    if any(_reports_same_relative(story, other) for other in earlier):
        stated = [mention for mention in stated if mention.kind != "death"]
    known = [*_known_happenings(other) for other in earlier]
    new = [mention for mention in stated if not any(_is_same(mention, other) for other in known)]
    return [mention for mention in new if not _is_known_of_partner(mention.kind, story, earlier)]


def _stated_happenings(story: Story) -> list[HappeningMention]:
    return [mention for mention in _major_mentions(story) if mention.is_stated]


def _known_happenings(story: Story) -> list[HappeningMention]:
    """Return what a headline gives as a fact. A tribute gives the news of a death too, however indirectly."""
    presumes_death = _presumes_death(story)
    mentions = _major_mentions(story)
    return [mention for mention in mentions if mention.is_stated or (mention.kind == "death" and presumes_death)]


def _is_known_of_partner(kind: str, story: Story, earlier: Sequence[Story]) -> bool:
    """Return whether a headline states a happening of a couple, and an earlier one gave it of one of the two alone."""
    pair = _people_of(kind, _stated_happenings(story))
    if kind not in OF_COUPLES or not _are_named_as_couple(pair, story):
        return False
    first_name_start = min((name.start for name in title_mentions(story)), default=0)
    if kind in _ABOUT_A_CHILD and not has_wording(story.title[first_name_start:], "one family"):
        return False  # "NAME and NAME are pregnant" may be two pieces of news
    known_people = (_people_of(kind, _known_happenings(other)) for other in earlier)
    return any(people and people <= pair for people in known_people)


def _people_of(kind: str, mentions: Iterable[HappeningMention]) -> set[str]:
    return {*mention.people for mention in mentions if mention.kind == kind}


def _are_named_as_couple(people: set[str], story: Story) -> bool:
    """Return whether these are two people, and the headline doesn't give each of them news of their own."""
    if len(people) != 2 or has_wording(story.title, "as well"):
        return False
    names = [name for name in title_mentions(story) if name.person in people]
    start = min((name.end for name in names), default=0)
    end = max((name.start for name in names), default=0)
    return not has_wording(story.title[start:end].strip(), "separate")


def _presumes_death(story: Story) -> bool:
    is_in_doubt = "?" in story.title or section_pattern("grammar.txt", "rumour").search(story.title.lower())
    return "death" in story.happenings and not is_in_doubt and not _is_denied_or_hearsay(story)


def _reports_same_relative(story: Story, earlier: Story) -> bool:
    """Return whether an earlier headline announced the death of the relative that this one speaks of.

    "NAME's daughter dies" has no mention of a death, because it is not that of NAME.
    """
    if not _presumes_death(earlier) or not has_words_of_announcement(earlier.title) or _major_mentions(earlier):
        return False
    return not _relatives(story).isdisjoint(_relatives(earlier))


def _relatives(story: Story) -> set[str]:
    """Return the words for other people in a headline, without those of a background such as "after her mother"."""
    news = strip_background(story.title.lower())
    return {word[0] for word in section_pattern("grammar.txt", "other person").finditer(news)}


def _major_mentions(story: Story) -> list[HappeningMention]:
    """Return the major happenings of a headline, unless it denies them or gives them as hearsay."""
    if DISTINCT_HAPPENINGS.isdisjoint(story.happenings) or _is_denied_or_hearsay(story):
        return []
    return [mention for mention in happening_mentions(story) if mention.kind in DISTINCT_HAPPENINGS]


def _is_denied_or_hearsay(story: Story) -> bool:
    evidence = story.evidence
    is_hearsay = evidence is not None and evidence.field == "title" and evidence.label in HEARSAY_LABELS
    return is_hearsay or _is_denied(story)


def _is_denied(story: Story) -> bool:
    """Return whether a story denies its happening. In the text of a legal case, it is the deed that is denied."""
    is_in_text = story.evidence is not None and story.evidence.field != "title"
    return is_denial(story) and not (is_in_text and "law" in story.happenings)


def _is_same(mention: HappeningMention, other: HappeningMention) -> bool:
    has_other_people = mention.people and other.people and mention.people.isdisjoint(other.people)
    return mention.kind == other.kind and not has_other_people
