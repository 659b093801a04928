"""What speaks for one meaning of an ambiguous name: who and what is told around it."""

from collections.abc import Collection

from aggregator.people.gazetteer import Gazetteer
from aggregator.people.gazetteer.entry import BAND, IN_STORY, IN_TITLE
from aggregator.people.matching.matcher import Hit
from aggregator.people.matching.meanings import HOUSEHOLD, WELL_KNOWN, Meaning
from aggregator.people.matching.names import surname
from aggregator.people.resolving.evidence import is_bare_word, is_words
from aggregator.people.resolving.kin import is_kin
from aggregator.people.resolving.passage import Passage
from aggregator.people.resolving.reading import TELLING, Reading
from aggregator.people.resolving.short import occurrences
from aggregator.people.spelling.fold import key
from aggregator.people.spelling.language import is_frequent_word
from aggregator.people.spelling.vocabulary import vocabulary

_NAMES = vocabulary()
REACH = 240  # characters around an alias in which a word of its topic settles it: about two sentences
NAMED, LINKED, LISTED = 100.0, 10.0, 3.0  # weights; a word of the topic is 1
OF_COUNTRY = 0.5  # weight of being called so by the press of one's country: "Raab" is another one elsewhere
GENERIC = 0.2  # weight of a word that is used of other things, too: five of them tell as much as one of the topic
FAR_TOPICS = 2  # words of the topic anywhere in the story that tell as much as half a word near the name


def weight(meaning: Meaning, where: Passage, hit: Hit, story: Reading, gazetteer: Gazetteer) -> float:
    """How much speaks for this meaning of the name at *hit*; 0 for nothing."""
    if " " not in hit.name and _is_of_another(meaning, where, hit, story, gazetteer):
        return 0.0
    if not meaning.needs and not meaning.is_common:
        return 1.0
    if story.anchored.issuperset(meaning.people):
        return NAMED
    if " " in hit.name and _has_another_first_name(where, hit):
        return 0.0
    if meaning.is_common and not (story.is_civic or (meaning.fame < WELL_KNOWN and story.is_off_topic)):
        return 1.0
    return _around(meaning, where, hit, story, gazetteer)


def _around(meaning: Meaning, where: Passage, hit: Hit, story: Reading, gazetteer: Gazetteer) -> float:
    """How much the people and the words around the name speak for this meaning of it."""
    if where.rules.LANGUAGE in meaning.needs and _is_surname(where, hit):
        return 0.0
    topics = topics_near(where, hit, _topics(meaning, where, gazetteer))
    if is_bare_word(where, hit) and topics + is_doing(where, hit) < 2:
        if _company(meaning, where, hit, story, gazetteer) == LISTED:  # "Marble e Salmo": both are singers
            return LISTED
        return 1.0 if is_doing(where, hit) and story.is_headline and meaning.fame >= HOUSEHOLD else 0.0
    is_whole = " " in hit.name and not is_words(where, hit)
    company = _company(meaning, where, hit, story, gazetteer) if is_whole or meaning.needs != {IN_STORY} else 0.0
    if company:
        return company + topics
    if where.rules.LANGUAGE in meaning.needs and _is_left_out(meaning, story, hit, gazetteer):
        return 0.0
    if _is_called_so(meaning, where, hit, story):
        return 1.0 + topics + OF_COUNTRY * (where.rules.LANGUAGE in meaning.needs)
    least = 1 if where.rules.LANGUAGE in meaning.needs else 2
    if hit.name in where.rules.FIRST_NAMES and (topics < least or not story.stands_alone(where, hit)):
        return 0.0
    if topics >= 1 or (is_whole and topics):
        return 1.0 + topics
    return _page(meaning, where, story, gazetteer) if is_whole else 0.0


def _is_left_out(meaning: Meaning, story: Reading, hit: Hit, gazetteer: Gazetteer) -> bool:
    """Whether a long story has no more than this part of the name: whom it is on, it names in full.

    In German every noun has a capital, and many are surnames ("Luft").
    """
    is_whole = any(key(gazetteer.person(slug).name) == hit.name for slug in meaning.people)
    return len(story.words) >= TELLING and " " not in hit.name and not is_whole


def _has_another_first_name(where: Passage, hit: Hit) -> bool:
    """Whether a first name in front makes a full name another person's: "José Luis Marble" is not Luis Marble."""
    begin, end = where.word_before(hit.start)
    is_name = _NAMES.is_given(where.text.words[begin:end]) and where.is_capital(begin)
    return is_name and where.gap(end, hit.start) == " " and where.style == "sentence"


