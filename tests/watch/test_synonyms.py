"""Alerts, digests and reports of a watch follow the project's own synonyms."""

import pytest

from aggregator.people import load
from aggregator.watch import WatchQueryParser
from aggregator.watch.digest_series import list_watch_digests
from aggregator.watch.report.sending import compose_report
from tests.support.durations import DAY, HOUR
from tests.support.newsroom import NOON
from tests.support.synonyms import use_synonyms
from tests.support.watches import make_digest_service, make_outlet_story, store_as_event

TITLE = "A bakery opens by the quay"


@pytest.fixture
def synonyms_file(subscriber, monkeypatch, tmp_path):
    store_as_event(subscriber.index, make_outlet_story("quay", title=TITLE))
    subscriber.index.refresh()
    return use_synonyms(monkeypatch, tmp_path, "rich => loaded => broke\nzeppelin => bakery")


def test_a_watch_follows_the_file_from_its_next_check_and_sends_a_story_once(subscriber, synonyms_file):
    subscriber.watch(query="airship")
    subscriber.check()
    assert subscriber.titles() == []
    synonyms_file.write_text("airship => bakery")
    subscriber.check(NOON + 2 * HOUR)
    subscriber.check(NOON + 3 * HOUR)
    assert subscriber.titles() == [[TITLE]]


@pytest.mark.usefixtures("synonyms_file")
def test_the_digest_of_a_watch_has_them(subscriber):
    subscriber.watch(query="zeppelin", pace="digest")
    (service,) = list_watch_digests(make_digest_service(subscriber))
    assert TITLE in repr(service.get_digest(NOON.date()))


@pytest.mark.usefixtures("synonyms_file")
def test_the_report_of_a_watch_has_them(subscriber):
    watch, now = subscriber.watch(query="zeppelin", pace="weekly"), NOON + 3 * DAY
    index, config = subscriber.index, subscriber.config
    query = WatchQueryParser.from_config(config, now, index).parse_watch(watch)
    assert TITLE in repr(compose_report(index, load(config.people_file), config, watch, query.node, now.date(), now))
