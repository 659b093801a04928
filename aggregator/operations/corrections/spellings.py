"""Shows the spellings by which a person's stories were tagged, and what a change of their rules would remove.

Like the person's page, it counts neither duplicates nor hidden stories.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import islice

from aggregator.index import Index, Search
from aggregator.index.query.nodes import Exact, Node, Phrase, all_of, any_of
from aggregator.model import Mention, Story
from aggregator.people import Gazetteer
from aggregator.people.gazetteer.spelling_rules import SpellingRule, SpellingUse, get_use
from aggregator.people.spelling.fold import key
from aggregator.people.tagger import Tagger, may_be_from_extra_text
from aggregator.revisions.corrections import without_corrections

BATCH_SIZE = 100  # stories in memory at once
MAX_EXAMPLES = 50  # of the stories that a change removes
CONTEXT_CHARS = 70  # on either side of a spelling in an example


@dataclass(frozen=True, slots=True)
class SpellingExample:
    """A place where a story prints a spelling. story: its id. before, after: the words around the spelling."""

    story: str
    url: str
    site: str
    title: str
    language: str | None
    before: str
    text: str
    after: str


@dataclass(frozen=True, slots=True)
class MatchedSpelling:
    """A spelling of a person's name.

    stories: in how many it matched. example: from the newest of them; None if there is none.
    """

    text: str
    use: SpellingUse
    stories: int
    example: SpellingExample | None


@dataclass(frozen=True, slots=True)
class RemovalPreview:
    """What a change of the rules would do to the stored stories.

    total: the number of the person's stories. removed: how many of them would lose the person.
    unchecked: how many older ones may lose the person too, but were beyond the limit.
    may_restore: the change loosens a rule, so stories that this rule removed may come back. They are not counted.
    examples: from the newest of the removed stories.
    """

    total: int
    removed: int
    unchecked: int
    may_restore: bool
    examples: tuple[SpellingExample, ...]


class SpellingReview:
    """Reads the stories of one person. Methods raise IndexUnavailable.

    max_stories: how many stories a method reads at most, newest first. None reads all.
    """

    def __init__(self, index: Index, gazetteer: Gazetteer, person_id: str, max_stories: int | None = None) -> None:
        self._index = index
        self._gazetteer = gazetteer
        self._person_id = person_id
        self._ids = gazetteer.ids(person_id)
        self._query = any_of(Exact("celebrity", each) for each in self._ids)
        self._rules = gazetteer.spelling_rules.get(person_id, {})
        self._max_stories = max_stories

    def count_stories(self) -> int:
        """Count all stories that are tagged with the person."""
        return self._count(self._query)

    def list_spellings(self) -> list[MatchedSpelling]:
        """Return the spellings that matched, the most frequent first, and then the others that have a rule."""
        counts: Counter[str] = Counter()
        examples: dict[str, SpellingExample] = {}
        for story in self._read(self._query):
            for name, example in self._find_examples(story).items():
                counts[name] += 1
                examples.setdefault(name, example)
        spellings = []
        for name, count in counts.most_common():
            example = examples[name]
            spellings.append(MatchedSpelling(example.text, get_use(self._rules, example.text), count, example))
        unmatched = [rule for name, rule in self._rules.items() if name not in counts]
        return spellings + [MatchedSpelling(rule.text, rule.use, 0, None) for rule in unmatched]

    def select_changes(self, rules: Iterable[SpellingRule]) -> tuple[SpellingRule, ...]:
        """Return those of the rules that are not in force already."""
        return tuple(rule for rule in rules if rule.use != get_use(self._rules, rule.text))

    def preview(self, changes: Sequence[SpellingRule]) -> RemovalPreview:
        """Tag the person's stories with the changed rules, as the job `retag` will, but store nothing."""
        new_tagger = Tagger(self._gazetteer.with_spelling_rules(self._person_id, changes))
        total = self.count_stories()
        query = self._query
        unchecked = 0
        if self._max_stories is not None and total > self._max_stories:  # read only the stories that can change
            query = all_of(query, any_of(Phrase(change.text) for change in changes))
            unchecked = max(0, self._count(query) - self._max_stories)
        removed = 0
        examples: list[SpellingExample] = []
        for story in self._read(query):
            if self._keeps_person(story, new_tagger):
                continue
            removed += 1
            if len(examples) < MAX_EXAMPLES:
                examples.extend(islice(self._find_examples(story).values(), 1))
        may_restore = any(change.use == "on" or get_use(self._rules, change.text) == "off" for change in changes)
        return RemovalPreview(total, removed, unchecked, may_restore, tuple(examples))

    @cached_property
    def _tagger(self) -> Tagger:
        return Tagger(self._gazetteer)

    def _count(self, query: Node) -> int:
        return self._index.search(Search(query, limit=0)).total

    def _read(self, query: Node) -> Iterator[Story]:
        return islice(self._read_all(query), self._max_stories)

    def _read_all(self, query: Node) -> Iterator[Story]:
        cursor = None
        while True:
            page = self._index.search(Search(query, "newest", BATCH_SIZE, cursor))
            yield from (hit.story for hit in page.hits)
            cursor = page.next
            if cursor is None:
                return

    def _keeps_person(self, story: Story, tagger: Tagger) -> bool:
        """Return whether a story would keep the person's tag with this tagger.

        It does if the tagger still finds the person, or if the tag is from an editor or from the project's own code.
        """
        if any(correction.person and correction.person.id in self._ids for correction in story.corrections):
            return True
        automatic = without_corrections(story)
        mentioned_ids = {mention.person for mention in automatic.mentions}
        for tag in automatic.people:
            if tag.id in self._ids and tag.id not in mentioned_ids and not may_be_from_extra_text(tag, automatic):
                return True
        return any(tag.id in self._ids for tag in tagger.tag_story(automatic).people)

    def _find_examples(self, story: Story) -> dict[str, SpellingExample]:
        """Return the first mention of the person by each folded spelling, also in captions and embedded posts."""
        places = [(mention, story.title if mention.field == "title" else story.body) for mention in story.mentions]
        if story.extra_text:
            places += [(mention, story.extra_text) for mention in self._tagger.find_extra_mentions(story)]
        examples: dict[str, SpellingExample] = {}
        for mention, text in places:
            if mention.person in self._ids and key(mention.text) not in examples:
                examples[key(mention.text)] = _make_example(story, mention, text)
        return examples


def _make_example(story: Story, mention: Mention, text: str) -> SpellingExample:
    """Cut whole words out of the mention's paragraph. text: the one to which its offsets refer."""
    before = text[: mention.start].rpartition("\n")[2]
    if len(before) > CONTEXT_CHARS:
        before = "… " + before[-CONTEXT_CHARS:].partition(" ")[2]
    after = text[mention.end :].partition("\n")[0]
    if len(after) > CONTEXT_CHARS:
        after = after[:CONTEXT_CHARS].rpartition(" ")[0] + " …"
    spelling = " ".join(mention.text.split())
    return SpellingExample(story.id, story.url, story.site, story.title, story.language, before, spelling, after)
