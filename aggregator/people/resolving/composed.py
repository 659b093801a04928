"""Names that a text makes up: "Gigi and Bella Hadid", "Will and Jada Smith", "the Duke and Duchess of Marrow"."""

import re
from collections.abc import Iterator, Mapping

from aggregator.model import Field
from aggregator.people.gazetteer import Gazetteer
from aggregator.people.matching.matcher import Hit
from aggregator.people.matching.meanings import Meanings
from aggregator.people.matching.names import given, plural, surname
from aggregator.people.matching.pairs import PAIR
from aggregator.people.resolving.evidence import has_capitals
from aggregator.people.resolving.passage import Passage
from aggregator.people.resolving.reading import Reading
from aggregator.people.resolving.short import occurrences

Joined = Mapping[Field, tuple[tuple[Hit, Hit], ...]]
LONGEST_LIST = 6  # first names before one surname; the longest family lists in headlines have five
_TAG = re.compile(r"[@#](?:(?:the|real|official|iam|its)_?)*(?P<name>\w{6,40}?)(?:_?official|_|\d{1,4})*\b", re.I)
_MARKED = re.compile(r"[\"“‘'(](?<= .)(?=[^\"”’'()\n]{2,24}[\"”’')] )")
_BEFORE = re.compile(r"\b[^\W\d_][\w'’-]{0,40}$")
_WITHIN = re.compile(r"\b([^\W\d_][\w'’-]{0,40}) [\"“‘'(]([^\"”’'()\n]{2,24})[\"”’')] ([^\W\d_][\w'’-]*)")


def nicknamed(story: Reading, meanings: Meanings) -> None:
    """Finds full names with a nickname in the middle: 'Zelda "Zip" Quarrymoor'."""
    for where in story.passages:
        for match in _within(where.text.original):
            names = (f"{match[1]} {match[3]}", f"{match[1]} {match[2]} {match[3]}")
            people = next((found for found in map(meanings.bearers, names) if found), ())
            hit = where.hit(match.start(1), match.end(3))
            if len(people) == 1 and story.is_free(where, hit) and has_capitals(where, hit):
                story.accept(where, hit, people, "full name with a nickname", 0.95)


def _within(text: str) -> Iterator[re.Match[str]]:
    """All matches of `_WITHIN`, looked for at its marks: to look at each word takes ten times as long."""
    end = 0
    for mark in _MARKED.finditer(text):
        first = _BEFORE.search(text, max(end, mark.start() - 42), max(0, mark.start() - 1))
        if first and (found := _WITHIN.match(text, first.start())):
            end = found.end()
            yield found


def tags(story: Reading, meanings: Meanings) -> None:
    """Finds full names that are written as one word: "#ZeldaQuarrymoor", "@zeldaquarrymoor".

    Without a title the text is a post. Its handles address somebody, and tell nothing of them.
    """
    is_post = not story.passages[0].text.words.strip()
    for where in story.passages:
        for match in _TAG.finditer(where.text.original):
            written = (match[0][1:], match["name"])  # "theweeknd", but "therealzeldaquarrymoor"
            slug = next(filter(None, (meanings.joined(word.replace("_", "").lower()) for word in written)), None)
            hit = where.hit(match.start() + 1, match.end())
            is_told = match[0][0] == "#" or not is_post or slug in story.anchored
            if slug and is_told and story.is_free(where, hit):
                story.accept(where, hit, (slug,), "tag", 0.8)


def peers(story: Reading, meanings: Meanings) -> None:
    """Finds the holders of one title who are named together, unless the gazetteer knows them as a couple."""
    for where in story.passages:
        for match in story.rules.TITLED_COUPLE.finditer(where.text.words) if " of " in where.text.words else ():
            hit = Hit(match.start() + 1, match.end(), match[0][1:])
            titles = (f"{match['he']} of {match['place']}", f"{match['she']} of {match['place']}")
            people = [slug for title in titles for slug in meanings.bearers(title)[:1]]
            if people and not meanings.bearers(hit.name) and story.is_free(where, hit):
                story.accept(where, hit, people, "titles of a pair", 0.9)


