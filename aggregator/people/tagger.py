"""The entry point of the package: tags a story with the people in it."""

from collections import Counter
from collections.abc import Collection, Hashable, Iterable, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from pathlib import Path
from urllib.parse import unquote

from aggregator.model import Mention, Story, TaggedPerson, UnlinkedName
from aggregator.people import cache
from aggregator.people.gazetteer import Gazetteer, loading
from aggregator.people.name_lists import find_list_lines
from aggregator.people.resolution import NameResolver
from aggregator.people.resolving.background import find_background_people
from aggregator.people.resolving.roles import SHARE_WEIGHT, Roles, assign_roles
from aggregator.people.resolving.state import Rejected
from aggregator.people.spelling.language import guess_language
from aggregator.people.spelling.nicknames import remove_nickname

# Longer titles and bodies are truncated. This fits the longest live blogs, and takes 1.5 s if it is all names.
MAX_TEXT_CHARS = 200_000
MAX_LABEL_CHARS = 2_000  # of a URL and a section together


@dataclass(frozen=True, slots=True)
class Tagging:
    """The result of tagging a story.

    people: the known people, most salient first.
    mentions: where they are named, in text order with the title first.
    rejected: names from the gazetteer that don't refer to a known person here, with the reason.
    names: people who are not in the gazetteer, most salient first.
    places: the mentions of those people. `Mention.person` holds the folded name instead of an id.
    """

    people: tuple[TaggedPerson, ...] = ()
    mentions: tuple[Mention, ...] = ()
    rejected: tuple[Rejected, ...] = ()
    names: tuple[UnlinkedName, ...] = ()
    places: tuple[Mention, ...] = ()


class Tagger:
    """Tags stories with the people of a gazetteer. It keeps no state, and pickling saves only the gazetteer."""

    def __init__(self, gazetteer: Gazetteer) -> None:
        self.gazetteer = gazetteer
        self._resolver = NameResolver(gazetteer)

    def __reduce__(self) -> tuple[type[Tagger], tuple[Gazetteer]]:
        return Tagger, (self.gazetteer,)

    def tag(self, title: str, body: str, language: str | None = None, authors: Collection[str] = ()) -> Tagging:
        """Find who is in the story, where, and how much it is about them. Pass an empty body to tag a headline.

        language: a language tag, as in `Story.language`. By default it is detected from the text.
        authors: the story's authors, who are not reported as unknown people.
        """
        return self._tag(title, body, language, authors)

    def _tag(
        self,
        title: str,
        body: str,
        language: str | None,
        authors: Collection[str],
        labels: str = "",
        year: int | None = None,
    ) -> Tagging:
        title, body = title[:MAX_TEXT_CHARS], body[:MAX_TEXT_CHARS]
        has_body = bool(body.strip())
        mentions, rejected, unknown_mentions = self._resolver.resolve(
            title, body, language, authors, labels=labels, year=year
        )
        all_mentions = (*mentions, *unknown_mentions)
        list_lines = find_list_lines(body)
        roles = assign_roles(mentions, has_body, list_lines)
        unknown_roles = assign_roles(all_mentions, has_body, list_lines) if unknown_mentions else {}
        if has_body and _is_english(title, language):
            roles = self._demote_background(roles, title, body, all_mentions)
            unknown_roles = self._demote_background(unknown_roles, title, body, all_mentions)
        people = []
        for person_id, (role, salience) in roles.items():
            person = self.gazetteer.person(person_id)
            people.append(TaggedPerson(person_id, person.name, role, salience, person.qid))
        people.sort(key=lambda person: -person.salience)
        unlinked_names = _rank_unlinked_names(unknown_mentions, unknown_roles)
        return Tagging(tuple(people), mentions, rejected, unlinked_names, unknown_mentions)

    def _demote_background(self, roles: Roles, title: str, body: str, mentions: Sequence[Mention]) -> Roles:
        """Return the roles with "mention" for the subjects who are only background. Their salience stays."""
        subjects = {person for person, (role, _) in roles.items() if role == "about"}
        roles = dict(roles)
        for person in find_background_people(subjects, title, body, mentions, self.gazetteer):
            _, salience = roles[person]
            roles[person] = ("mention", salience)
        return roles

    def find_listed_people(self, title: str, body: str, language: str) -> set[str]:
        """Return the ids of the people whom `tag` finds by a listed name or alias. This skips its later steps."""
        return self._resolver.resolve_listed_names(title, body, language).identified_ids

    def tag_story(self, story: Story) -> Tagging:
        """Tag the people in a story as `tag` does, and add those who are named only in `story.extra_text`.

        That text has embedded posts and captions. Its people have the role "mention" and no `Mention`, because offsets
        refer to the title or the body. The story's URL and section can supply a full name, and its date can show that a
        stated age is a namesake's.
        """
        year = story.published.year if story.published else None
        if type(self).tag is Tagger.tag:
            labels = f"{unquote(story.url)}\n{story.section or ''}"[:MAX_LABEL_CHARS].replace("-", " ")
            tagging = self._tag(story.title, story.body, story.language, story.authors, labels, year)
        else:  # a subclass overrides it
            tagging = self.tag(story.title, story.body, story.language, story.authors)
        if not story.extra_text:
            return tagging
        extra = self.find_extra_mentions(story)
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

    def find_extra_mentions(self, story: Story) -> tuple[Mention, ...]:
        """Return the mentions in `story.extra_text`. Their field is "body", but their offsets refer to that text."""
        if not story.extra_text:
            return ()
        year = story.published.year if story.published else None
        title, extra_text = story.title[:MAX_TEXT_CHARS], story.extra_text[:MAX_TEXT_CHARS]
        extra, _, _ = self._resolver.resolve(title, extra_text, story.language, story.authors, is_extra=True, year=year)
        return tuple(mention for mention in extra if mention.field == "body")


