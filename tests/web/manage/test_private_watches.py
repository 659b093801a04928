"""A private watch is hidden from other keys and from the public."""

import re

import pytest

from aggregator.index.audit_log import load_changes
from aggregator.watch import Watch, add_watch, get_watch, signing_keys
from aggregator.watch.feed import current_feed_path
from aggregator.web.requests import api_keys
from tests.support.forms import FormUser, get_only_watch
from tests.support.newsroom import NOON
from tests.support.web import API, NOW, get_text

FORM_ID = re.compile(r'name="form_id" value="\w+"')  # it is new on every page

TITLE = "My Clients (Q4)"


@pytest.fixture
def private_watch(user: FormUser) -> Watch:
    """A watch of the user "ada"."""
    user.sign_in()
    user.press(user.open("/watches/new"), "Save", name=TITLE, people="Odalys Merrowick", feed="on")
    return get_only_watch(user.index)


def test_another_key_cannot_see_or_change_a_private_watch_in_the_browser(
    private_watch: Watch, colleague: FormUser
) -> None:
    page = colleague.open(f"/watches?done=saved&watch={private_watch.name}")
    assert "Clients" not in get_text(page)
    assert "Odalys" not in get_text(page)
    data = {"csrf_token": page.cssselect("[name=csrf_token]")[0].value, "query": "boat", "pace": "daily", "feed": "on"}
    for action in ("edit", "pause", "resume", "delete", "test", "replace-feed"):
        responses = [
            colleague.client.post(f"/watches/{name}/{action}", data=data) for name in (private_watch.name, "none")
        ]
        assert [response.status_code for response in responses] == [404, 404]
        private, missing = (FORM_ID.sub("", response.text) for response in responses)
        assert private == missing
    assert colleague.client.get(f"/watches/{private_watch.name}/edit").status_code == 404
    assert get_only_watch(colleague.index) == private_watch


def test_the_api_shows_a_private_watch_only_to_its_owner(user: FormUser) -> None:
    owner_auth = {"Authorization": f"Bearer {user.sign_in()}"}
    other_auth = {"Authorization": f"Bearer {api_keys.add(user.index, 'bo', ['watch'], NOW.now.date())}"}
    user.press(user.open("/watches/new"), "Save", name=TITLE, query="ferry", feed="on")
    path = f"{API}/watchlists/{get_only_watch(user.index).name}"
    assert user.client.get(f"{API}/watchlists", headers=other_auth).json() == []
    assert [user.client.request(method, path, headers=other_auth).status_code for method in ("GET", "DELETE")] == [
        404,
        404,
    ]
    assert user.client.get(path, headers=owner_auth).json()["title"] == TITLE
    same_name = {"name": "my-clients-q4", "query": "boat", "to": ["feed"]}
    assert user.client.post(f"{API}/watchlists", json=same_name, headers=other_auth).status_code == 201


@pytest.mark.usefixtures("private_watch")
def test_another_key_can_use_the_name_of_a_private_watch(colleague: FormUser) -> None:
    page = colleague.press(colleague.open("/watches/new"), "Save", name=TITLE, query="boat", feed="on")
    assert [get_text(heading) for heading in page.cssselect("article h2")] == [TITLE]


def test_only_its_owner_can_make_a_watch_private(user: FormUser, private_watch: Watch, colleague: FormUser) -> None:
    user.press(user.open(f"/watches/{private_watch.name}/edit"), "Save", shared="on")
    colleague.press(colleague.open(f"/watches/{private_watch.name}/edit"), "Save", shared="")
    assert not get_only_watch(user.index).is_private


def test_changes_of_a_private_watch_are_logged_only_for_its_owner(user: FormUser, private_watch: Watch) -> None:
    user.press(user.open(f"/watches/{private_watch.name}/edit"), "Save", to="https://hooks.example/secret")
    assert {change.text for change in load_changes(user.index, "ada")} == {
        f"Added the watch “{TITLE}”: it sends to feed",
        f"Changed the watch “{TITLE}”: added https://hooks.example/…",
    }
    assert load_changes(user.index, "bo") == []


def test_revoking_a_key_pauses_its_watches_and_lists_its_recipients(user: FormUser, private_watch: Watch) -> None:
    add_watch(user.index, Watch("desk", "ferry", ("mail:desk@example.org",), NOON))
    user.press(user.open("/watches/desk/edit"), "Save", to="ada@example.org")
    revoked = api_keys.revoke(user.index, "ada")
    assert [(watch.name, channel.label) for watch, channel in revoked.recipients] == [("desk", "ada@example.org")]
    assert [get_watch(user.index, name).is_paused for name in (private_watch.name, "desk")] == [True, False]


@pytest.mark.usefixtures("private_watch")
def test_a_new_key_with_a_revoked_name_inherits_nothing(user: FormUser) -> None:
    api_keys.revoke(user.index, "ada")
    user.sign_in()
    assert TITLE not in get_text(user.open("/watches"))
    assert load_changes(user.index, "ada") == []


def test_replacing_the_feed_url_disables_the_old_url_and_keeps_the_signing_keys(
    user: FormUser, private_watch: Watch
) -> None:
    old_path, old_key = (
        current_feed_path(user.index, private_watch.name),
        signing_keys(user.index, private_watch.name)("hook"),
    )
    page = user.press(user.open("/watches"), "Replace it")
    assert user.client.get(old_path).status_code == 404
    assert TITLE in user.client.get(page.cssselect("a[href^='/feeds/watches']")[0].get("href")).text
    assert signing_keys(user.index, private_watch.name)("hook") == old_key
