"""Who may see the log of a watch, and what happens to watches when a key is revoked."""

import pytest

from aggregator.index import audit_log
from aggregator.watch.sharing import log_watch_change, revoke_watches
from tests.support.newsroom import NOON


def read_log(index, key_name):
    return [change.text for change in audit_log.load_changes(index, key_name)]


@pytest.mark.parametrize(("is_private", "expected"), [(False, ["Paused the watch “harbour”"]), (True, [])])
def test_other_keys_see_only_the_changes_of_shared_watches(subscriber, is_private, expected):
    log_watch_change(subscriber.index, NOON, "ada", "Paused", subscriber.watch(owner="ada", is_private=is_private))
    assert read_log(subscriber.index, "bob") == expected


def test_revoking_a_key_lists_the_feeds_that_it_could_see(subscriber):
    subscriber.watch("with-feed", channels=("feed",))
    subscriber.watch("without-feed")
    assert [watch.name for watch in revoke_watches(subscriber.index, "ada").feeds] == ["with-feed"]


def test_revoking_a_key_leaves_the_shared_log_visible(subscriber):
    log_watch_change(subscriber.index, NOON, "ada", "Paused", subscriber.watch())
    revoke_watches(subscriber.index, "ada")
    assert read_log(subscriber.index, "bob") == ["Paused the watch “harbour”"]
