"""Chooses the later headline that may change the news where no strict rule applies. Its heading claims nothing."""

from collections.abc import Sequence
from zoneinfo import ZoneInfo

from aggregator.model import Story
from aggregator.people.whose_news import list_headline_people
from aggregator.search.headlines.member import Member
from aggregator.search.ranking.describe import choose_headline
from aggregator.search.turns import choose_later_story, find_development, is_negative, is_provisional, may_turn


def find_latest(shown: Story, stories: Sequence[Story], zone: ZoneInfo, main_id: str | None = None) -> Story | None:
    """Return a later story of the event with a negative headline, or else its main one if that may turn the news.

    stories: those that may be quoted, in order of publication. zone, main_id: see `find_caveats`.
    """
    event = [story for story in stories if story.event_id == shown.event_id]
    named = list_headline_people(shown)
    later = [story for story in event if story.time > shown.time and not _turns_to_others(story, shown, named)]
    return choose_later_story(shown, later, zone) or _find_main_turn(shown, event, later, main_id)


def _find_main_turn(shown: Story, event: Sequence[Story], later: Sequence[Story], main_id: str | None) -> Story | None:
    """Return the event's main headline if its news seems to have changed since *shown*, as with "tour is back on"."""
    originals = [story for story in event if not story.duplicate_of]
    candidates = [story for story in later if not story.duplicate_of and main_id in (None, story.id)]
    if is_negative(shown.title):  # another negative headline only retells it
        candidates = [story for story in candidates if not is_negative(story.title)]
    turn_ids = {story.id for story in candidates if may_turn(story, [shown], any_negation=True)}
    if candidates and is_provisional(shown):  # after other news, new words nearly always retell it
        development = {member.id for member in find_development(list(map(Member.from_story, originals)))}
        if shown.id not in development:
            turn_ids |= development & {story.id for story in candidates}
    if not turn_ids:
        return None
    main = candidates[0] if main_id else choose_headline(originals, shown.language)
    return main if main.id in turn_ids else None


def _turns_to_others(later: Story, shown: Story, named: Sequence[str]) -> bool:
    """Return whether a headline names new people in place of the first of those who are *named* by *shown*."""
    later_named = set(list_headline_people(later))
    return later_named.isdisjoint(named[:1]) and bool(later_named.difference(named, shown.subject_ids))
