"""The most covered celebrities under every spelling that headlines use, and other people with similar names."""

from pathlib import Path

from aggregator.people import Tagger

HERE = Path(__file__).parent
HEADLINES = {
    "": "{} in pictures",
    "!": "{} in pictures",
    "music": "{} on stage: the concert and the album in pictures",
    "film": "{} in pictures: the films, the premiere, the red carpet",
}
"""Keyed by the prefix of a spelling; "!" marks one that is still missed."""


def read_lines(name: str) -> list[str]:
    return [line for line in (HERE / name).read_text("utf-8").splitlines() if not line.startswith("#")]


PEOPLE = [
    (person_id, spellings)
    for person_id, *spellings in (line.split("; ") for line in read_lines("most_written_about.txt"))
]


def make_headline(spelling: str) -> str:
    """Return a headline with the spelling, on the topic that the spelling needs."""
    if spelling.startswith("!"):
        return HEADLINES["!"].format(spelling[1:])
    topic, colon, name = spelling.partition(":")
    return HEADLINES[topic].format(name) if colon and topic in HEADLINES else HEADLINES[""].format(spelling)


def test_each_spelling_tags_exactly_its_person(shipped_tagger: Tagger) -> None:
    cases = [(person_id, spelling) for person_id, spellings in PEOPLE for spelling in spellings]
    missed = [
        (person_id, spelling)
        for person_id, spelling in cases
        if [person.id for person in shipped_tagger.tag(make_headline(spelling), "").people] != [person_id]
    ]
    assert missed == [(person_id, spelling) for person_id, spelling in cases if spelling.startswith("!")]


def test_look_alikes_are_not_tagged(shipped_tagger: Tagger) -> None:
    famous_ids = {person_id for person_id, _ in PEOPLE}
    headlines = read_lines("look_alikes.txt")
    false_matches = [
        headline
        for headline in headlines
        if famous_ids & {person.id for person in shipped_tagger.tag(headline.removeprefix("! "), "").people}
    ]
    assert false_matches == [headline for headline in headlines if headline.startswith("! ")]


def test_both_lists_have_three_hundred_entries() -> None:
    assert len(PEOPLE) >= 300
    assert sum(not spelling.startswith("! ") for spelling in read_lines("look_alikes.txt")) >= 300