def _topics(meaning: Meaning, where: Passage, gazetteer: Gazetteer) -> frozenset[str]:
    """The topics that speak for the people: those of their trades, too, where the language alone is not enough."""
    if where.rules.LANGUAGE not in meaning.needs:
        return meaning.needs
    trades = {trade for slug in meaning.people for trade in gazetteer.person(slug).occupations}
    return meaning.needs.union(*(where.rules.OCCUPATION_TOPICS.get(trade, ()) for trade in trades))


def _is_called_so(meaning: Meaning, where: Passage, hit: Hit, story: Reading) -> bool:
    """Whether the name is enough here: in a headline that stands alone, or in the language of the story.

    A common first name needs more. In a story with a body a single name must not be a part of somebody else's.
    """
    is_of_language = where.rules.LANGUAGE in meaning.needs and hit.name not in where.rules.FIRST_NAMES
    if story.is_headline and IN_TITLE in meaning.needs:
        return story.stands_alone(where, hit)
    places = [(passage, other) for passage in story.passages for other in occurrences(passage, hit.name)]
    return is_of_language and all(story.stands_alone(*place) and not _is_surname(*place) for place in places)


def _is_surname(where: Passage, hit: Hit) -> bool:
    """Whether the word in front is a name, as far as its capital and the words of the language tell."""
    begin, end = where.word_before(hit.start)
    is_name = where.style == "sentence" and where.gap(end, hit.start) == " " and where.is_capital(begin)
    return is_name and not is_frequent_word(where.text.words[begin:end], where.rules)


def _has_relative(meaning: Meaning, story: Reading, gazetteer: Gazetteer) -> bool:
    """Whether the story names somebody whose relative these people can be."""
    return any(gazetteer.linked(slug) & story.anchored for slug in meaning.people)


def _is_of_another(meaning: Meaning, where: Passage, hit: Hit, story: Reading, gazetteer: Gazetteer) -> bool:
    """Whether a single name is that of somebody's relative, or the surname of another whom the story has named."""
    if is_kin(where, hit) and not _has_relative(meaning, story, gazetteer):
        return True
    others = story.anchored.difference(meaning.people) if meaning.needs else ()
    return any(surname(gazetteer.person(slug).name) == hit.name for slug in others)


def topics_near(where: Passage, hit: Hit, needs: Collection[str]) -> float:
    """How many words of the topics in *needs* stand near the name; those that are used of other things count less.

    The word for the topic itself ("reality") is never one of those.
    """
    around = where.near(hit.start, hit.end, REACH) - set(hit.name.split())
    told = frozenset[str]().union(*(around.intersection(where.rules.TOPICS.get(need, ())) for need in needs))
    return len(told) - (1 - GENERIC) * len((told & where.rules.GENERIC_TOPIC_WORDS).difference(needs))


def is_doing(where: Passage, hit: Hit) -> bool:
    """Whether the name is followed by what people do: "Marble sang"."""
    begin, end = where.word_after(hit.end)
    return where.text.words[begin:end] in where.rules.PERSON_VERBS and where.gap(hit.end, begin) == " "


def _company(meaning: Meaning, where: Passage, hit: Hit, story: Reading, gazetteer: Gazetteer) -> float:
    """Weight of family, band or cast in the story, and of others of the same trade listed beside the name."""
    for slug in meaning.people:
        if (gazetteer.linked(slug) | gazetteer.companions(slug)) & story.anchored:
            return LINKED
        if any(story.says(key(group.name)) for group in gazetteer.groups_of(slug)):
            return LINKED
    beside = {trade for slug in story.beside(where, hit) for trade in gazetteer.person(slug).occupations}
    trades = {trade for slug in meaning.people for trade in gazetteer.person(slug).occupations}
    return LISTED if beside & trades else 0.0


def _page(meaning: Meaning, where: Passage, story: Reading, gazetteer: Gazetteer) -> float:
    """Weight of the whole story for a full name: its topic, or somebody well known of the same trade."""
    fields = [where.rules.TOPICS[need] for need in meaning.needs if need in where.rules.TOPICS]
    if any(len(field & story.words) >= FAR_TOPICS for field in fields):
        return 0.5
    if meaning.is_common and not story.is_civic and (story.is_headline or story.anchored):
        return 0.5
    trades = {trade for slug in meaning.people for trade in gazetteer.person(slug).occupations}
    is_show = not story.is_civic and (story.is_headline or bool(story.rules.SHOWBIZ_WORDS & story.words))
    if fields and is_show and BAND not in trades:
        return 0.25
    known = {trade for slug in story.anchored for trade in gazetteer.person(slug).occupations}
    return 0.25 if trades & known and IN_STORY not in meaning.needs else 0.0
