from dataclasses import replace
from datetime import timedelta

import pytest

from aggregator.errors import BadInput, UnknownWatch
from aggregator.index import Index
from aggregator.utils.store.entries import ALERT_KIND
from aggregator.watch import (
    Watch,
    add_watch,
    get_watch,
    list_watches,
    pause_watch,
    remove_watch,
    resume_watch,
    signing_keys,
    update_watch,
)
from aggregator.watch.store import WATCH_KIND, get_feed_secret
from tests.support.newsroom import NOON

WATCH = Watch("harbour", "bakery", ("mail:ada@example.org", "feed"), NOON, "hourly", "22:00-07:00", "Europe/London")


def test_watches_are_stored_unchanged_and_listed_by_name(index: Index) -> None:
    add_watch(index, WATCH)
    add_watch(index, replace(WATCH, name="a-boat"))
    assert get_watch(index, "harbour") == WATCH
    assert [watch.name for watch in list_watches(index)] == ["a-boat", "harbour"]


def test_each_watch_has_its_own_secret_that_its_repr_does_not_show(index: Index) -> None:
    secret = add_watch(index, WATCH)
    assert secret.startswith("whsec_")
    assert get_feed_secret(index, "harbour") == secret
    assert add_watch(index, replace(WATCH, name="other")) != secret
    assert secret not in repr(get_watch(index, "harbour"))


def test_a_duplicate_or_invalid_name_is_rejected(index: Index) -> None:
    add_watch(index, WATCH)
    with pytest.raises(BadInput, match="already"):
        add_watch(index, WATCH)
    with pytest.raises(BadInput, match="invalid watch name"):
        add_watch(index, replace(WATCH, name="Not This"))
    assert len(list_watches(index)) == 1


def test_an_update_keeps_the_name_and_the_secret(index: Index) -> None:
    secret = add_watch(index, WATCH)
    updated_watch = update_watch(index, "harbour", lambda watch: replace(watch, name="x", pace="daily"))
    assert updated_watch == replace(WATCH, pace="daily")
    assert get_watch(index, "harbour") == updated_watch
    assert get_feed_secret(index, "harbour") == secret
    with pytest.raises(BadInput, match="unknown pace"):
        update_watch(index, "harbour", lambda watch: replace(watch, pace="never"))  # type: ignore[arg-type]
    assert get_watch(index, "harbour") == updated_watch


def test_a_concurrent_update_is_not_lost(index: Index) -> None:
    add_watch(index, WATCH)
    is_first_call = iter([True])

    def update_with_conflict(watch: Watch) -> Watch:
        if next(is_first_call, False):
            update_watch(index, "harbour", lambda stored: replace(stored, query="lighthouse"))
        return replace(watch, pace="daily")

    assert update_watch(index, "harbour", update_with_conflict) == replace(WATCH, query="lighthouse", pace="daily")


def test_a_resumed_watch_skips_what_it_missed(index: Index) -> None:
    add_watch(index, WATCH)
    later = NOON + timedelta(days=1)
    assert resume_watch(index, "harbour", later).since == NOON  # it was not paused
    assert pause_watch(index, "harbour").is_paused
    assert resume_watch(index, "harbour", later) == replace(WATCH, since=later)


def test_removing_a_watch_deletes_its_alerts(index: Index) -> None:
    add_watch(index, WATCH)
    for key in ("harbour", "harbour/01", "harbour-two", "harbour-two/01"):
        index.put_entry(ALERT_KIND, key, {}, None)
    remove_watch(index, "harbour")
    assert index.list_entries(WATCH_KIND) == ()
    assert [entry.key for entry in index.list_entries(ALERT_KIND)] == ["harbour-two", "harbour-two/01"]


def test_an_unknown_watch_raises_an_error(index: Index) -> None:
    for function in (get_watch, get_feed_secret, pause_watch, remove_watch):
        with pytest.raises(UnknownWatch, match="no watch 'nobody'"):
            function(index, "nobody")


def test_the_number_of_watches_is_limited(index: Index) -> None:
    for number in range(499):
        index.put_entry(WATCH_KIND, f"watch-{number}", {}, None)  # `add_watch` would list all entries each time
    add_watch(index, WATCH)
    with pytest.raises(BadInput, match="limit of 500 watches"):
        add_watch(index, replace(WATCH, name="second"))


def test_the_first_webhook_signs_with_the_secret_even_after_other_channels(index: Index) -> None:
    url = "https://hooks.example/first"
    secret = add_watch(index, replace(WATCH, channels=("feed", url)))
    assert signing_keys(index, "harbour")(url) == secret


def test_a_removal_that_conflicts_with_another_write_is_retried(index: Index, monkeypatch: pytest.MonkeyPatch) -> None:
    add_watch(index, WATCH)
    monkeypatch.setattr(index, "delete_entry", lambda *_: monkeypatch.undo())
    remove_watch(index, "harbour")
    assert list_watches(index) == ()
