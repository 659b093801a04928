"""Other people who share a known person's name."""

from collections.abc import Callable
from dataclasses import replace

import pytest

from aggregator.people import Gazetteer, Tagger
from tests.support.gazetteer_entries import make_entry

TagIds = Callable[..., set[str]]


@pytest.mark.parametrize(
    "body",
    [
        "Jane Oddlestone, a retired dentist from Ely, won the cup.",
        "Jane Oddlestone, the party's treasurer, has resigned. Oddlestone cited her health.",
        "Jane Oddlestone the historian spoke first.",
        "Jane Oddlestone of the water board said that it would rain.",
        "Jane Oddlestone of the ruling party won the seat.",
        "Jane Oddlestone of Barton & Co sees the shares at 40 pounds.",
        "Jane Oddlestone, 41, of Ely, was fined.",
        "Jane Oddlestone (Lib Dem) holds the seat.",
        "Councillor Jane Oddlestone holds the seat.",
        "Prince Aldous II of Mainz danced with the mayor.",
        "Zelorlo the terrier won. Zelorlo is four.",
    ],
)
def test_a_description_that_does_not_fit_marks_a_namesake(tag_ids: TagIds, body: str) -> None:
    assert tag_ids("", body) == set()


@pytest.mark.parametrize(
    "body",
    [
        "He had kissed Jane Oddlestone at the cocktail party.",
        "Jane Oddlestone, an actor and farmer's daughter, won the cup.",
        "Jane Oddlestone, the star of the show, won the cup.",
        "Jane Oddlestone, 43, won the cup.",
        "Jane Oddlestone, a mother of two at the school of a dentist, won the cup.",
        "Prince Aldous I never met.",
        "In the marble hall the singer Marble released an album.",
        "Zelda Quarrymoor came. Later Zelda Quarrymoor, a painter these days, sang.",
    ],
)
def test_a_fitting_description_does_not_mark_a_namesake(tag_ids: TagIds, body: str) -> None:
    assert len(tag_ids("", body)) == 1


def test_a_namesake_in_the_body_is_rejected_in_the_title_too(tagger: Tagger) -> None:
    tagging = tagger.tag("Jane Oddlestone wins village cup", "Jane Oddlestone, a dentist, beat eleven others.")
    assert tagging.people == ()
    assert {rejected.why for rejected in tagging.rejected} == {"somebody else of that name"}


def test_a_politician_may_hold_an_office() -> None:
    tagger = Tagger(Gazetteer.of([make_entry("Jane Oddlestone", occupations=("politician",))]))
    assert tagger.tag("", "Senator Jane Oddlestone (D) voted no.").people


def test_a_surname_is_not_tagged_if_a_stranger_with_it_was_named_last() -> None:
    body = "Kim Walker sang. A clerk, Mary Walker, wrote it down. Walker has been a clerk for years."
    tagger = Tagger(Gazetteer.of([make_entry("Kim Walker", fame=3)]))
    assert [mention.text for mention in tagger.tag("", body).mentions] == ["Kim Walker"]
    assert len(tagger.tag("Kim Walker sings", body).mentions) == 3


@pytest.mark.parametrize("office", ["the German chancellor", "a former mayor", "the secretary of state"])
def test_an_office_introduces_a_politician(office: str) -> None:
    tagger = Tagger(Gazetteer.of([make_entry("Petra Quillonberg", occupations=("politician",))]))
    assert [person.id for person in tagger.tag("", f"Petra Quillonberg, {office}, spoke.").people] == [
        "petra-quillonberg"
    ]


def is_tagged(title: str, body: str, occupations: tuple[str, ...] = (), source: str = "people.toml, person 1") -> bool:
    """Whether Odalys Merrowick, who stands in the texts as NAME, is tagged."""
    entry = replace(make_entry("Odalys Merrowick", occupations=occupations), source=source)
    tagger = Tagger(Gazetteer.of([entry, make_entry("Caspar Wendle")]))
    tagging = tagger.tag(title.replace("NAME", entry.person.name), body.replace("NAME", entry.person.name), "en")
    return entry.person.id in {person.id for person in tagging.people}


