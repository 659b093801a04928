"""Who is a main subject although the headline names somebody else."""

import pytest

from aggregator.people import Gazetteer, Tagger
from aggregator.people.gazetteer.entry import Group, Relationship
from tests.support.gazetteer_entries import make_entry

PEOPLE = (
    make_entry("Zelda Quarrymoor"),
    make_entry("Pell Anvers"),
    make_entry("Peter Vantongeren", slug="peter"),
    make_entry("Jane Oddlestone", links=(Relationship("spouse", "peter"),)),
    make_entry("Ondine Falkenrath", links=(Relationship("ex", "peter"),)),
    make_entry("Velvet Tarns", occupations=("band",)),
)
BAND = Group.of("velvet-tarns", "Velvet Tarns", (), "band", ("peter",))
TAGGER = Tagger(Gazetteer.of(PEOPLE, groups=[BAND]))
BODY = "Peter Vantongeren on Friday. Vantongeren wore a hat. Later, Vantongeren went home."


def find_role(title: str, opening: str = "We saw", language: str | None = "en") -> str:
    people = TAGGER.tag(title, f"{opening} {BODY}", language).people
    return next(person.role for person in people if person.id == "peter")


@pytest.mark.parametrize(
    "title",
    [
        "Zelda Quarrymoor opens a bakery",
        "Jane Oddlestone opens a bakery",
        "Soap star Zelda Quarrymoor delights fans",
        "Zelda Quarrymoor to star in a musical",
        "Zelda Quarrymoor and husband Pell Anvers open a bakery",
        "Zelda Quarrymoor sues Pell Anvers",
        "Ondine Falkenrath marries in a lighthouse",
    ],
)
def test_somebody_to_whom_the_headline_does_not_point_is_a_mention(title: str) -> None:
    assert find_role(title) == "mention"


@pytest.mark.parametrize(
    "title",
    [
        "A bakery opens in the harbour",
        "Actress Maria Hoggestan opens a bakery",
        "Zelda Quarrymoor’s brother is arrested",
        "Zelda Quarrymoor and husband welcome third child",
        "Zelda Quarrymoor hires a guy under investigation",
        "Father of Zelda Quarrymoor dies",
        "Zelda Quarrymoor's Co-Star Quits",
        "Soap star says that Zelda Quarrymoor lied",
        "Zelda Quarrymoor meets Pietro Vantongeren",
        "Zelda Quarrymoor is sued over a song",
        "Zelda Quarrymoor is accused of theft",
        "Jane Oddlestone is pregnant",
        "Jane Oddlestone marks ten years of marriage",
        "Ondine Falkenrath finalises her divorce",
        "Velvet Tarns cancel their tour",
    ],
)
def test_a_subject_stays_if_the_headline_may_mean_them(title: str) -> None:
    assert find_role(title) == "about"


@pytest.mark.parametrize(
    ("news", "opening", "role"),
    [
        ("is engaged", "She got engaged to", "about"),
        ("is engaged", "She said yes to her boyfriend, the actor", "about"),
        ("is engaged", "She told her ex-husband", "mention"),
        ("is engaged", "Her guests included", "mention"),
        ("files for divorce", "She split from", "about"),
    ],
)
def test_the_news_of_a_couple_is_also_about_the_partner_in_the_text(news: str, opening: str, role: str) -> None:
    assert find_role(f"Zelda Quarrymoor {news}", opening) == role


@pytest.mark.parametrize(("his_count", "her_count", "role"), [(6, 6, "about"), (5, 1, "mention"), (6, 7, "mention")])
def test_whoever_the_text_names_most_and_often_stays_a_subject(his_count, her_count, role) -> None:
    body = "Peter Vantongeren spoke. " * his_count + "Zelda Quarrymoor listened. " * her_count
    people = TAGGER.tag("Zelda Quarrymoor opens a bakery", body, "en").people
    assert {person.name: person.role for person in people} == {"Zelda Quarrymoor": "about", "Peter Vantongeren": role}


@pytest.mark.parametrize(("language", "role"), [("nl", "about"), ("en-GB", "mention"), (None, "mention")])
def test_only_an_english_headline_rules_people_out(language: str | None, role: str) -> None:
    assert find_role("Zelda Quarrymoor in Amsterdam for the weekend", language=language) == role


@pytest.mark.parametrize(("subject", "role"), [("Zelda Quarrymoor", "mention"), ("Zelda Quarrymoor's aunt", "about")])
def test_the_rule_covers_people_who_are_not_listed(subject: str, role: str) -> None:
    body = "The actress Maria Hoggestan, 54, said that she was glad. Hoggestan smiled. Later, Hoggestan left."
    (name,) = TAGGER.tag(f"{subject} opens a bakery", body, "en").names
    assert name.role == role