def may_be_from_extra_text(person: TaggedPerson, story: Story) -> bool:
    """Return whether this tag may come from the story's extra text, for which `Tagger.tag_story` gives no `Mention`."""
    return bool(story.extra_text) and person.role == "mention"


def tagger(own: Path | None = None) -> Tagger:
    """Return a tagger for the shipped people plus those in the user's people file *own*. Raises BadGazetteer.

    The tagger is reused until one of the files changes.
    """
    return _cached_tagger(*_cache_key(own))


def current_gazetteer(people_file: Path | None = None) -> Gazetteer:
    """Return the gazetteer that `tagger` uses, without spending 0.2 s on the tagger itself. Raises BadGazetteer."""
    return _cached_gazetteer(*_cache_key(people_file))


def _cache_key(people_file: Path | None) -> tuple[Path | None, Hashable]:
    """Return the people file (None if it adds nothing) and a value that changes whenever the gazetteer's files do."""
    if people_file is not None and not _adds_people(people_file, loading.file_signature(people_file)):
        people_file = None
    return people_file, loading.file_signature(people_file)


# In the next three functions, `files_state` serves only as part of the cache key.


@lru_cache(maxsize=4)
def _adds_people(people_file: Path, files_state: Hashable) -> bool:
    return loading.has_user_data(people_file)


@lru_cache(maxsize=2)  # one for the shipped people, one with the user's
def _cached_tagger(people_file: Path | None, files_state: Hashable) -> Tagger:
    return Tagger(_cached_gazetteer(people_file, files_state))


@lru_cache(maxsize=2)
def _cached_gazetteer(people_file: Path | None, files_state: Hashable) -> Gazetteer:
    return cache.load(people_file)


def _is_english(title: str, language: str | None) -> bool:
    return (language or guess_language(title)).lower().startswith("en")


def _rank_unlinked_names(unknown_mentions: Iterable[Mention], roles: Roles) -> tuple[UnlinkedName, ...]:
    """Return the unknown people under their first spelling, the most salient first."""
    first_spellings: dict[str, str] = {}
    for mention in unknown_mentions:
        first_spellings.setdefault(mention.person, remove_nickname(mention.text))
    names = [UnlinkedName(spelling, *roles[folded_name]) for folded_name, spelling in first_spellings.items()]
    return tuple(sorted(names, key=lambda name: -name.salience))
