"""Resolves "the magazine" and "the Times" to an outlet that was named earlier."""

import re
from collections.abc import Collection

from aggregator.attribution.cue import Cue, How
from aggregator.attribution.english import names
from aggregator.attribution.outlets import Outlet
from aggregator.attribution.passage import Passage
from aggregator.attribution.sighting import Sighting

MAX_VERB_DISTANCE = 60  # characters before "the magazine" in which somebody may tell it something


def credit_back_references(passage: Passage, sightings: tuple[Sighting, ...], cues: dict[int, Cue]) -> None:
    """Credit the outlet that was named last if somebody tells "the magazine" something.

    cues: by the position of their sighting. A cue is added to it, or replaces a less specific one.
    """
    for reference in names.BACK_REFERENCE.finditer(passage.original) if sightings else ():
        verb = names.TOLD_IT.search(passage.original, max(0, reference.start() - MAX_VERB_DISTANCE), reference.start())
        if verb is None:
            continue
        position = _find_antecedent(reference, sightings, cues)
        if position is not None and _is_more_specific(passage, sightings[position], cues.get(position), verb.start()):
            how: How = "according" if verb["according"] else "told"
            cues[position] = Cue(how, verb.start(), reference.end())


def _find_antecedent(reference: re.Match[str], sightings: tuple[Sighting, ...], cues: Collection[int]) -> int | None:
    """Return the index in `sightings` of the outlet that a reference such as "the magazine" means, or None.

    That is the last outlet before the reference whose kind fits the reference's noun.
    """
    kinds = names.NOUN_KINDS.get(reference["noun"])
    for position in reversed(range(len(sightings))):
        sighting = sightings[position]
        is_outlet = not sighting.need or position in cues
        is_of_kind = sighting.outlet.kind in kinds if kinds else sighting.outlet.kind != "platform"
        if sighting.end <= reference.start() and is_outlet and is_of_kind:
            return position
    return None


def _is_more_specific(passage: Passage, sighting: Sighting, cue: Cue | None, offset: int) -> bool:
    """Return whether the reference at `offset`, such as "told the magazine", says more than the outlet's own cue.

    It does if that cue is only of the kind "reported" or "according", and is in the same sentence or the one
    before. If the outlet has no cue, it does whenever the outlet is a listed one.
    """
    if cue is None:
        return bool(sighting.outlet.id)
    sentence = passage.sentence(sighting.start, sighting.end)
    near = passage.after(sentence) or sentence
    return cue.how in ("reported", "according") and offset < near.end


def resolve_short_names(passage: Passage, sightings: tuple[Sighting, ...]) -> tuple[Sighting, ...]:
    """Return the sightings with each short name resolved to the outlet that was named in full before it.

    For example, "the Times" means the Los Angeles Times if that was named earlier.
    """
    by_last_word: dict[str, Outlet] = {}
    resolved = []
    for sighting in sightings:
        words = passage.original[sighting.start : sighting.end].split()
        short = words[-1] if len(words) == 1 or (len(words) == 2 and words[0].lower() == "the") else ""
        if short in by_last_word and short in names.SHORT_FORMS:
            sighting = Sighting(by_last_word[short], sighting.start, sighting.end, sighting.need)
        elif not short and words:
            by_last_word[words[-1]] = sighting.outlet
        resolved.append(sighting)
    return tuple(resolved)
