"""Recognises words that say what to do, not what to look for, such as "latest news on" or "photos of"."""

import re
from collections.abc import Sequence
from dataclasses import dataclass

_ASK = r"(?:(?:please )?(?:show|find|get|give|tell|search)(?: me)?(?: for)? )?"
_EVERY = r"(?:(?:all|any|some|every|the|more|other|recent|new|old) )*"
_STORIES = (
    r"(?:stories|story|articles?|reports?|coverage|gossip|headlines?|posts?|pieces?|scoop|info(?:rmation)?|everything"
    r"|something|anything)"
)
_LATEST = r"(?:the )?(?:latest|newest|breaking|recent|current|todays|new)(?: celebrity)?"
_NEWS = (
    rf"(?:{_LATEST}(?: news| stories| updates?| gossip| headlines| articles)?|news|updates?"
    r"|what(?:s| is) (?:new|the latest|happening|going on))"
)
_FOREIGN_NEWS = (  # the same in Spanish, Portuguese, French, German and Italian
    r"(?:(?:las |les |die |le )?(?:[uú]ltimas|derni[eè]res|neuesten?|ultime) )?"
    r"(?:not[ií]cias|nouvelles|nachrichten|notizie)"
)
_PHOTOS = r"(?:photos?|fotos?|pictures?|pics?|images?|snaps?|photographs?|gallery|galleries)"
_OF = r"(?:about|on|of|regarding|concerning|with|for|involving|featuring|from|to)"
_ANYTHING = re.compile(rf"{_ASK}{_EVERY}(?:{_NEWS}|{_FOREIGN_NEWS}(?: d[aei])?|{_STORIES}|{_PHOTOS}|what happened)?")
_LEADING = (
    ("news", re.compile(rf"{_FOREIGN_NEWS} (?:de|del|sobre|sur|über|von|zu|su|di) ")),
    ("photos", re.compile(r"(?:fotos?|photos|im[aá]genes|imagens|bilder) (?:de|del|di|von) ")),
    ("news", re.compile(rf"{_ASK}{_EVERY}{_NEWS} {_OF} ")),
    ("news", re.compile(rf"{_ASK}(?:the )?(?:latest|newest|breaking)(?: news| stories| updates?)? (?=\S)")),
    ("photos", re.compile(rf"{_ASK}{_EVERY}{_PHOTOS} (?:of|with|from|showing) ")),
    (
        "about",
        re.compile(rf"{_ASK}{_EVERY}{_STORIES} (?:that (?:is|are) )?(?:(?:all|only|just|mainly|mostly) )?{_OF} "),
    ),
    ("about", re.compile(r"(?:(?:mainly|mostly|only|just|all) )?about (?=\S)")),
    ("about", re.compile(r"(?:who is|whos|what happened to|what happened with|tell me about) (?=\S)")),
)
_TRAILING = (
    ("news", re.compile(r" (?:latest news|breaking news|news today|news|latest|latest updates|updates?|right now)$")),
    ("news", re.compile(rf" {_FOREIGN_NEWS}$")),
    ("photos", re.compile(rf" {_PHOTOS}$")),
    ("about", re.compile(r" (?:but )?not(?: just| only)?(?: as)?(?: an?)?(?: passing)? mention(?:s|ed|ing)?$")),
    ("about", re.compile(r" as (?:the |a )?(?:main )?(?:subject|focus|topic)$")),
    ("about", re.compile(r" (?:stories|articles|gossip|headlines)$")),
)


@dataclass(frozen=True, slots=True)
class Instructions:
    """What a query asks for besides its terms, which are words[start:end]. is_about: only stories about the people."""

    start: int
    end: int
    is_about: bool = False
    is_news: bool = False
    is_photos: bool = False


def asks_for_everything(text: str) -> bool:
    """Return whether the words ask for any stories at all, as "all the news" and "what happened" do."""
    return _ANYTHING.fullmatch(" ".join(_normalise(text.split()))) is not None


def find_instructions(words: Sequence[str]) -> Instructions:
    """Find instructions such as "latest news on" at the beginning and at the end of a query's words.

    At least one word is left to search for.
    """
    kinds: set[str] = set()
    normalised = _normalise(words)
    start, end = 0, len(words)
    for kind, pattern in _LEADING:
        if match := pattern.match(" ".join(normalised[start:end])):
            kinds.add(kind)
            start += match[0].count(" ")
    for kind, pattern in _TRAILING:
        if match := pattern.search(" ".join(normalised[start:end])):
            kinds.add(kind)
            end -= match[0].count(" ")
    return Instructions(start, end, "about" in kinds, "news" in kinds, "photos" in kinds)


def _normalise(words: Sequence[str]) -> list[str]:
    """Return the words in lower case, without apostrophes."""
    return [re.sub(r"['’\s]", "", word.lower()) for word in words]
