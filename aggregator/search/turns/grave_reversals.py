"""Reads whether a headline says that somebody is alive or won't be charged, or reports the death or charge after all.

These rules go by the person to whom it happens, so they also hold between headlines that share no other word.
"""

import re

from aggregator.happenings.grammar import Headline, strip_background
from aggregator.happenings.news import happening_mentions, news_happenings, own_happenings, parse_title, unknown_id
from aggregator.model import Story
from aggregator.people.unlisted import tag_unlisted, unlisted_id
from aggregator.people.whose_news import find_introducing_bands, whose_news
from aggregator.search.headlines.wording import Wording, find_wording, has_wording
from aggregator.search.turns.reversals import is_reversal

_CLAUSE_END = re.compile(r"""['"]?(?:$|\s*[,.:;!|…—–(]| - | (?:after|amid|despite|following|and|but)\b)""")
_PRONOUN = re.compile(r"\b(?:i|s?he|his|her)\b")


def find_survivors(story: Story) -> set[str]:
    """Return those of whom a headline says that they are alive, as `Headline.named` does."""
    headline = parse_title(story)
    statements = _find_statements(headline, "survival")
    cues = statements or _find_death_denials(headline)
    if not cues:
        return set()
    start, end = cues[0].span()
    if named := headline.named(start, end):
        return named
    other_words = f"{headline.text[:start]} {headline.text[end:]}"
    if has_wording(story.title, "announcement") or has_wording(strip_background(other_words), "has died"):
        return set()  # "Quill, subject of a death hoax, has died"
    is_speaking_for_other = _PRONOUN.search(cues[0][0]) or has_wording(headline.text[:start], "spokesperson")
    if not statements and not is_speaking_for_other:
        return headline.subject(start)  # "Quill's brother falsely reported dead" says nothing about Quill
    in_news = headline.named_in_news()
    return in_news & headline.named(0, start) or in_news


def reports_survival(later: Story, shown: Story) -> bool:
    """Return whether "Quill is alive" answers "Quill dies", whichever of them came first."""
    if "death" not in shown.happenings:
        return False
    survivors = find_survivors(later)
    if not survivors or has_wording(shown.title, "negation"):
        return False
    people, tagged = _match_by_name(survivors, later, shown)
    return _has_death_of(people - find_survivors(tagged), tagged)


def reports_no_charge(later: Story, shown: Story) -> bool:
    """Return whether "Quill freed without charge" answers "Quill arrested", whichever of them came first."""
    if "arrest" not in shown.happenings or not has_wording(later.title, "no charge") or ends_case(shown.title):
        return False
    headline = parse_title(later)
    cues = _find_statements(headline, "no charge")
    if not cues:
        return False
    is_named_before = bool(headline.named(0, cues[0].start()))
    people = headline.subject(cues[0].start()) if is_named_before else headline.named()
    return _happens_to(people, "arrest", shown)


def has_own_death(story: Story) -> bool:
    """Return whether a story has a death that could be taken back. "Quill's father dies" names nobody who has died."""
    if "death" not in story.happenings:
        return False
    people = parse_title(story).named().union(story.subject_ids)
    return _has_death_of(people, story)


def confirms_death(story: Story) -> bool:
    """Return whether a headline is like "Quill has died, family confirms", and unlike "Police cannot confirm death"."""
    if "death" not in story.happenings or not has_wording(story.title, "confirmed death"):
        return False
    text = parse_title(story).text
    return has_wording(text, "confirmed death") and not _doubts_death(story)


def states_death(story: Story) -> bool:
    """Return whether the news of a headline is that somebody has died, as a fact."""
    if "death" not in story.happenings or _doubts_death(story):
        return False
    if _find_dead(story):
        return True
    is_stated = any(mention.kind == "death" and mention.is_stated for mention in happening_mentions(story))
    return is_stated and has_words_of_announcement(story.title)


def has_words_of_announcement(title: str) -> bool:
    """Return whether a headline about a death is worded as its first report, such as "dies at 80" or "found dead"."""
    return has_wording(title, "announcement") or has_wording(title, "has died")


