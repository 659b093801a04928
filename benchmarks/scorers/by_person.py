"""Scores the Markdown digest of some chosen people. It needs no labels, and trusts the program's own tags.

own        of the people with a story about them, those with a link to such a story
mentioned  of the people who were only mentioned, those with a link to a story that mentions them
whose      of the items (linked headlines), those with the name of one of their people in their text or heading.
           A headline without a tag doesn't count if the digest says that somebody else may be meant
none       of the people without a story, those in a paragraph that says "no story"
false      people who stand there although a story of that day names them
twice      items whose story is already an item under the same name
words      per digest, without URLs
"""

import html
import re
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from aggregator.people.spelling.fold import key

SHARES = ("own", "mentioned", "whose", "none")
LINK = re.compile(r"\[(?P<text>(?:\\.|[^\]\\])*)\]\((?P<url>[^)\s]+)\)")
_BLOCK_END = re.compile(r"\n\s*\n|\n(?=\s*[-#] )")
_LABEL = re.compile(r"\s*- \*\*[^*]+:\*\*")  # the names before a mention
_NO_STORY = re.compile(r"\bno story\b", re.IGNORECASE)
_UNTAGGED = "Somebody else may be meant"

Row = Mapping[str, Any]  # a story as `export` has it


@dataclass
class ScoredItem:
    """A linked headline, with its text and with the heading above it."""

    story: Row
    text: str
    heading: str


@dataclass
class DigestScorer:
    """Counts how often each check was tried and was right. words: of each digest."""

    right: Counter[str] = field(default_factory=Counter)
    tried: Counter[str] = field(default_factory=Counter)
    words: list[int] = field(default_factory=list)
    faults: list[str] = field(default_factory=list)

    def add(self, digest: str, names: Mapping[str, str], of_day: Sequence[Row], stories: Sequence[Row]) -> None:
        """Score a digest. names: of its people, by id. of_day: the stories of its day, among all `stories`."""
        self.words.append(len(_without_urls(digest).split()))
        items, no_story_text = _parse(digest, {story["url"]: story for story in stories})
        links = {link["url"] for link in LINK.finditer(digest)}
        for id, name in names.items():
            naming = [story for story in of_day if id in list_roles(story) and not story["promotion"]]
            own = [story for story in naming if list_roles(story)[id] == "about"]
            if not naming:
                self._count("none", has_words(no_story_text, name), name)
                continue
            self._count("own" if own else "mentioned", any(story["url"] in links for story in own or naming), name)
            self._count("false", not has_words(no_story_text, name), name)
        seen = set()
        for item in items:
            people = [name for id, name in names.items() if id in list_roles(item.story)]
            is_named = any(_has_name(item.text, name) or has_words(item.heading, name) for name in people)
            if people or _UNTAGGED not in item.text:
                self._count("whose", is_named, item.story["title"])
            label = _LABEL.match(item.text)
            place = (item.heading, label[0] if label else "", item.story["id"])
            self._count("twice", place not in seen, item.story["title"])
            seen.add(place)

    def _count(self, check: str, is_right: bool, subject: str) -> None:
        self.tried[check] += 1
        self.right[check] += is_right
        if not is_right:
            self.faults.append(f"{check:10}{subject}")


def list_roles(story: Row) -> dict[str, str]:
    """Return the role of each listed person in a story, by id."""
    return {person["id"]: person["role"] for person in story["people"] if person["id"]}


def _parse(digest: str, by_url: Mapping[str, Row]) -> tuple[list[ScoredItem], str]:
    """Return the items of a digest, and the text that says who has no story."""
    items, no_story, heading = [], [], ""
    item = None
    for block in _BLOCK_END.split(digest):
        text = _without_urls(block)
        if text.lstrip().startswith("##"):
            heading, item = text, None
        if story := _find_headline(block, by_url):
            item = ScoredItem(story, text, heading)
            items.append(item)
        elif _NO_STORY.search(text) and text == block and not block.lstrip().startswith(">"):
            no_story.append(text)
            item = None
        elif item:
            item.text += f" {text}"
    return items, " / ".join(no_story)


def _find_headline(block: str, by_url: Mapping[str, Row]) -> Row | None:
    for link in LINK.finditer(block):
        story = by_url.get(link["url"])
        if story and _fold(link["text"]) == _fold(story["title"]):
            return story
    return None


def _without_urls(markdown: str) -> str:
    return LINK.sub(r"\g<text>", markdown)


def _has_name(text: str, name: str) -> bool:
    """Return whether a text has a name, or its first or last word."""
    words = _fold(name).split()
    parts = [word for word in (words[0], words[-1]) if len(word) > 2 and word != "the"]
    return any(has_words(text, part) for part in (name, *parts))


def has_words(text: str, words: str) -> bool:
    """Return whether some Markdown has these words in a row, in any case."""
    return f" {_fold(words)} " in f" {_fold(text)} "


def _fold(markdown: str) -> str:
    return key(html.unescape(markdown.replace("\\", "")))
