"""Recognises headlines that tell nobody's news, such as reviews and round-ups."""

import re
from itertools import pairwise

from aggregator.happenings.news import is_look_back, title_mentions
from aggregator.model import Story
from aggregator.search.ranking.wording import MAX_CHARS, has_wording

MIN_LISTED_PEOPLE = 3
_LIST_SEPARATOR = re.compile(r",? and |, ")
_WHOLE_CLAUSE = re.compile(r"\S*(?: [^\s,;]+){3,}[,;]['’]? ")  # between two names: " wins in court, "


def is_filler(story: Story) -> bool:
    """Return whether a headline is that of a review, a look back or a round-up."""
    return has_wording(story.title, "filler") or is_look_back(story.title) or is_round_up(story)


def is_round_up(story: Story) -> bool:
    """Return whether a headline lists several people, or goes on from one person's news to that of another."""
    title = story.title[:MAX_CHARS]
    mentions = sorted(title_mentions(story), key=lambda mention: mention.start)
    neighbours = [(first, second) for first, second in pairwise(mentions) if first.person != second.person]
    listed = 1
    for first, second in neighbours:
        listed = listed + 1 if _LIST_SEPARATOR.fullmatch(title, first.end, second.start) else 1
        has_own_news = len(title[second.end :].split()) > 2  # unlike "…, NAME says"
        if listed >= MIN_LISTED_PEOPLE or (has_own_news and _WHOLE_CLAUSE.fullmatch(title, first.end, second.start)):
            return True
    return False
