"""Holders of a key get the project's own synonyms, and visitors get none."""

import pytest

from aggregator.web.requests import api_keys
from tests.support.forms import FormUser
from tests.support.newsroom import make_full_story
from tests.support.synonyms import use_synonyms
from tests.support.web import NOW, add_stories, get_text, make_app, make_client

PATHS = ("/search", "/search.csv", "/api/v1/search", "/feeds/search.atom", "/report")


@pytest.fixture
def synonyms_file(monkeypatch, tmp_path):
    return use_synonyms(monkeypatch, tmp_path, "")


@pytest.fixture
def client(index, synonyms_file):
    add_stories(index, [make_full_story()])
    return make_client(make_app(index))


@pytest.mark.parametrize("path", PATHS)
def test_an_edit_applies_at_once_but_not_for_visitors(client, index, synonyms_file, path):
    with_key = {"Authorization": f"Bearer {api_keys.add(index, 'rita', (), NOW.now.date())}"}
    parameters = {"q": "zeppelin"} | ({"since": "2026-11-01", "until": "2026-11-21"} if path == "/report" else {})

    def finds(headers):
        response = client.get(path, params=parameters, headers=headers)
        assert response.status_code == 200
        return "bakery" in response.text

    assert not finds(with_key)
    synonyms_file.write_text("zeppelin => bakery")
    assert [finds(headers) for headers in (with_key, {}, with_key)] == [True, False, True]
    synonyms_file.unlink()
    assert not finds(with_key)


def test_an_edit_keeps_the_list_of_people(client, synonyms_file):
    reloader = client.app.state.reloader
    before = reloader.current
    synonyms_file.write_text("zeppelin => bakery")
    assert not before.synonyms.finds
    assert reloader.reload().gazetteer is before.gazetteer


@pytest.mark.usefixtures("small_gazetteer")
def test_the_preview_of_a_watch_has_them(client, index, synonyms_file):
    synonyms_file.write_text("zeppelin => bakery")
    user = FormUser(client, index)
    user.sign_in()
    assert "opens a bakery" in get_text(user.press(user.open("/watches/new"), "Update the preview", query="zeppelin"))
