"""One word tags a person only with evidence, and a stated age or occupation can reveal a namesake."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from aggregator.model import Story
from aggregator.people import Gazetteer, Tagger, Tagging
from aggregator.people.gazetteer.entry import Alias, Couple, Relationship
from tests.support.gazetteer_entries import make_entry
from tests.support.stories import make_story

MUSIC = frozenset({"music"})
PEOPLE = (
    make_entry("Zelda Quarrymoor", fame=3, born=1980, links=(Relationship("spouse", "orlo-vantongeren"),)),
    make_entry("Orlo Vantongeren", fame=2, born=1975, occupations=("athlete",)),
    make_entry("Ondine Falkenrath", Alias("Falkenrath", frozenset({"title"})), fame=2),
    make_entry("Jane Oddlestone", links=(Relationship("child", "amber-oddlestone"),)),
    make_entry("Amber Oddlestone", fame=2),
    replace(make_entry("Pell Anvers", born=1900), died=1960),
    make_entry("Tarnello", occupations=("rapper",)),
    make_entry("Ostrava", fame=3, occupations=("rapper",)),
    make_entry("Meghan Ulverstoke", Alias("Meghan", frozenset({"title"})), fame=3),
    make_entry("Embers", needs=MUSIC, occupations=("band",)),
    make_entry("Vesk", needs=MUSIC, occupations=("rapper",)),
    make_entry("Honey Bear", needs=MUSIC, occupations=("singer",)),
)
COUPLE = ("zelda-quarrymoor", "orlo-vantongeren")
TAGGER = Tagger(Gazetteer.of(PEOPLE, (Couple("Zelorlo", COUPLE), Couple("Landlord", COUPLE))))
TIME = datetime(2026, 3, 1, tzinfo=UTC)


def tag_ids(title: str, body: str = "") -> set[str]:
    return {person.id for person in TAGGER.tag(title, body, "en").people}


def make_headline_story(title: str, path: str = "1", section: str | None = None) -> Story:
    url = f"https://news.example/{path}"
    return make_story("1", title, url=url, site="news", fetched=TIME, first_seen=TIME, published=TIME, section=section)


def tag_story_ids(title: str, path: str = "1", section: str | None = None) -> set[str]:
    return {person.id for person in TAGGER.tag_story(make_headline_story(title, path, section)).people}


@pytest.mark.parametrize(
    "title",
    [
        "Drummer Quarrymoor Hoggestan Charged With Fraud",
        "Goalkeeper Brelk Zelda Arrested at Home",
        "Zelda Hoggestan Robbed a Bank, Police Say",
        "Mayor Zelda Tarns Arrested at Station",
        "TV Cook Zelda Brelstove Dies at 31",
        "Tarnello Hoggestan Opens a Shop",
        "Brelk Tarnello Opens a Shop",
        "Falkenrath Brown Opens a Shop",
        "Rapper Ostrava Hoggestan Arrested After Shooting",
    ],
)
def test_a_word_in_somebody_elses_name_is_not_tagged(title: str) -> None:
    assert tag_ids(title) == set()


def test_a_famous_first_name_is_not_enough_in_a_report_of_a_death() -> None:
    assert tag_ids("Meghan Opens a Shop") == {"meghan-ulverstoke"}
    assert tag_ids("Meghan Dies in Crash") == set()


@pytest.mark.parametrize(
    "title", ["Tarnello Opens a Shop", "Why Tarnello Hasn't Toured", "Police Arrest Tarnello", "Tarnello DJ Set Ends"]
)
def test_a_unique_stage_name_is_tagged(title: str) -> None:
    assert tag_ids(title) == {"tarnello"}


def test_a_name_alone_in_quotation_marks_is_treated_as_a_title() -> None:
    assert tag_ids("Critics Love 'Tarnello' and Its Cast") == set()


def test_an_ordinary_word_in_title_case_is_not_a_name_despite_its_topic() -> None:
    assert tag_ids("New Album Stirs Embers of Old Band Rivalry") == set()


def test_an_ordinary_word_counts_as_the_subject_of_a_headline() -> None:
    assert tag_ids("Embers Announces Album and Concert") == {"embers"}


def test_an_ordinary_word_is_not_the_nickname_of_a_couple() -> None:
    assert tag_ids("Town's Oldest Landlord Sells Up") == set()


def test_a_coined_nickname_tags_the_couple() -> None:
    assert tag_ids("Zelorlo Go Shopping") == set(COUPLE)


@pytest.mark.parametrize(
    ("title", "expected"),
    [
        ("Falkenrath Buys a Farm", {"ondine-falkenrath"}),
        ("Falkenrath Arrested at a Farm", set()),
        ("Vesk Cancels Album and Concert", {"vesk"}),
        ("Vesk Dies After Concert", set()),
        ("Rapper Vesk Dies After Concert", {"vesk"}),
        ("Zelorlo Arrested at a Farm", set()),
        ("Zelda and Orlo Arrested at a Farm", set()),
    ],
)
def test_a_death_or_a_crime_needs_stronger_evidence(title: str, expected: set[str]) -> None:
    assert tag_ids(title) == expected


def test_the_full_name_in_the_body_confirms_a_word_in_the_headline() -> None:
    tagging = TAGGER.tag("Falkenrath Arrested at a Farm", "Police have arrested Ondine Falkenrath.")
    assert [mention.field for mention in tagging.mentions] == ["title", "body"]


def test_the_full_name_in_the_url_confirms_a_surname() -> None:
    assert tag_story_ids("Quarrymoor Buys a Farm", "2026/zelda-quarrymoor-buys-farm") == {"zelda-quarrymoor"}


def test_the_full_name_in_the_category_confirms_a_first_name() -> None:
    assert tag_story_ids("Zelda Buys a Farm", section="Zelda Quarrymoor") == {"zelda-quarrymoor"}


@pytest.mark.parametrize("title", ["A Farm Is for Sale", "Brelk Quarrymoor Buys a Farm", "Critics Love 'Zelda'"])
def test_a_name_only_in_the_url_is_not_tagged(title: str) -> None:
    assert tag_story_ids(title, "zelda-quarrymoor/farm") == set()


def test_tag_story_uses_the_tag_method_of_a_subclass() -> None:
    class SilentTagger(Tagger):
        def tag(self, title, body, language=None, authors=()):
            return Tagging()

    assert SilentTagger(TAGGER.gazetteer).tag_story(make_headline_story("Zelda Quarrymoor Sings")).people == ()


@pytest.mark.parametrize(
    ("title", "expected"),
    [
        ("Orlo Vantongeren Dead at 88", set()),
        ("Orlo Vantongeren, 19, wins a prize", set()),
        ("Orlo Vantongeren, 50, wins a prize", {"orlo-vantongeren"}),
        ("Mother of Orlo Vantongeren Dead at 88", {"orlo-vantongeren"}),
        ("Pell Anvers died at 60, and left a fortune", {"pell-anvers"}),
    ],
)
def test_an_age_that_contradicts_the_year_of_birth_marks_a_namesake(title: str, expected: set[str]) -> None:
    assert tag_story_ids(title) == expected


def test_a_younger_age_is_accepted_in_an_undated_story() -> None:
    assert tag_ids("Orlo Vantongeren, 45, wins a prize") == {"orlo-vantongeren"}


@pytest.mark.parametrize(
    ("title", "expected"),
    [("Novelist Orlo Vantongeren Has Died", set()), ("Goalkeeper Orlo Vantongeren Has Died", {"orlo-vantongeren"})],
)
def test_an_occupation_in_another_field_marks_a_namesake(title: str, expected: set[str]) -> None:
    assert tag_ids(title) == expected


@pytest.mark.parametrize(
    ("title", "expected"),
    [
        ("Orlo Vantongeren Leaves Wife Amber", {"orlo-vantongeren"}),
        ("Jane Oddlestone Meets Orlo Vantongeren's Daughter Amber", {"jane-oddlestone", "orlo-vantongeren"}),
        ("Jane Oddlestone Meets Brelk Hoggestan's Daughter Amber", {"jane-oddlestone"}),
        ("Jane Oddlestone's Daughter Amber Turns 30", {"jane-oddlestone", "amber-oddlestone"}),
    ],
)
def test_a_relatives_first_name_counts_only_for_the_right_family(title: str, expected: set[str]) -> None:
    assert tag_ids(title) == expected


def test_a_stage_name_of_ordinary_words_is_found_in_title_case() -> None:
    assert tag_ids("Honey Bear Talks About Her Garden") == {"honey-bear"}
