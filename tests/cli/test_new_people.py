"""Somebody of whom the list knows little or nothing keeps their stories, on every kind of index."""

import re
import shlex

import pytest

import aggregator
from tests.support.backends import BACKENDS, temporary_index
from tests.support.stories import unique_body


@pytest.fixture(scope="module", params=BACKENDS)
def address(request, tmp_path_factory):
    with temporary_index(request, tmp_path_factory.mktemp("people")) as address:
        yield address


@pytest.fixture
def add_story(address, data_dir, monkeypatch):
    monkeypatch.setenv("AGGREGATOR_INDEX", address)

    def add(title, opening, day="2026-11-01"):
        slug = re.sub(r"\W+", "-", f"{title} {opening}")
        record = {"title": title, "body": f"{opening} {unique_body(slug)}", "published": f"{day}T12:00:00Z"}
        with aggregator.open() as news:
            return news.add(record | {"url": f"https://glint.example/{slug}", "language": "en"})[0]

    return add


def find_ids(name):
    with aggregator.open() as news:
        return {story.id for story in news.search(celebrity=name)}


def import_table(run, folder, row):
    path = folder / "singers.csv"
    path.write_text(f"Stage Name,Full Name,Occupation\n{row}\n", encoding="utf-8")
    return run("people", "import", str(path)).stderr


@pytest.mark.parametrize("words", ["Singer Juno Brackwater", "Senator Juno Brackwater", "Juno Brackwater, a dentist,"])
def test_no_occupation_rules_out_somebody_who_is_listed_without_one(add_story, data_dir, words):
    (data_dir / "people.toml").write_text('[[person]]\nname = "Juno Brackwater"\n', encoding="utf-8")
    assert add_story("Juno Brackwater buys a pier", f"{words} paid in coins.").id in find_ids("juno-brackwater")


@pytest.mark.parametrize(("job", "is_hers"), [("Plumber", False), ("Sheriff", False), ("Goalkeeper", True)])
def test_only_an_ordinary_job_before_the_name_does(add_story, data_dir, job, is_hers):
    (data_dir / "people.toml").write_text('[[person]]\nname = "Juno Brackwater"\n', encoding="utf-8")
    story = add_story("Juno Brackwater is fined", f"{job} Juno Brackwater was fined. Brackwater paid in coins.")
    assert (story.id in find_ids("juno-brackwater")) == is_hers


@pytest.mark.parametrize(
    ("row", "words"),
    [
        ("Zuvie,Han Seorin,", "buys a house"),
        ("Tavzo,Tavian Brightwater,actor", "buys a boat"),
        ("Dahoon,Min Dahoon,singer", "releases an album"),
    ],
)
def test_an_imported_stage_name_finds_its_stories(add_story, run, data_dir, row, words):
    stage_name, full_name, _ = row.split(",")
    assert "in the same story" not in import_table(run, data_dir, row)
    assert add_story(f"{stage_name} {words}", f"On Friday, {stage_name} {words}.").id in find_ids(full_name)


@pytest.mark.parametrize("word", ["Lantern", "Laura"])
def test_the_import_says_how_a_common_word_can_count_alone(add_story, run, data_dir, word):
    messages = import_table(run, data_dir, f"{word},Pyo Raon,singer")
    story = add_story(f"{word} releases an album", f"The singer {word} wrote four songs.")
    assert story.people == ()
    for command in re.findall("`aggregator (people alias .+?)`", messages):
        run(*shlex.split(command))
    assert story.id in find_ids("Pyo Raon")


def test_a_digest_with_room_has_news_about_an_unlisted_person(add_story, run):
    add_story("Odalys Merrowick opens a bakery", "Odalys Merrowick sold bread.", "2026-11-20")
    add_story("Laura Lindqvarn cancels a concert", "The singer Laura Lindqvarn said she was hoarse.", "2026-11-20")
    add_story("A ferry gets new seats", "They are green.", "2026-11-20")
    digest = run("digest", "--date", "2026-11-20", "--format", "text", "--out", "-").stdout
    assert "Lindqvarn cancels" in digest
    assert "new seats" not in digest


@pytest.mark.parametrize("prize", ["Tony Award-winning", "Ivor Quillo-winning", "Emmy Award-worthy"])
def test_a_prize_is_no_person(add_story, prize):
    story = add_story("A show closes", f"It is by {prize} director Ida Wendle and {prize} Laura Orrery, who said so.")
    assert {person.name for person in story.names} == {"Ida Wendle", "Laura Orrery"}


@pytest.mark.parametrize("words", ["Award-Winning Actress Dies at 90", "Joins Tony Award-Winning Musical"])
def test_the_subject_before_a_prize_is_kept(add_story, words):
    story = add_story(f"Helen Drabblewick {words}", "Drabblewick was in many plays, the actress once said.")
    assert [(person.name, person.role) for person in story.names] == [("Helen Drabblewick", "about")]


@pytest.mark.parametrize("word", ["Nunca", "Gestern", "Merrowick"])
def test_a_stage_name_with_another_meaning_does_not_count_alone(add_story, run, data_dir, word):
    assert "will count alone" not in import_table(run, data_dir, f"{word},Udo Brackelmann,rapper")
    story = add_story(f"{word} sued over a crash", f"{word} was sued on Friday.")
    assert story.id not in find_ids("Udo Brackelmann")


def test_the_import_says_when_each_stage_name_counts(run, data_dir):
    messages = import_table(run, data_dir, "Zuvie,Han Seorin,singer\nZuv,Park Dalhoon,singer\nLantern,Pyo Raon,singer")
    assert re.search(r"count alone:\s+Zuvie\n", messages)
    assert re.search(r"the person's work:\s+Zuv\n", messages)
    assert re.search(r"in the same story:\s+Lantern\n", messages)
