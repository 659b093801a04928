"""The strict rules for one pair of headlines: whether the later one takes back, settles or confirms the other's news.

They are stricter than `reverses`, which only helps to choose among headlines: here we tell readers that it is so.
"""

import re
from collections.abc import Iterable, Sequence

from aggregator.clusters.words import is_negated, negated_words, stems
from aggregator.happenings.detect import detect_happenings, with_english_topics
from aggregator.happenings.grammar import Headline, strip_background
from aggregator.happenings.kinds import HAPPENINGS
from aggregator.happenings.news import is_look_back, title_mentions
from aggregator.model import Story, is_english_or_unknown
from aggregator.people.whose_news import share_people
from aggregator.search.headlines.clarity import is_teaser, topic_words
from aggregator.search.headlines.news import GRAVE_HAPPENINGS, MAJOR_HAPPENINGS
from aggregator.search.headlines.wording import MAX_CHARS, Wording, find_wording, has_wording
from aggregator.search.sourcing.denials import is_denial
from aggregator.search.turns.grave_reversals import (
    confirms_death,
    find_survivors,
    presumes_death,
    reports_no_charge,
    reports_survival,
    states_charge,
    states_death,
)
from aggregator.search.turns.reversals import PAUSE, is_reversal
from aggregator.utils.sentences import sentence_spans

MIN_SHARED_WORDS = 0.5  # of those of the shorter headline, apart from names
WORDS_BEFORE, WORDS_AFTER = 3, 5  # around "cancelled", which say what is cancelled
CASES = frozenset({"law", "split"})  # the happenings that can be settled
REVOCABLE_MATTERS = frozenset({"law", "split", "wedding"})  # nobody calls off an illness, a death or a birth
# "law" is any word of the courts, so a headline that has it may well retell one that doesn't.
DISTINCT_HAPPENINGS = MAJOR_HAPPENINGS - {"law"}


def undoes(later: Story, shown: Story, earlier: Sequence[Story] = ()) -> bool:
    """Return whether a headline calls off, settles or negates what *shown* reports, or admits what it denies.

    earlier: the stories of the event before *shown*. What they report, *shown* may say in other words.
    """
    later, shown = with_english_topics(later), with_english_topics(shown)
    if takes_back_grave_news(later, shown):
        return True
    if _find_new_cues(later, "settlement", shown, earlier):
        is_over = has_wording(shown.title, "case ending")
        return not CASES.isdisjoint(shown.happenings) and not is_over and has_same_people(later, shown)
    if _find_new_cues(later, "rescue", shown, earlier):
        return has_same_people(later, shown)
    if _negates_happening(later, shown):
        if "death" in shown.happenings and (find_survivors(later) or presumes_death(later.title)):
            return False  # somebody else is alive, or it is a tribute
        return has_same_people(later, shown)
    if is_denial(shown) and has_wording(shown.title, "denial"):
        is_confirmed = bool(_find_cues(later, "confirmation")) and _shares_words(later, shown)
        is_doubted = is_reversal(later.title) or is_denial(later) or has_wording(later.title, "no confirmation")
        return is_confirmed and not is_doubted
    return _calls_off(later, shown, earlier) and _is_same_matter(later, shown)


def takes_back_grave_news(later: Story, shown: Story) -> bool:
    """Return whether "Quill is alive" follows "Quill dies", or "Quill freed without charge" follows her arrest."""
    return reports_survival(later, shown) or reports_no_charge(later, shown)


def refutes_grave_news(later: Story, shown: Story) -> bool:
    """Return whether a later story refutes the grave news of the shown one, such as a death or an arrest.

    This is like `takes_back_grave_news`, but "was never arrested" and "found safe" count too. A postponed trial
    doesn't.
    """
    if GRAVE_HAPPENINGS.isdisjoint(shown.happenings):
        return False
    if has_wording(later.title, "negation") or has_wording(later.title, "rescue"):
        return is_taken_back_by(later, shown)
    return takes_back_grave_news(later, shown)


def is_taken_back_by(outcome: Story, shown: Story) -> bool:
    """Return whether an outcome says that the news is not so, or is off. A settlement leaves a lawsuit true."""
    return not has_wording(outcome.title, "settlement") and undoes(outcome, shown)


def confirms_after_all(later: Story, reversal: Story) -> bool:
    """Return whether a headline reports the death or the charge that an earlier one has taken back.

    Some outlets are late with news that has been taken back. So "Quill has died, family confirms" counts at once, but
    "Quill dies at 68" only after PAUSE, and only if it is no copy of an earlier text.
    """
    if later.time <= reversal.time or GRAVE_HAPPENINGS.isdisjoint(later.happenings):
        return False
    if not refutes_grave_news(reversal, later):
        return False
    is_new_report = later.time - reversal.time >= PAUSE and not later.duplicate_of
    return confirms_death(later) or states_charge(later) or (is_new_report and states_death(later))


