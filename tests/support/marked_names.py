"""Example texts in which names are marked with asterisks: "She met *Al Fenn* there"."""

from dataclasses import dataclass, replace

from aggregator.people import Tagger
from aggregator.people.matching.matcher import NameHit
from aggregator.people.resolving.passage import StoryPassage, build_passage
from aggregator.people.resolving.state import StoryState
from aggregator.people.spelling.language import rules_of


@dataclass(frozen=True)
class Example:
    """A story in which each name of interest is between asterisks."""

    title: str
    body: str
    language: str = "en"

    def __str__(self) -> str:
        return f"{self.title} {self.body}".strip()[:100]

    def without_marks(self) -> Example:
        return replace(self, title=self.title.replace("*", ""), body=self.body.replace("*", ""))


def in_title(text: str, language: str = "en") -> Example:
    """Return an example that has only a headline."""
    return Example(text, "", language)


def in_body(text: str, language: str = "en") -> Example:
    """Return an example that has only a body."""
    return Example("", text, language)


def make_state(example: Example, year: int | None = None) -> StoryState:
    """Return the state of a story in which no name has been resolved yet."""
    plain, rules = example.without_marks(), rules_of(example.language)
    return StoryState(
        (build_passage("title", plain.title, rules), build_passage("body", plain.body, rules)), rules, year
    )


def locate_name(example: Example) -> tuple[StoryPassage, NameHit]:
    """Return the passage and the position of the example's only marked name."""
    title, body = make_state(example).passages
    passage, text = (title, example.title) if "*" in example.title else (body, example.body)
    return passage, passage.hit_from_original(text.index("*"), text.rindex("*") - 1)


def mark_mentions(tagger: Tagger, example: Example) -> Example:
    """Tag the example's text, and return it with asterisks around exactly the names that were tagged."""
    plain = example.without_marks()
    texts = {"title": plain.title, "body": plain.body}
    spans = {(m.field, m.start, m.end) for m in tagger.tag(plain.title, plain.body, plain.language).mentions}
    for field, start, end in sorted(spans, reverse=True):
        text = texts[field]
        texts[field] = f"{text[:start]}*{text[start:end]}*{text[end:]}"
    return replace(example, title=texts["title"], body=texts["body"])