def families(story: Reading, gazetteer: Gazetteer, meanings: Meanings) -> None:
    """Finds those in front of a surname that they share: "Kim, Khloé and Kourtney Kardashian"."""
    for mention, start in story.found():
        where = story.passage(mention.field)
        if mention.rule not in ("full name", "alias", PAIR):
            continue
        family = surname(gazetteer.person(mention.person).name) if mention.rule != PAIR else ""
        for hit in _listed_before(where, start):
            people = meanings.bearers(f"{hit.name} {family}") if family else ()
            slug = _only(people or _relatives(gazetteer, mention.person, hit.name))
            if slug and story.is_free(where, hit):
                story.accept(where, hit, (slug,), "family list", 0.9)


def _relatives(gazetteer: Gazetteer, slug: str, first: str) -> tuple[str, ...]:
    """Those who belong to the person and have that first name."""
    return tuple(other for other in gazetteer.linked(slug) if given(gazetteer.person(other).name) == first)


def _only(people: tuple[str, ...]) -> str | None:
    return people[0] if len(people) == 1 else None


def _listed_before(where: Passage, start: int) -> Iterator[Hit]:
    """The capitalised single words that are joined to the name at *start* by commas and "and"."""
    end = start
    for number in range(LONGEST_LIST):
        hit = where.name_before(end)
        if number == 0 and hit.name in where.rules.AND:
            end, hit = hit.start, where.name_before(hit.start)
            joined = where.gap(hit.end, end) in (" ", ", ")
        else:
            joined = where.gap(hit.end, end) in (" & ", ", ")
        if not joined or not where.is_name(hit):
            return
        yield hit
        end = hit.start


def pairs(story: Reading, gazetteer: Gazetteer, meanings: Meanings, joined: Joined) -> None:
    """Finds the first names of a pair: in a title, or where the story names one of theirs ("Kim and Kanye")."""
    for where in story.passages:
        for first, second in joined[where.field]:
            people = meanings.pairs.get((first.name, second.name), ())
            theirs = frozenset[str]().union(*map(gazetteer.linked, people)) | frozenset(people)
            both = Hit(first.start, second.end, f"{first.name} and {second.name}")
            is_told = where.field == "title" or theirs & story.anchored
            if people and is_told and story.is_free(where, both) and story.stands_alone(where, both):
                story.accept(where, both, people, PAIR, 0.8)


def family_names(story: Reading, meanings: Meanings) -> None:
    """Finds a couple by an article and their surname, if the story names nobody of the family in full.

    English and German add an "s": "the Beckhams", "die Beckhams". Other languages do not: "los Beckham".
    """
    rules = story.rules
    families = {name: name for name in story.words & meanings.families.keys()}
    if rules.LANGUAGE != "en" and not rules.GENITIVE:
        families = {name: plural(name) for name in story.words if plural(name) in meanings.families}
    for form, family in sorted(families.items()):
        for where in story.passages:
            for hit in occurrences(where, f"{rules.FAMILY_ARTICLE} {form}"):
                name = Hit(hit.end - len(form), hit.end, form)
                if story.is_free(where, name) and where.is_name(name):
                    story.accept(where, name, meanings.families[family], "family name", 0.75)


def shared(story: Reading, gazetteer: Gazetteer, meanings: Meanings, joined: Joined) -> None:
    """Finds pairs of whom only the first bears the surname in the gazetteer: "Will and Jada Smith"."""
    for where in story.passages:
        for first, second in joined[where.field]:
            family = where.name_after(second.end)
            if where.gap(second.end, family.start) != " " or not where.is_name(family):
                continue
            slug = _only(meanings.bearers(f"{first.name} {family.name}"))
            relative = _only(_relatives(gazetteer, slug, second.name)) if slug else None
            both = Hit(second.start, family.end, f"{second.name} {family.name}")
            if slug and relative and story.is_free(where, first) and story.is_free(where, both):
                story.accept(where, first, (slug,), "shared surname", 0.9)
                story.accept(where, both, (relative,), "shared surname", 0.9)


def joined(story: Reading) -> Joined:
    """By field, every "Al and Bo" or "Al & Bo": the two names."""
    return {where.field: tuple(_joined(where)) for where in story.passages}


def _joined(where: Passage) -> Iterator[tuple[Hit, Hit]]:
    joiners = "|".join(sorted(where.rules.AND))
    for match in re.finditer(rf" (?:(?:{joiners}) |  )(?=\w)", where.text.words):
        if not where.is_capital(match.end()):  # what is joined is no name, as mostly
            continue
        if match[0].isspace() and where.gap(match.start(), match.end()) != " & ":
            continue
        first, second = where.name_before(match.start() + 1), where.name_after(match.end() - 1)
        if where.is_name(first) and where.is_name(second):
            yield first, second
