"""The rules that find whose happening a headline reports when no classifier applies."""

import pytest

from aggregator.happenings.detect import MAX_TITLE_CHARS
from aggregator.happenings.grammar import Headline
from aggregator.happenings.rules import read_by_rules
from aggregator.model import Mention


def make_mention(person, start, end):
    return Mention(person, "title", start, end, "", "name", 1)


def read_happening(title, kind, about=()):
    """Return the first mention of a happening in a headline. A person's id is their first name."""
    starts = {name: title.index(name) for name in ("Odalys", "Tavian") if name in title}
    headline = Headline.parse(title, [make_mention(name, start, start + len(name)) for name, start in starts.items()])
    return next(read_by_rules(headline, kind, frozenset(about)))


@pytest.mark.parametrize("title", ["Odalys dies at 70", "Odalys honours the war dead"])
def test_the_grammar_attributes_no_death_to_a_named_person(title):
    assert read_happening(title, "death").people == set()


@pytest.mark.parametrize(
    ("kind", "title", "names"),
    [
        ("arrest", "Odalys arrested", "Odalys"),
        ("arrest", "Odalys and husband arrested", "Odalys"),
        ("arrest", "Odalys's driver arrested", ""),
        ("arrest", "Odalys's longtime tour driver is arrested", ""),
        ("arrest", "Odalys's wife is arrested", ""),
        ("arrest", "Odalys shaken as intruder is arrested", ""),
        ("arrest", "Tavian watches Odalys being briefly arrested", "Odalys"),
        ("arrest", "Tavian waves to Odalys at the harbour and gets arrested", "Tavian"),
        ("arrest", "Tavian shouts at Odalys, gets arrested", "Tavian"),
        ("arrest", "Heckler at Odalys concert arrested", ""),
        ("arrest", "Odalys's driver Tavian leaves the harbour in a hurry and is arrested", "Tavian"),
        ("arrest", "Odalys hugs fans outside the court where she was arrested", "Odalys"),
        ("arrest", "Odalys waves to the crowd and a fan is arrested", ""),
        ("arrest", "Odalys sings on: Tavian leaves the harbour and is arrested", "Tavian"),
        ("arrest", "Odalys leaves the stage: soon arrested", "Odalys"),
        ("arrest", "Odalys speaks of the arrest of Tavian", "Tavian"),
        ("arrest", "Odalys speaks of Doe's arrest", ""),
        ("arrest", "Odalys speaks of Tavian's arrest", "Tavian"),
        ("arrest", "Odalys's very odd second arrest", "Odalys"),
        ("arrest", "Arrested again! Odalys is led away", "Odalys"),
        ("arrest", "Arrested at the harbour! Odalys looks on", ""),
        ("arrest", "Odalys sings after Tavian leaves the harbour and is arrested", "Tavian"),
        ("split", "Odalys's wife wants a divorce", "Odalys"),
        ("split", "Odalys's sister wants a divorce", ""),
        ("split", "Odalys speaks at length of her wife's divorce", "Odalys"),
        ("split", "Odalys speaks at length of Doe's divorce", ""),
        ("split", "Odalys splits from husband Tavian", "Odalys Tavian"),
        ("split", "Tavian makes a joke about Odalys's divorce", "Odalys"),
        ("split", "Tavian visits Odalys amid divorce", ""),
        ("pregnant", "Odalys visits pregnant Tavian", "Tavian"),
        ("pregnant", "Odalys visits pregnant sister", ""),
        ("lawsuit", "Odalys's former driver says that Tavian never paid, in new lawsuit", "Odalys Tavian"),
        ("lawsuit", "Odalys sues landlord after Tavian moves out", "Odalys"),
        ("lawsuit", "Tavian sued over a book about Odalys", "Tavian"),
    ],
)
def test_a_happening_is_attributed_to_its_parties(kind, title, names):
    assert read_happening(title, kind).people == set(names.split())


def test_a_headline_without_a_name_is_about_the_subjects_of_its_story():
    assert read_happening("Singer arrested at the harbour", "arrest", about=["Odalys"]).people == {"Odalys"}


@pytest.mark.parametrize(
    ("kind", "title", "is_passing"),
    [
        ("split", "Odalys files for divorce", False),
        ("split", "Odalys goes shopping amid divorce", True),
        ("split", "After 20 years, Odalys files for divorce", False),
        ("split", "After 20 years, divorce for Odalys", False),
        ("split", "After divorce, Odalys goes shopping", True),
        ("split", "Odalys smiles amid rain, fog and divorce", True),
        ("death", "Fans in shock after Odalys dies", False),
        ("split", "Odalys smiles while Tavian files for divorce", True),
        ("split", "Odalys goes shopping after divorce is final", True),
        ("lawsuit", "Odalys goes shopping amid new lawsuit", False),
        ("pregnant", "Pregnant Odalys goes shopping", True),
        ("pregnant", "Odalys visits pregnant sister", True),
        ("pregnant", "Odalys feels pregnant again", False),
        ("pregnant", "Odalys pregnant, Tavian says", False),
        ("split", "Odalys divorced Tavian in secret", False),
        ("split", "Odalys has divorced Tavian", False),
        ("lawsuit", "Landlord sues Odalys", False),
    ],
)
def test_background_and_attributes_are_mentioned_only_in_passing(kind, title, is_passing):
    assert read_happening(title, kind).is_passing is is_passing


@pytest.mark.parametrize(
    ("title", "is_rumour"),
    [("Did Odalys split?", True), ("Odalys split rumours grow", True), ("Remember them? Odalys splits", False)],
)
def test_a_question_or_a_rumour_word_in_the_same_clause_marks_a_rumour(title, is_rumour):
    assert read_happening(title, "split").is_rumour is is_rumour


@pytest.mark.parametrize(
    ("kind", "title", "is_reference"),
    [
        ("lawsuit", "Judge delays Odalys lawsuit", True),
        ("lawsuit", "Odalys speaks of her lawsuit", True),
        ("lawsuit", "Odalys faces a lawsuit", False),
        ("lawsuit", "Odalys sued by landlord", False),
        ("arrest", "Odalys speaks of arrest", True),
        ("arrest", "Odalys faces new arrest", False),
        ("arrest", "Odalys arrested", False),
        ("split", "Odalys announces her divorce", False),
    ],
)
def test_a_happening_that_is_presented_as_known_is_a_reference(kind, title, is_reference):
    assert read_happening(title, kind).is_reference is is_reference


def test_a_name_inside_another_name_is_ignored():
    headline = Headline.parse("Odalys Merrowick sings", [make_mention("outer", 0, 16), make_mention("inner", 7, 16)])
    assert headline.named() == {"outer"}


def test_a_name_beyond_the_length_limit_is_ignored():
    title = "x" * (MAX_TITLE_CHARS - 1) + " Odalys"
    assert Headline.parse(title, [make_mention("Odalys", MAX_TITLE_CHARS, len(title))]).people == {}


def test_a_rumour_is_not_stated_news():
    assert read_happening("Odalys splits", "split").is_stated
    assert not read_happening("Did Odalys split?", "split").is_stated
