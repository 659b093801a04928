"""Whoever may no longer see a watch can't read its feed at the address that they knew."""

from aggregator.watch.feed import current_feed_path
from aggregator.web.requests import api_keys
from tests.support.forms import FormUser, get_notices, get_only_watch


def share_watch(user: FormUser) -> str:
    """Add a shared watch of the key "ada", and return the path of its feed."""
    user.sign_in()
    user.press(user.open("/watches/new"), "Save", query="ferry", feed="on", shared="on")
    path = current_feed_path(user.index, get_only_watch(user.index).name)
    assert user.client.get(path).status_code == 200
    return path


def test_unsharing_replaces_the_address_and_says_so(user: FormUser) -> None:
    old_path = share_watch(user)
    name = get_only_watch(user.index).name
    page = user.press(user.open(f"/watches/{name}/edit"), "Save", shared="")
    assert "its feed has a new address" in get_notices(page)
    assert user.client.get(old_path).status_code == 404
    new_path = current_feed_path(user.index, name)
    user.press(user.open(f"/watches/{name}/edit"), "Save", query="boat")
    assert user.client.get(new_path).status_code == 200


def test_revoking_a_key_replaces_the_addresses_of_only_its_own_feeds(user: FormUser, colleague: FormUser) -> None:
    path = share_watch(user)
    api_keys.revoke(colleague.index, "bo")
    assert user.client.get(path).status_code == 200
    api_keys.revoke(user.index, "ada")
    assert user.client.get(path).status_code == 404