def reports_win(later: Story, shown: Story) -> bool:
    """Return whether a headline says that somebody has won the case of *shown*."""
    if not has_wording(later.title, "win"):
        return False
    is_over = has_wording(shown.title, "win") or has_wording(shown.title, "settlement")
    is_open = "law" in shown.happenings and not is_over
    return is_open and has_same_people(later, shown) and is_plain_report(later) and bool(_find_cues(later, "win"))


def is_same_language(story: Story, other: Story) -> bool:
    """Return whether two stories are in one language. A story without one may be English."""
    may_be_english = is_english_or_unknown(story.language) and is_english_or_unknown(other.language)
    return may_be_english or story.language == other.language


def is_plain_report(story: Story) -> bool:
    """Return whether a headline neither withholds its news nor retells the past."""
    return not is_teaser(story.title) and not is_look_back(story.title)


def has_same_people(later: Story, shown: Story) -> bool:
    """Return whether two stories share a subject. If neither is about a known person, two words must do."""
    if later.subject_ids or shown.subject_ids:
        return share_people(later, shown)
    return len(topic_words(later) & topic_words(shown)) > 1


def read_opening(story: Story) -> list[str]:
    """Return the headline of a story, and its first sentences."""
    start = story.body[:MAX_CHARS]
    return [story.title, *(start[span.start : span.end] for span in sentence_spans(start))]


def _find_new_cues(later: Story, wording: Wording, shown: Story, earlier: Sequence[Story]) -> list[re.Match[str]]:
    """Return what `_find_cues` does, unless the opening of *shown* or an earlier headline has the wording already."""
    cues = _find_cues(later, wording)
    if not cues:
        return []
    known_texts = [*read_opening(shown), *(story.title for story in earlier)]
    return [] if any(has_wording(text, wording) for text in known_texts) else cues


def _find_cues(story: Story, wording: Wording) -> list[re.Match[str]]:
    """Return the places where a headline has a wording as its news, and not as background, a wish or a forecast."""
    if not has_wording(story.title, wording):
        return []
    headline = Headline.parse(story.title, title_mentions(story))
    cues = []
    for cue in find_wording(headline.text, wording):
        before = headline.text[: cue.start()].rstrip(" '\"")
        is_unreal = has_wording(before, "unreal") or _is_forecast(story.title, before, cue[0], wording)
        if not is_unreal and not headline.is_background(cue.start()):
            cues.append(cue)
    return cues


def _is_forecast(title: str, before: str, cue: str, wording: Wording) -> bool:
    """Return whether a headline only foretells a change. cue: the words for that change. before: the text up to them.

    "Tour will be postponed" and "charges to be dropped" announce a decision, unless they are somebody's guess.
    """
    is_future = has_wording(before, "future") or " be " in cue or " will get " in cue
    if not is_future:
        return False
    is_decision = wording == "cancellation" or "drop" in cue
    return not is_decision or has_wording(title, "guess")


def _negates_happening(later: Story, shown: Story) -> bool:
    """Return whether a headline says "is not dead" or the like of the happening that *shown* reports."""
    words = negated_words(later.title)
    if not words or not has_wording(later.title, "negation") or is_negated(shown.title) or is_denial(shown):
        return False
    is_same_word = not stems(words[0]).isdisjoint(stems(shown.title))
    negated_kinds = DISTINCT_HAPPENINGS.intersection(detect_happenings(words[0]))
    return is_same_word or not negated_kinds.isdisjoint(shown.happenings)


def _is_same_matter(later: Story, shown: Story) -> bool:
    if _matters(later.happenings) & _matters(shown.happenings):
        return has_same_people(later, shown)
    return _shares_words(later, shown)


def _shares_words(later: Story, shown: Story) -> bool:
    words, shown_words = _plain_words(later), _plain_words(shown)
    return len(words & shown_words) >= max(1, MIN_SHARED_WORDS * min(len(words), len(shown_words)))


def _calls_off(later: Story, shown: Story, earlier: Sequence[Story]) -> bool:
    """Return whether a headline cancels the happening of *shown*, or else something that its headline names.

    So to call off a wedding undoes an engagement, but to call off a concert does not undo an illness.
    """
    cancelled = " ".join(map(_words_around, _find_new_cues(later, "cancellation", shown, earlier)))
    if not cancelled:
        return False
    if matters := _matters(shown.happenings):
        return bool(matters & REVOCABLE_MATTERS & _matters(detect_happenings(cancelled)))
    is_same_news = has_wording(shown.title, "ending")
    return not is_same_news and not stems(cancelled).isdisjoint(_plain_words(shown))


def _words_around(cue: re.Match[str]) -> str:
    clause_start = cue.string[: cue.start()].rpartition(", ")[2]  # a round-up has other news before a comma
    before = clause_start.split()[-WORDS_BEFORE:]
    news = strip_background(cue.string[cue.end() :])
    after = news.split()[:WORDS_AFTER]
    return " ".join(before + after)


def _matters(happenings: Iterable[str]) -> set[str]:
    return {HAPPENINGS[kind].matter for kind in happenings} - {""}


def _plain_words(story: Story) -> frozenset[str]:
    """Return the stems of a headline without the names, also those that the gazetteer lacks."""
    return topic_words(story) - stems(" ".join(person.name for person in story.names))
