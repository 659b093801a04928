"""Finds bands that a story names only in passing, or to introduce a member: "Tarns singer Al Fenn"."""

from collections import defaultdict

from aggregator.model import Field, Mention
from aggregator.people.english import BAND_ROLES
from aggregator.people.gazetteer import Gazetteer
from aggregator.people.gazetteer.entry import BAND
from aggregator.people.resolving.passage import StoryPassage
from aggregator.people.resolving.roles import LEAD_CHARS
from aggregator.people.resolving.state import StoryState

MentionStarts = set[tuple[Field, int]]  # offsets in the folded text


def find_incidental_bands(story: StoryState, gazetteer: Gazetteer) -> frozenset[str]:
    """Return the ids of the bands that should not be tagged.

    Mentions that introduce a member don't count. A band is tagged if the title names it. It is also tagged if the lead
    names it, or the body does more than once, provided that none of its members is in the story.
    """
    mentions = story.mentions_with_starts()
    mentions_by_band: defaultdict[str, list[Mention]] = defaultdict(list)
    for mention, _ in mentions:
        if BAND in gazetteer.person(mention.person).occupations:
            mentions_by_band[mention.person].append(mention)
    starts = {(mention.field, start) for mention, start in mentions}
    return frozenset(
        band_id
        for band_id, band_mentions in mentions_by_band.items()
        if _is_incidental(story, band_id, band_mentions, gazetteer, starts)
    )


def _is_incidental(
    story: StoryState, band_id: str, mentions: list[Mention], gazetteer: Gazetteer, starts: MentionStarts
) -> bool:
    direct = [mention for mention in mentions if not _introduces_member(story.passage(mention.field), mention, starts)]
    if any(mention.field == "title" for mention in direct):
        return False
    if not gazetteer.members(band_id).isdisjoint(story.identified_ids):
        return True
    return len(direct) <= 1 and not any(mention.start < LEAD_CHARS for mention in direct)


def _introduces_member(passage: StoryPassage, mention: Mention, starts: MentionStarts) -> bool:
    """Whether the band's name is followed by a role ("Tarns singer") or a person ("Tarn's Al Fenn")."""
    end = passage.text.folded_offset(mention.end - 1) + 1
    next_start, next_end = passage.word_after(end)
    next_word, gap = passage.text.words[next_start:next_end], passage.gap(end, next_start)
    if gap.startswith(("'", "’")):
        if next_word == "s":
            next_start, _ = passage.word_after(next_end)
        return (passage.field, next_start) in starts
    return next_word in BAND_ROLES and gap in (" ", "-")
