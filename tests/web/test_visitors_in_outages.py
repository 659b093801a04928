"""While the index is down, nobody can be shown to have a key or a story, so the operator's people stay hidden."""

import pytest

from aggregator.config import Config
from aggregator.errors import IndexUnavailable
from aggregator.people import load
from aggregator.web import visitors
from aggregator.web.context import AppContext
from aggregator.web.requests import api_keys
from tests.support.newsroom import make_full_story
from tests.support.stories import make_named_person
from tests.support.web import NOW, add_stories, get_json, make_app_from_context, make_client

PEOPLE_TOML = '[[person]]\nname = "Emeric Fallow"\n\n[[person]]\nname = "Emeric Dunnock"\n'


@pytest.fixture
def client(index, empty_gazetteer, tmp_path):
    people_file = tmp_path / "people.toml"
    people_file.write_text(PEOPLE_TOML, encoding="utf-8")
    add_stories(index, [make_full_story(people=[make_named_person("Emeric Fallow")])])
    config = Config.load().model_copy(update={"people_file": people_file})
    return make_client(make_app_from_context(AppContext(config, index, load(people_file), lambda: NOW)))


def fail(*_, **__):
    raise IndexUnavailable("the server has stopped")


def list_suggested(client):
    return {suggestion["text"] for suggestion in get_json(client, "/suggest", q="Emeric")["suggestions"]}


def test_if_the_first_count_fails_none_of_the_operators_people_is_suggested(client, monkeypatch):
    monkeypatch.setattr(visitors, "count_stories", fail)
    assert list_suggested(client) == set()


def test_if_a_later_count_fails_the_last_one_holds(client, monkeypatch):
    assert list_suggested(client) == {"Emeric Fallow"}
    client.app.state.reloader.current.cache.clear()
    monkeypatch.setattr(visitors, "count_stories", fail)
    assert list_suggested(client) == {"Emeric Fallow"}


def test_a_key_that_cannot_be_checked_counts_as_none(client, index, monkeypatch):
    client.headers["Authorization"] = f"Bearer {api_keys.add(index, 'ada', [], NOW.now.date())}"
    assert list_suggested(client) == {"Emeric Fallow", "Emeric Dunnock"}
    monkeypatch.setattr(api_keys, "find_key", fail)
    assert list_suggested(client) == {"Emeric Fallow"}
