"""The door of the room: who is in a story."""

from collections import Counter
from collections.abc import Collection, Hashable, Iterable
from dataclasses import dataclass, replace
from functools import lru_cache
from pathlib import Path

from aggregator.model import Mention, Story, TaggedPerson, UnlinkedName
from aggregator.people import cache
from aggregator.people.gazetteer import Gazetteer, loading
from aggregator.people.resolution import Resolution
from aggregator.people.resolving.reading import Rejected
from aggregator.people.resolving.roles import SHARE_WEIGHT, weigh

MAX_TEXT = 200_000  # characters read of a title and of a body: the longest live blogs; 1.5 s of names and nothing else


@dataclass(frozen=True, slots=True)
class Tagging:
    """The people of a story.

    people: most salient first. mentions: the title's first, in the order of the text.
    rejected: names of the gazetteer that mean nobody here, and why.
    names: of people who are not in the gazetteer, most salient first; places: theirs, `person` being the folded name.
    """

    people: tuple[TaggedPerson, ...] = ()
    mentions: tuple[Mention, ...] = ()
    rejected: tuple[Rejected, ...] = ()
    names: tuple[UnlinkedName, ...] = ()
    places: tuple[Mention, ...] = ()


class Tagger:
    """Tags stories with the people of a gazetteer. Pure; pickles as its gazetteer and is built anew from it."""

    def __init__(self, gazetteer: Gazetteer) -> None:
        self.gazetteer = gazetteer
        self._resolution = Resolution(gazetteer)

    def __reduce__(self) -> tuple[type["Tagger"], tuple[Gazetteer]]:
        return Tagger, (self.gazetteer,)

    def tag(self, title: str, body: str, language: str | None = None, authors: Collection[str] = ()) -> Tagging:
        """Who is in the story, where, and how much it is about them. An empty body: a headline alone.

        language: of the story, as in `Story.language`; its rules are `language.rules_of` it. authors: whose names in
        the text are not of the story.
        """
        body = body[:MAX_TEXT]
        mentions, rejected, places = self._resolution.resolve(title[:MAX_TEXT], body, language, authors)
        people = [
            TaggedPerson(slug, person.name, role, salience, person.qid)
            for slug, (role, salience) in weigh(mentions, has_body=bool(body.strip())).items()
            for person in (self.gazetteer.person(slug),)
        ]
        people.sort(key=lambda person: -person.salience)
        return Tagging(tuple(people), mentions, rejected, _names(mentions, places, bool(body.strip())), places)

    def tag_story(self, story: Story) -> Tagging:
        """Like `tag`, and add the people who are named only in `story.extra_text` (embedded posts, captions).

        These people have the role "mention" and no `Mention`, because offsets refer to the title or the body.
        """
        tagging = self.tag(story.title, story.body, story.language, story.authors)
        if not story.extra_text:
            return tagging
        title, extra_text = story.title[:MAX_TEXT], story.extra_text[:MAX_TEXT]
        extra, _, _ = self._resolution.resolve(title, extra_text, story.language, story.authors, is_extra=True)
        counts = Counter(mention.person for mention in (*tagging.mentions, *extra) if mention.field == "body")
        already_tagged = {person.id for person in tagging.people}
        max_count = max(counts.values(), default=1)
        people = list(tagging.people)
        for person_id, count in counts.items():
            if person_id not in already_tagged:
                person = self.gazetteer.person(person_id)
                salience = round(SHARE_WEIGHT * count / max_count, 3)
                people.append(TaggedPerson(person_id, person.name, "mention", salience, person.qid))
        people.sort(key=lambda person: -person.salience)
        return replace(tagging, people=tuple(people))


def tagger(own: Path | None = None) -> Tagger:
    """A tagger of all that `load` finds; the same one while its files are. Raises BadGazetteer."""
    return _of(*_source(own))


def known(own: Path | None = None) -> Gazetteer:
    """The gazetteer of that tagger, without the 0.2 s that the tagger itself takes. Raises BadGazetteer."""
    return _loaded(*_source(own))


def _source(own: Path | None) -> tuple[Path | None, Hashable]:
    """The file of a user's people, or None if nobody is in it; and the state of all files."""
    if own is not None and not _has_more(own, loading.state(own)):
        own = None
    return own, loading.state(own)


@lru_cache(maxsize=4)
def _has_more(own: Path, state: Hashable) -> bool:
    """`loading.has_more`, which reads all of the file, once for each state of it."""
    return loading.has_more(own)


@lru_cache(maxsize=2)  # of the shipped people, and of those with a user's own
def _of(own: Path | None, state: Hashable) -> Tagger:
    return Tagger(_loaded(own, state))


@lru_cache(maxsize=2)
def _loaded(own: Path | None, state: Hashable) -> Gazetteer:
    return cache.load(own)


def _names(mentions: Iterable[Mention], places: tuple[Mention, ...], has_body: bool) -> tuple[UnlinkedName, ...]:
    """The unknown people as a story keeps them, weighed beside the known ones."""
    if not places:
        return ()
    weighed = weigh((*mentions, *places), has_body)
    printed: dict[str, str] = {}
    for place in places:
        printed.setdefault(place.person, place.text)
    names = [UnlinkedName(printed[name], *weighed[name]) for name in printed]
    return tuple(sorted(names, key=lambda name: -name.salience))
