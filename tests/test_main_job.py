"""The main job from end to end: a real crawl of the demo's outlets, duplicates, a search and a digest."""

import json

import pytest

from tests.support.console_examples import Shell
from tests.support.noon import find_zone_at_noon
from tests.support.ports import find_free_ports

pytestmark = [pytest.mark.main_job, pytest.mark.timeout(900)]  # a test with a timeout starts early


@pytest.fixture(scope="module")
def shell(tmp_path_factory):
    shell = Shell(tmp_path_factory.mktemp("job"), TIMEZONE=find_zone_at_noon())
    shell.run(f"aggregator demo --port {find_free_ports(4)}")
    shell.run("cd var/demo")
    return shell


def read_stories(shell, command):
    return [json.loads(line) for line in shell.run(command).splitlines() if line.startswith("{")]


@pytest.fixture(scope="module")
def stories(shell):
    return {story["id"]: story for story in read_stories(shell, "aggregator export")}


def test_the_crawl_stores_text_authors_and_dates_of_all_outlets(stories):
    assert {story["site"] for story in stories.values()} == {"dispatch", "farandula", "glimmer", "scoopster"}
    assert all(story["body"] and story["authors"] and story["published"] for story in stories.values())


def test_a_wire_story_at_a_second_outlet_is_a_duplicate(stories):
    copies = [story for story in stories.values() if story["duplicate_of"]]
    assert any(copy["site"] != stories[copy["duplicate_of"]]["site"] for copy in copies)


def test_a_search_by_celebrity_finds_her_stories_without_duplicates(shell):
    hits = read_stories(shell, "aggregator search --celebrity 'Odessa Quill' --format jsonl")
    assert hits
    for hit in hits:
        assert "Odessa Quill" in [person["name"] for person in hit["people"]]
        assert hit["duplicate_of"] is None


def test_the_digest_is_written_with_stored_headlines(shell, stories):
    shell.run("aggregator digest --out digest.json")
    headlines = {event["lead"]["title"] for event in json.loads(shell.run("cat digest.json"))["events"]}
    assert headlines
    assert headlines <= {story["title"] for story in stories.values()}
