"""Builds the profile of a story: a TF-IDF vector of its most distinctive terms."""

import math
from collections import Counter
from collections.abc import Sequence

from aggregator.clusters.commonness import MAX_WEIGHT, table
from aggregator.clusters.words import count_terms, find_names
from aggregator.model import Profile, TaggedPerson

MAX_TEXT_CHARS = 30_000
TITLE_FACTOR = 3  # a word in the title counts as this many in the body
NAME_FACTOR = 1.5  # boosts names and numbers, so that a long text keeps most of them among its terms
MIN_ENGLISH_SHARE = 0.5  # if the table has fewer of a text's ordinary words, it is not English and only names count
MAX_TERMS = 80
MAX_LOOKUP_TERMS = 16


def profile(title: str, body: str, people: Sequence[TaggedPerson] = ()) -> Profile:
    """The profile is empty if the story has only stop words.

    people: the parts of their names count as names, even in a headline where every word is capitalised.
    """
    title, body = title[:MAX_TEXT_CHARS], body[:MAX_TEXT_CHARS]
    person_terms = {term for person in people for term in count_terms(person.name)}
    title_counts = count_terms(title)
    counts, names = _count_story_terms(title_counts, body, person_terms)
    word_weights = table()
    weights = {
        term: (1 + math.log(count)) * word_weights.get(term, MAX_WEIGHT) * (NAME_FACTOR if term in names else 1)
        for term, count in counts.items()
    }
    cutoff = min(sorted(weights.values(), reverse=True)[:MAX_TERMS], default=0.0)
    candidates = [term for term, weight in weights.items() if weight >= cutoff]  # sorting all takes twice as long
    terms = sorted(candidates, key=lambda term: (-weights[term], term))[:MAX_TERMS]
    length = math.sqrt(sum([weights[term] ** 2 for term in terms])) or 1.0
    people_terms = tuple(term for term in terms if term in person_terms)
    return Profile(
        terms={term: round(weights[term] / length, 4) for term in terms},
        names=tuple(term for term in terms if term in names),
        people=people_terms,
        lookup=tuple(terms[:MAX_LOOKUP_TERMS]),
        subjects=tuple(term for term in people_terms if term in title_counts),
    )


def _count_story_terms(title_counts: Counter[str], body: str, person_terms: set[str]) -> tuple[Counter[str], set[str]]:
    """The count of each term in title and body, and the terms that are names."""
    counts = count_terms(body)
    for term, count in title_counts.items():
        counts[term] += TITLE_FACTOR * count
    names = find_names(body) | (person_terms & counts.keys())
    ordinary = counts.keys() - names
    is_english = len(ordinary & table().keys()) >= MIN_ENGLISH_SHARE * len(ordinary)
    if names and not is_english:
        counts = Counter({term: count for term, count in counts.items() if term in names})
    return counts, names
