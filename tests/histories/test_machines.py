"""Another machine, a restored index or an outage repeats no news, and hides no loss."""

import json
import re
from datetime import UTC, datetime, timedelta

import pytest

from aggregator.digest import memory
from aggregator.operations.health.checks import list_gaps
from aggregator.operations.jobs import maintenance
from aggregator.watch import Watch, add_watch, list_watches
from aggregator.watch.skipping import skip_news
from aggregator.watch.store import pause_watch
from tests.support import inline_crawl
from tests.support.changing_outlet import ChangingOutlet
from tests.support.history import START, open_history

DAY = 24 * 60


@pytest.fixture
def history(tmp_path, small_gazetteer, long_digests):
    with open_history(tmp_path, ChangingOutlet()) as history:
        history.config = history.config.model_copy(update={"digest_to": (f"file:{history.folder}",)})
        yield history


def send_digests(history, machine):
    """Returns the posts of each digest that was ever sent."""
    config = history.config.model_copy(update={"digest_dir": history.folder / machine})
    maintenance.digest(history.index, config, datetime.now(UTC))
    digests = [json.loads(line)["digest"] for line in (history.folder / "digest.jsonl").read_text().splitlines()]
    events = ((*digest["events"], *digest["also"]) for digest in digests)
    return [[history.outlet.find_post(event.get("lead", event)["title"]) for event in day] for day in events]


@pytest.mark.parametrize("is_upgrade", [False, True])
def test_another_machine_sends_the_late_story_and_no_old_one(history, is_upgrade):
    first = history.outlet.publish()
    history.crawl(DAY + 5)
    send_digests(history, "first")
    if is_upgrade:
        for entry in history.index.list_entries(memory.KIND):
            history.index.delete_entry(memory.KIND, entry.key, entry.version)
        send_digests(history, "first")
    late = history.outlet.publish("Barnaby Thorne")
    late.published -= timedelta(hours=20)
    history.crawl(20)
    send_digests(history, "second")  # it writes its own file for that day
    history.wait(DAY)
    assert send_digests(history, "second") == [[first], [late]]


def test_the_memory_of_digests_holds_a_large_day_and_does_not_grow(index):
    digests, day = memory.DigestMemory(index, "series"), START.date()
    ids = {f"{number:060}": "shown" if number < 10 else "omitted" for number in range(3000)}
    digests.save(day, ids)
    assert digests.load(day) == ids
    later = day + timedelta(days=memory.MAX_DAYS)
    digests.save(later, {})
    digests.save(day, ids)
    assert (digests.load(day), digests.load(later)) == (None, {})


def test_a_restored_index_sends_only_what_the_lost_one_did_not(history):
    add_watch(history.index, Watch("paused", "site:quay", ("feed",), START))
    pause_watch(history.index, "paused")
    first = history.outlet.publish()
    history.crawl(5)
    with history.branch() as restored:
        history.outlet.publish("Barnaby Thorne")
        history.crawl(DAY)
        sent, failure = send_digests(history, "lost"), datetime.now(UTC)
        history.wait(60)
        during_outage = history.outlet.publish("Ines Calloway")
        inline_crawl.crawl(restored.config, history.outlet)
        restored.index.refresh()
        skip_news(restored.index, restored.config, failure, datetime.now(UTC))
        assert [alert.title for alert in restored.alerts()] == [first.title, during_outage.title]
        assert send_digests(restored, "digests") == sent
        history.wait(DAY)
        assert send_digests(restored, "digests") == [*sent, [during_outage]]
        assert [watch.is_paused for watch in list_watches(restored.index)] == [True, False]


def test_a_removal_during_the_outage_is_not_skipped(history):
    removed = history.outlet.publish()
    history.outlet.publish("Barnaby Thorne")
    history.crawl(5)
    failure = datetime.now(UTC)
    history.outlet.delete(removed)
    for _ in range(3):  # one 404 is not yet a removal
        history.wait(370)
        inline_crawl.crawl(history.config, history.outlet)
    assert history.stories(removed)[0].removed
    skip_news(history.index, history.config, failure, datetime.now(UTC))
    assert [alert.title for alert in history.alerts() if alert.is_update] == [removed.title]


def test_a_story_that_may_be_from_the_outage_is_not_skipped_with_its_days_digest(history):
    history.outlet.publish()
    history.crawl(5)
    history.wait(DAY + 120)
    failure = datetime.now(UTC)
    history.wait(60)
    late = history.outlet.publish("Barnaby Thorne")
    late.published, late.has_time = START, False
    inline_crawl.crawl(history.config, history.outlet)
    history.index.refresh()
    skip_news(history.index, history.config, failure, datetime.now(UTC))
    history.wait(DAY)
    assert send_digests(history, "digests") == [[late]]


@pytest.mark.parametrize("has_sitemap", [False, True])
def test_a_gap_that_no_source_fills_is_noted_for_a_week(history, monkeypatch, has_sitemap):
    if not has_sitemap:
        monkeypatch.setattr(inline_crawl.QuaySpider, "sitemaps", ())
    first = history.outlet.publish()
    history.crawl(5)
    for post in (first, history.outlet.publish()):
        history.outlet.drop_from_feed(post)
    history.outlet.publish()
    history.crawl(600)
    history.crawl()
    assert [site for site, *_ in list_gaps(history.index, datetime.now(UTC))] == ([] if has_sitemap else ["quay"])
    assert not [*list_gaps(history.index, datetime.now(UTC) + timedelta(days=7))]


@pytest.mark.slow
@pytest.mark.parametrize(("pause_days", "periods"), [(5, []), (12, [(1, 12)]), (40, [(1, 31), (32, 40), (1, 9)])])
def test_the_days_that_files_and_channels_skip_after_a_pause_are_named_once(history, caplog, pause_days, periods):
    first = history.outlet.publish()
    history.crawl(DAY + 5)
    send_digests(history, "first")
    history.wait(pause_days * DAY)
    second = history.outlet.publish("Barnaby Thorne")
    history.crawl(DAY + 5)
    for _ in range(2):
        assert send_digests(history, "first") == [[first], [second]]
    expected = [tuple(str(START.date() + timedelta(days=number)) for number in period) for period in periods]
    assert re.findall(r"`aggregator digest --since (\S+) --date (\S+)`", caplog.text) == expected


@pytest.mark.slow
def test_days_without_news_are_not_named_as_skipped(history, caplog, monkeypatch):
    for module in ("receivers", "delivery"):
        monkeypatch.setattr(f"aggregator.digest.{module}.MAX_BACKLOG", timedelta(days=1))
    for has_news in (True, False, False, False, True):
        if has_news:
            history.outlet.publish()
        history.crawl(DAY + 5)
        digests = send_digests(history, "first")
    assert len(digests) == 2
    assert "--since" not in caplog.text
