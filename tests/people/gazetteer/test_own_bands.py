"""A project's own band is found by its name."""

from contextlib import closing

import pytest

from aggregator.index import Search, open_index
from aggregator.people import Tagger, load
from aggregator.people.gazetteer.changes.operations import Add, AddAlias, Reject, RemoveAlias, Retire
from aggregator.people.gazetteer.check import find_problems
from aggregator.people.gazetteer.imports.intake import import_people
from aggregator.people.gazetteer.journal import Journal
from aggregator.people.gazetteer.notation import format_alias, slug
from aggregator.search.names.lookup import match_listed_name
from aggregator.search.ranking.people import headline_describes
from tests.support.backends import temporary_index
from tests.support.clients import PEOPLE, SMALL, STAR
from tests.support.newsroom import NOON, make_full_story

pytestmark = pytest.mark.usefixtures("small_gazetteer")
TOUR = "{name} will play twenty village halls, the band said. The second album of {name} is out in March."
PORTER = "A porter was arrested on Sunday, the police said.\n\nNight shift staff had noticed that silver was missing."


@pytest.fixture
def write_band(tmp_path):
    def write(name, kind="band"):
        path = tmp_path / "people.toml"
        path.write_text(f'{PEOPLE}[[group]]\nname = "{name}"\nkind = "{kind}"\nmembers = ["{STAR}", "{SMALL}"]\n')
        return path

    return write


def list_tags(path, title, body):
    return [person.id for person in Tagger(load(path)).tag(title, body, "en").people]


@pytest.fixture(params=["embedded", pytest.param("elasticsearch", marks=pytest.mark.elasticsearch)])
def any_index(request, tmp_path):
    with temporary_index(request, tmp_path) as address, closing(open_index(address)) as index:
        yield index


def test_the_name_of_a_band_finds_a_story_without_its_members(write_band, any_index):
    gazetteer = load(write_band("Night Shift"))
    title, body = "Night Shift announce a spring tour", TOUR.format(name="Night Shift")
    any_index.put([make_full_story(title=title, body=body, people=Tagger(gazetteer).tag(title, body).people)])
    any_index.refresh()
    assert any_index.search(Search(match_listed_name("Night Shift", gazetteer))).total == 1


def test_a_name_of_ordinary_words_needs_a_story_about_music(write_band):
    assert list_tags(write_band("Night Shift"), "Night Shift Worker Arrested At A Hotel", PORTER) == []


def test_capitals_in_a_headline_make_no_band_of_plain_words(write_band):
    body = "The singer was sued after paper lanterns set fire to a barn at her concert."
    assert list_tags(write_band("Paper Lanterns"), "Singer Sued After Paper Lanterns Start Fire", body) == []


def test_the_name_of_a_band_may_describe_its_member(write_band):
    title = "Zorvanauts singer dies in car crash"
    body = f"{STAR} has died in a car crash at 41. Orrery was driving home.\n\nOrrery founded Zorvanauts in 2009."
    tags = Tagger(load(write_band("Zorvanauts"))).tag(title, body, "en")
    story = make_full_story(title=title, body=body, people=tags.people, mentions=tags.mentions)
    assert "zorvanauts" in [person.id for person in story.people]
    assert headline_describes(story, ["tamsin-orrery"])


def test_a_coined_name_counts_in_any_story(write_band):
    path = write_band("Zorvanauts", "duo")
    assert list_tags(path, "Zorvanauts buy a lighthouse", "Zorvanauts bought it on Monday.") == ["zorvanauts"]


def test_the_id_of_a_band_still_finds_its_members(write_band):
    gazetteer = load(write_band("Zorvanauts"))
    assert gazetteer.lookup_ids("zorvanauts") == ("zorvanauts", "tamsin-orrery", "ruben-saltmarsh")


def test_a_cast_gets_no_entry(write_band):
    assert "zorvanauts" not in load(write_band("Zorvanauts", "cast")).entries


def test_a_band_does_not_take_a_persons_name(write_band):
    assert load(write_band(STAR)).person("tamsin-orrery").occupations == ("actor",)


@pytest.mark.parametrize(("change", "is_listed"), [(Reject("Zorvanauts"), True), (Retire("zorvanauts"), False)])
def test_the_journal_may_have_changes_for_the_name_of_a_band(write_band, change, is_listed):
    path = write_band("Zorvanauts")
    Journal(path).write(change, at=NOON)
    assert ("zorvanauts" in load(path).entries) == is_listed
    assert find_problems(load(path), NOON.date()) == ()


def test_a_member_makes_no_band_of_plain_words(write_band):
    body = f"{STAR} slipped on wet paint in her kitchen, the singer said. Her concert goes ahead."
    assert list_tags(write_band("Wet Paint"), f"{STAR} Slips on Wet Paint at Home", body) == ["tamsin-orrery"]


@pytest.mark.parametrize(
    ("name", "printed", "is_band"),
    [
        ("Finch & Marlow", "Finch and Marlow", True),
        ("Finch and Marlow", "Finch & Marlow", True),
        ("Finch and Marlow", "Finch Marlow", False),
        ("The Tin Sparrows", "Tin Sparrows", True),
        ("The Finch & Marlow Trio", "Finch and Marlow Trio", True),
        ("The Sparrows", "Sparrows", False),
    ],
)
def test_the_usual_variants_of_a_name_are_the_band(write_band, name, printed, is_band):
    tags = list_tags(write_band(name), "Live at the Lamb", f"Forty people heard {printed} play their new album.")
    assert (slug(name) in tags) == is_band


@pytest.mark.parametrize("change", [AddAlias("the-tin-sparrows", "Tin Sparrows"), Add("Tin Sparrows {film}")])
def test_a_name_in_the_journal_wins_over_a_variant(write_band, change):
    path = write_band("The Tin Sparrows")
    Journal(path).write(change, at=NOON)
    entries = load(path).entries.values()
    aliases = [alias for entry in entries for alias in entry.aliases if alias.text == "Tin Sparrows"]
    assert [alias.needs - {"film"} for alias in aliases] == [set()]


def test_the_automatic_conditions_return_when_a_restriction_is_lifted(write_band):
    path = write_band("Open Water")
    for name in ("Open Water {music}", "Open Water"):
        Journal(path).write(AddAlias("open-water", name), at=NOON)
    assert format_alias(load(path).entries["open-water"].aliases[0]) == "Open Water {capitals, music}"


def test_a_variant_can_be_removed(write_band):
    path = write_band("The Tin Sparrows")
    Journal(path).write(RemoveAlias("the-tin-sparrows", "Tin Sparrows"), at=NOON)
    assert load(path).person("the-tin-sparrows").aliases == ()


def test_an_imported_band_gets_the_same_conditions(write_band, tmp_path):
    path, table = write_band("Night Shift"), tmp_path / "artists.csv"
    table.write_text("name,other names,occupation\nOpen Water,Cold Lake,folk duo\nZorvanauts,,band\nLantern,,band\n")
    import_people(path, table, at=NOON)
    gazetteer = load(path)
    aliases = (alias for id in ("open-water", "zorvanauts", "lantern") for alias in gazetteer.entries[id].aliases)
    expected = ["Open Water {capitals, music}", "Cold Lake {capitals, music}", "Zorvanauts", "Lantern {music}"]
    assert list(map(format_alias, aliases)) == expected
    assert find_problems(gazetteer, NOON.date()) == ()
