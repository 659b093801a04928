from dataclasses import replace
from datetime import timedelta

import pytest

from aggregator.errors import BadInput, UnknownWatch
from aggregator.index import Index
from aggregator.watch import (
    Watch,
    add_watch,
    get_secret,
    get_watch,
    list_watches,
    pause_watch,
    remove_watch,
    resume_watch,
    update_watch,
)
from aggregator.watch.store import ALERT_KIND, WATCH_KIND
from tests.newsroom import NOON

WATCH = Watch("harbour", "bakery", ("mail:ada@example.org", "feed"), NOON, "hourly", "22:00-07:00", "Europe/London")


def test_a_watch_is_kept_as_it_is_and_listed_by_name(index: Index) -> None:
    add_watch(index, WATCH)
    add_watch(index, replace(WATCH, name="a-boat"))
    assert get_watch(index, "harbour") == WATCH
    assert [watch.name for watch in list_watches(index)] == ["a-boat", "harbour"]


def test_a_watch_has_a_secret_of_its_own_that_is_no_part_of_it(index: Index) -> None:
    made = add_watch(index, WATCH)
    assert made.startswith("whsec_")
    assert get_secret(index, "harbour") == made != add_watch(index, replace(WATCH, name="other"))
    assert made not in repr(get_watch(index, "harbour"))


def test_a_name_is_taken_once_and_a_malformed_watch_not_kept(index: Index) -> None:
    add_watch(index, WATCH)
    with pytest.raises(BadInput, match="already"):
        add_watch(index, WATCH)
    with pytest.raises(BadInput, match="invalid watch name"):
        add_watch(index, replace(WATCH, name="Not This"))
    assert len(list_watches(index)) == 1


def test_a_change_keeps_the_name_and_the_secret(index: Index) -> None:
    made = add_watch(index, WATCH)
    changed = update_watch(index, "harbour", lambda one: replace(one, name="x", pace="daily"))
    assert changed == replace(WATCH, pace="daily") == get_watch(index, "harbour")
    assert get_secret(index, "harbour") == made
    with pytest.raises(BadInput, match="unknown pace"):
        update_watch(index, "harbour", lambda one: replace(one, pace="never"))  # type: ignore[arg-type]
    assert get_watch(index, "harbour") == changed


def test_a_change_by_somebody_else_meanwhile_is_not_lost(index: Index) -> None:
    add_watch(index, WATCH)
    meanwhile = iter([True])

    def slow(watch: Watch) -> Watch:
        if next(meanwhile, False):
            update_watch(index, "harbour", lambda one: replace(one, query="lighthouse"))
        return replace(watch, pace="daily")

    assert update_watch(index, "harbour", slow) == replace(WATCH, query="lighthouse", pace="daily")


def test_a_paused_watch_goes_on_without_what_it_missed(index: Index) -> None:
    add_watch(index, WATCH)
    later = NOON + timedelta(days=1)
    assert resume_watch(index, "harbour", later).since == NOON  # it was not paused
    assert pause_watch(index, "harbour").is_paused
    assert resume_watch(index, "harbour", later) == replace(WATCH, since=later)


def test_a_watch_is_removed_with_all_that_it_told(index: Index) -> None:
    add_watch(index, WATCH)
    for key in ("harbour", "harbour/01", "harbour-two", "harbour-two/01"):
        index.put_entry(ALERT_KIND, key, {}, None)
    remove_watch(index, "harbour")
    assert index.list_entries(WATCH_KIND) == ()
    assert [entry.key for entry in index.list_entries(ALERT_KIND)] == ["harbour-two", "harbour-two/01"]


def test_an_unknown_watch_is_told(index: Index) -> None:
    for ask in (get_watch, get_secret, pause_watch, remove_watch):
        with pytest.raises(UnknownWatch, match="no watch 'nobody'"):
            ask(index, "nobody")