@pytest.mark.parametrize(
    ("title", "body"),
    [
        ("A new bridge opens", "It was drawn by architect NAME."),
        ("Architect NAME dies at 60", "Merrowick was hit by a van, whose driver was arrested."),
        ("Architect NAME sues convicted builder", "She wants her money back."),
        ("Architect NAME wins her case in court", "The judge agreed with her."),
        ("Man jailed for stalking architect NAME", "He had followed Merrowick for years."),
        ("NAME in hospital", "Architect NAME had a cardiac arrest."),
        ("NAME's stalker jailed", "A man who stalked architect NAME was jailed on Friday."),
        ("NAME burgled", "Architect NAME says burglars stole her jewellery."),
        ("NAME's husband arrested", "The husband of architect NAME was arrested on Friday."),
        ("Police arrest architect NAME's stalker", ""),
        ("NAME on her guilty pleasure", "Architect NAME has a guilty pleasure."),
        ("A new harbour", "Architect NAME has been charged with redesigning the harbour."),
        ("Architect NAME arrested", "She was at a protest with Caspar Wendle."),
        ("Architect NAME arrested", "The singer's partner was at a protest."),
    ],
)
def test_somebody_who_is_listed_by_name_alone_keeps_the_news_that_gives_a_job(title: str, body: str) -> None:
    assert is_tagged(title, body)


@pytest.mark.parametrize(
    ("title", "body"),
    [
        ("Plumber jailed for fraud", "Plumber NAME, 54, took deposits for boilers that never came."),
        ("Pensioners lose their savings", "Plumber NAME took deposits. Merrowick was convicted on Friday."),
        ("Police arrest plumber NAME", ""),
        ("Savings lost", "Local plumber NAME, 54, of Ely, has been charged with fraud."),
        ("Teacher NAME charged with arson", ""),
        ("Teacher NAME charged with killing neighbour", ""),
        ("NAME accused of theft", "Teacher NAME denies it."),
    ],
)
def test_somebody_who_is_listed_by_name_alone_does_not_get_a_strangers_crime(title: str, body: str) -> None:
    assert not is_tagged(title, body)


@pytest.mark.parametrize(
    "words",
    [
        "Labour MP NAME",
        "Labour MP Sir NAME",
        "NAME MP",
        "NAME, the Labour MP for Ely,",
        "NAME, Labour MP for Ely,",
        "NAME, MP for Ely,",
        "Green MSP NAME",
    ],
)
def test_a_member_of_parliament_is_not_a_projects_own_singer(words: str) -> None:
    body = f"{words} wants more buses."
    assert not is_tagged("NAME wants more buses", body, ("singer",))
    assert is_tagged("", f"{body} The singer was elected in May.", ("singer",))
    assert is_tagged("", body, ("singer",), source="music.csv:2")
    assert is_tagged("", body, ("politician",))
    assert is_tagged("", body)


@pytest.mark.parametrize(
    "text",
    [
        "She wrote to her MP. NAME did too.",
        "NAME, the MP's niece, came.",
        "NAME, the niece of an MP, came.",
        "NAME MP3s",
    ],
)
def test_a_title_that_is_not_attached_to_the_name_says_nothing(text: str) -> None:
    assert is_tagged("", text, ("singer",))


def test_the_title_of_the_next_person_in_a_list_is_not_theirs() -> None:
    assert is_tagged("NAME joins march", "NAME, Edwin Tarrant MP, and others spoke on Saturday.", ("actor",))


def test_a_title_does_not_take_a_story_about_the_persons_own_work() -> None:
    assert is_tagged("Pop star turned MP NAME releases album", "NAME will release an album in May.", ("singer",))
    assert is_tagged("Star turned MP NAME returns to soap", "", ("actor",))
    assert is_tagged("NAME joins drama", "NAME, the Tory MP in Tides, has joined the cast of a new film.", ("actor",))


def test_a_touchdown_is_no_title() -> None:
    assert is_tagged("Late NAME TD wins the game", "", ("athlete",))
