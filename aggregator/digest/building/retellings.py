"""Finds the stories that add nothing to another's headline, so that the linked name of their outlet is enough.

Being in the same event doesn't show that: a libel case and a photo can be one event. Nor does sharing most words,
because a single one tells "wins libel case" from "loses libel case".
"""

from collections.abc import Collection, Iterable, Sequence
from zoneinfo import ZoneInfo

from aggregator.attribution.outlet_names import outlet_name
from aggregator.happenings.news import title_mentions
from aggregator.model import Story
from aggregator.people.spelling.fold import key
from aggregator.search.headlines.clarity import topic_words
from aggregator.search.sourcing.denials import is_denial
from aggregator.search.turns import may_turn
from aggregator.utils.printable import comparison_key


def group_retellings(stories: Iterable[Story], essential_ids: Collection[str], zone: ZoneInfo) -> list[list[Story]]:
    """Return the stories of one event in groups, in their order. All stories of a group retell its first.

    essential_ids: the stories that must be printed, so they can't stand behind one that may only be counted.
    """
    groups: list[list[Story]] = []
    for story in stories:
        candidates = (group for group in groups if group[0].id in essential_ids or story.id not in essential_ids)
        if group := next((group for group in candidates if _retells(story, group, zone)), None):
            group.append(story)
        else:
            groups.append([story])
    return groups


def _retells(story: Story, group: Sequence[Story], zone: ZoneInfo) -> bool:
    first = group[0]
    if story.local_time(zone).date() != first.local_time(zone).date() or is_denial(story) != is_denial(first):
        return False
    if comparison_key(story.title) == comparison_key(first.title):
        return True
    if outlet_name(story) in map(outlet_name, group):  # an outlet changes its headline when it has more to say
        return False
    if not set(story.happenings) <= set(first.happenings):
        return False
    people = _list_headline_people(story)
    if people != _list_headline_people(first)[: len(people)]:  # their order tells who sues whom
        return False
    if not topic_words(story) or not set(key(story.title).split()) <= set(key(first.title).split()):
        return False
    return not may_turn(story, [first], any_negation=True) and not may_turn(first, [story], any_negation=True)


def _list_headline_people(story: Story) -> list[str]:
    mentions = sorted(title_mentions(story), key=lambda mention: mention.start)
    return list(dict.fromkeys(mention.person for mention in mentions))
