"""Finds the names of outlets in a text. Whether the story credits them is decided in `cue.py`."""

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from itertools import chain, islice

from aggregator.attribution.english import names, non_credits, posts
from aggregator.attribution.outlets import Name, Need, Outlet, Outlets
from aggregator.attribution.passage import Passage
from aggregator.people.matching.matcher import Matcher, NameHit

MAX_SIGHTINGS = 500  # in one text; a live blog has some dozens, and each takes up to a millisecond
MAX_LABEL_CHARS = 63  # of one label of a domain name
MAX_UNLISTED = 20  # outlets in one text that are recognised by "can reveal"
_WORD = re.compile(r"[^\W_]+")


@dataclass(frozen=True, slots=True)
class Sighting:
    """An occurrence of an outlet's name at [start, end) of a text.

    need: the context that it needs to count as the outlet, if the name is also an ordinary word.
    is_post: the name is a word for a post ("tweeted").
    """

    outlet: Outlet
    start: int
    end: int
    need: Need = ""
    is_post: bool = False


class OutletFinder:
    """Finds all names of outlets in a text."""

    def __init__(self, outlets: Outlets) -> None:
        self._outlets = outlets
        self._names = outlets.names
        self._matcher = Matcher([name.text for _, names in self._names.values() for name in names])
        self._posts = tuple(
            (outlets.entries[slug], pattern)
            for slug, pattern in (
                ("twitter", posts.TWEETED),
                ("twitter", posts.TWEET),
                ("instagram", posts.INSTAGRAMMED),
            )
            if slug in outlets.entries
        )

    def sightings(self, passage: Passage) -> tuple[Sighting, ...]:
        """Return the places where the passage names an outlet, in the order of the text and without overlaps."""
        hits = self._matcher.hits(passage.folded)[:MAX_SIGHTINGS]
        known = [sighting for hit in hits if (sighting := self._from_hit(passage, hit))]
        known += islice(self._find_post_words(passage), MAX_SIGHTINGS)
        unlisted = islice(chain(self._find_domains(passage), _find_unlisted(passage)), MAX_SIGHTINGS)
        # "Telegraph" alone means The Telegraph, but not within "Grimwold Telegraph".
        unambiguous = [sighting for sighting in known if not sighting.need]
        ambiguous = [sighting for sighting in known if sighting.need]
        stations = islice(self._find_stations(passage), MAX_SIGHTINGS)
        distinct = _drop_overlaps((*stations, *unambiguous, *unlisted, *ambiguous))
        return tuple(sorted(distinct, key=lambda sighting: sighting.start)[:MAX_SIGHTINGS])

    def _from_hit(self, passage: Passage, hit: NameHit) -> Sighting | None:
        start, end = passage.folded.span(hit.start, hit.end)
        outlet, spellings = self._names[hit.name]
        before_exclamation_mark = passage.original[end : end + 1] == "!"
        need = _required_context(passage.original[start:end], before_exclamation_mark, spellings, outlet)
        if need is None:
            return None
        if before_exclamation_mark and _has_exclamation_mark(spellings):
            end += 1
        return Sighting(outlet, start, end, need)

    def _find_stations(self, passage: Passage) -> Iterator[Sighting]:
        """Yield the local stations in the text, whose names would otherwise be taken for those of their networks."""
        if not any(network in passage.original for network in names.NETWORKS):  # much faster than the pattern
            return
        for match in names.LOCAL_STATION.finditer(passage.original):
            outlet_id = self._outlets.find_id(match[0])
            outlet = self._outlets.entries[outlet_id] if outlet_id else Outlet("", match[0], kind="broadcaster")
            yield Sighting(outlet, *match.span())

    def _find_domains(self, passage: Passage) -> Iterator[Sighting]:
        """Yield a sighting for each domain name in the text.

        Each domain belongs to a known outlet, or is itself taken as the name of an unlisted one.
        """
        text = passage.original
        for end in names.DOMAIN_END.finditer(text):
            if name := names.DOMAIN_NAME.search(text, max(0, end.start() - MAX_LABEL_CHARS), end.start()):
                domain = text[name.start() : end.end()]
                outlet = self._outlets.find_by_url(f"https://{domain.lower()}")
                yield Sighting(outlet or Outlet("", domain), name.start(), end.end(), "" if outlet else "word")

    def _find_post_words(self, passage: Passage) -> Iterator[Sighting]:
        if "tweet" not in passage.folded.words and "instagramm" not in passage.folded.words:
            return
        for outlet, pattern in self._posts:
            for match in pattern.finditer(passage.original):
                if _is_post(passage, match):
                    yield Sighting(outlet, match.start(), match.end(), is_post=True)


