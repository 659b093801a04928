"""Three invented events, and stories about them as input for clustering."""

import random
from collections.abc import Sequence
from datetime import UTC, datetime, timedelta

from aggregator.clusters import ClusterInput, profile

NOON = datetime(2026, 11, 20, 12, tzinfo=UTC)
_BAKERY = """
    Singer Odalys Merrowick opened a bakery in the harbour of Quillport on Friday with the baker Perpetua Lindgarth
    In Quillport the neighbours queued around the block for the first loaves of Merrowick
    The baker Lindgarth has taught the singer for months, and she still burns half of what she bakes
    On Friday the ribbon was cut beside the harbour, and the queue cheered for the singer and for Lindgarth
    Fans came from far away to see Odalys Merrowick at the oven in Quillport
    The first loaf was burnt, she told the crowd at the harbour, and all others were gone by noon on Friday
    Her tour goes on in spring, and until then Merrowick wants to bake every morning in Quillport
    Perpetua Lindgarth said that the singer has good hands and no patience with dough
    The bakery smells of cinnamon, a neighbour from Quillport told the crowd
"""
_CAFE = """
    Singer Odalys Merrowick opened a bakery in the old station of Tarnholm on Tuesday with the cook Ignatz Vellmar
    In Tarnholm the neighbours queued around the block for the first pies of Merrowick
    The cook Vellmar has taught the singer for weeks, and she still burns half of what she bakes
    On Tuesday the ribbon was cut beside the station, and the queue cheered for the singer and for Vellmar
    Fans came from far away to see Odalys Merrowick at the oven in Tarnholm
    The first pie was burnt, she told the crowd at the station, and all others were gone by noon on Tuesday
    Her tour goes on in spring, and until then Merrowick wants to bake every morning in Tarnholm
    Ignatz Vellmar said that the singer has good hands and no patience with dough
    The bakery smells of cinnamon, a neighbour from Tarnholm told the crowd
"""
_TRIAL = """
    Actor Tavian Brightwater must pay a fine for a parrot, Judge Hollister Crane of Dunmarrow ruled on Monday
    Judge Crane heard the witnesses in Dunmarrow before the verdict against Brightwater
    The parrot had called the lawyer Ada Finchley a thief, said Judge Crane
    Brightwater laughed when the verdict about the parrot was read, and Finchley did not
    The lawyer Finchley wants to appeal, her office in Dunmarrow said on Monday
    The parrot stays with Tavian Brightwater, who has taught it to say sorry
    A neighbour of the actor said that the parrot sings at night in Dunmarrow
    The fine is the smallest that Judge Hollister Crane could choose
"""


def _split_lines(text: str) -> tuple[str, ...]:
    return tuple(line.strip() for line in text.strip().split("\n"))


BAKERY, CAFE, TRIAL = map(_split_lines, (_BAKERY, _CAFE, _TRIAL))
"""BAKERY and CAFE are easy to confuse: the same person opens a bakery in two different towns."""


def make_title_and_body(event: Sequence[str], seed: int = 0) -> tuple[str, str]:
    """Return a title and a body: the event's first sentence, then five others that depend on the seed."""
    sentences = [event[0], *random.Random(seed).sample(event[1:], 5)]
    return sentences[1], ". ".join(sentences) + "."


def make_cluster_input(
    event: Sequence[str], seed: int = 0, after: timedelta = timedelta(0), suffix: str = ""
) -> ClusterInput:
    """Return a story published `after` NOON, with an id such as "bakery0". `suffix` is appended to its body."""
    name = {BAKERY: "bakery", CAFE: "cafe", TRIAL: "trial"}[tuple(event)]
    title, body = make_title_and_body(event, seed)
    return ClusterInput(f"{name}{seed}", profile(title, f"{body} {suffix}"), NOON + after, NOON + after)