def presumes_death(title: str) -> bool:
    """Return whether the news of a headline is a funeral, an inquest or the like. There, "not dead" is a tribute."""
    return has_wording(strip_background(title.lower()), "after a death")


def states_charge(story: Story) -> bool:
    """Return whether the news of a headline is that its subject has been charged."""
    if "arrest" not in story.happenings or not has_wording(story.title, "charge") or is_reversal(story.title):
        return False
    return "arrest" in news_happenings(story, whose_news(story))


def list_headline_names(story: Story) -> list[str]:
    """Return the full names that a headline prints, whether or not they are linked to the gazetteer."""
    bands = find_introducing_bands(story)
    names = [person.name for person in story.people if person.id not in bands]
    names += [person.name for person in story.names]
    return [name for name in names if name in story.title]


def ends_case(text: str) -> bool:
    """Return whether a text has the words for a case that is settled, won or never brought."""
    return has_wording(text, "settlement") or has_wording(text, "win") or has_wording(text, "no charge")


def _has_death_of(people: set[str], story: Story) -> bool:
    return _happens_to(people, "death", story) or not people.isdisjoint(_find_dead(story))


def _find_death_denials(headline: Headline) -> list[re.Match[str]]:
    """Return the places where a headline denies a death itself, and not its cause or its circumstances."""
    cues = [cue for cue in _find_statements(headline, "denied death") if _CLAUSE_END.match(headline.text, cue.end())]
    return [] if cues and presumes_death(headline.text) else cues


def _find_dead(story: Story) -> set[str]:
    """Return those whose name is the subject of words such as "has died", and stands right before them."""
    headline = parse_title(story)
    dead = set()
    for cue in _find_statements(headline, "has died"):
        dead |= headline.subject(cue.start()) & headline.names_beside(cue)
    return dead - find_introducing_bands(story)


def _match_by_name(people: set[str], story: Story, other: Story) -> tuple[set[str], Story]:
    """Return the ids that some people of a story have in another, and that other story with a tag for each.

    A name that many have is linked to the gazetteer only beside a word such as "actress", and so not in every story.
    """
    listed = {person.name for person in story.people if person.id in people}
    unlisted = {person.name for person in story.names if unknown_id(person.name) in people}
    linked = {person.id for person in other.people if person.name in unlisted}
    untagged = (listed | unlisted) - {person.name for person in other.people}
    printed = {unlisted_id(name) for name in untagged if name in other.title}
    return people | linked | printed, tag_unlisted(other, printed)


def _doubts_death(story: Story) -> bool:
    """Return whether a headline denies or doubts a death, or says that it is not confirmed.

    In "Quill misreported dead: still alive, agent confirms", it is not her death that is confirmed.
    """
    news = strip_background(story.title.lower())
    return is_reversal(news) or has_wording(news, "doubted death") or has_wording(story.title, "no confirmation")


def _happens_to(people: set[str], kind: str, story: Story) -> bool:
    """Return whether a story's happening is that of one of these people. For an unknown name, the grammar decides."""
    people = people - find_introducing_bands(story)
    if kind in own_happenings(story, people):
        return True
    unknown = people.difference(person.id for person in story.people)
    headline = parse_title(story)
    return not unknown.isdisjoint(headline.subject(len(strip_background(headline.text))))


def _find_statements(headline: Headline, wording: Wording) -> list[re.Match[str]]:
    """Return the places where a headline states a wording, and doesn't ask, wish, believe or recall it."""
    if not has_wording(headline.text, wording):  # this is cached, and nearly always the answer
        return []
    cues = []
    for cue in find_wording(headline.text, wording):
        before = headline.text[: cue.start()].rstrip()
        is_doubtful = has_wording(before, "unreal") or has_wording(before, "belief") or headline.text.endswith("?")
        if not is_doubtful and not headline.is_background(cue.start()):
            cues.append(cue)
    return cues