def _is_post(passage: Passage, match: re.Match[str]) -> bool:
    """Return whether a word such as "tweet" refers to a post, and not to a request to readers, a button or a handle."""
    text = passage.original
    sentence = passage.sentence(match.start(), match.end())
    before = text[max(sentence.start, match.start() - 60) : match.start()]
    if posts.MENTIONED_ONLY.search(before):
        return False
    is_noun = posts.TWEET.fullmatch(match[0])
    if is_noun and not posts.SAID_IN_TWEET.search(before) and not posts.TWEET_SAYS.match(text, match.end()):
        return False
    words = text[sentence.start : sentence.end].split()
    return len(words) > 3 and not non_credits.ADDRESSES_READERS.match(text[sentence.start : sentence.end])


def _has_exclamation_mark(spellings: tuple[Name, ...]) -> bool:
    return any(name.text.endswith("!") for name in spellings)


def _required_context(
    text: str, before_exclamation_mark: bool, spellings: tuple[Name, ...], outlet: Outlet
) -> Need | None:
    """Return how much context is needed to take `text` as the outlet's name, or None if it fits no spelling.

    The result is "", "word" or "noun", from the least strict to the strictest.
    """
    first, _, rest = text.partition(" ")
    if first in names.COUNTRIES and rest == rest.lower():
        return None
    usable = [name for name in spellings if before_exclamation_mark or not name.text.endswith("!")]
    matching = [
        name for name in usable if (outlet.kind == "platform" and not name.need) or _has_same_capitals(text, name.text)
    ]
    if not matching:
        return None
    strictness: Mapping[Need, int] = {"": 0, "word": 1, "noun": 2}
    need = min((name.need for name in matching), key=lambda need: strictness[need])
    # A longer word in capitals is a name, such as PEOPLE. Short ones such as US or NOW may only be stressed.
    return "" if need == "word" and text.isupper() and len(text) > 3 else need


def _has_same_capitals(text: str, name: str) -> bool:
    """Return whether each word that is capitalised in `name` is also capitalised in `text`.

    Articles and other small words do not count.
    """
    words, name_words = _WORD.findall(text), _WORD.findall(name)
    if len(words) != len(name_words):
        return text[:1].isupper()
    pairs = zip(words, name_words, strict=True)
    uncapitalised = [name_word for word, name_word in pairs if name_word[0].isupper() and not word[0].isupper()]
    return all(name_word.lower() in names.SMALL_IN_NAMES for name_word in uncapitalised)


def _find_unlisted(passage: Passage) -> Iterator[Sighting]:
    """Yield the names that are not in the table of outlets, but look like outlets or are described as such."""
    text = passage.original
    for match in passage.matches(names.UNLISTED_CALLED):
        yield _unlisted_sighting(text, *match.span("before" if match["before"] else "after"), "word")
    for match in chain(passage.matches(names.UNLISTED), names.CALL_SIGN.finditer(text)):
        yield _unlisted_sighting(text, *match.span(), "noun")
    revealing = (_unlisted_sighting(text, *match.span(), "noun") for match in passage.matches(names.UNLISTED_REVEALS))
    by_name = {sighting.outlet.name: sighting for sighting in islice(revealing, MAX_UNLISTED)}
    for sighting in by_name.values():
        yield from _find_all_occurrences(passage, sighting)


def _unlisted_sighting(text: str, start: int, end: int, need: Need) -> Sighting:
    if text.startswith(("The ", "the "), start):
        start += 4
    name = text[start:end].rstrip()
    return Sighting(Outlet("", name), start, start + len(name), need)


def _find_all_occurrences(passage: Passage, sighting: Sighting) -> Iterator[Sighting]:
    """Yield a sighting for every occurrence of an unlisted name that the text has shown to be an outlet."""
    for match in re.finditer(re.escape(sighting.outlet.name), passage.original):
        yield replace(sighting, start=match.start(), end=match.end())


def _drop_overlaps(sightings: Iterable[Sighting]) -> Iterator[Sighting]:
    """Yield the sightings, skipping each one that overlaps a sighting already yielded."""
    taken: set[int] = set()
    for sighting in sightings:
        offsets = range(sighting.start, sighting.end)
        if taken.isdisjoint(offsets):
            taken.update(offsets)
            yield sighting
