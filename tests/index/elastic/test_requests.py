"""A hosted server is far away, so it gets few requests and sends little. These tests count, and use no clock."""

import asyncio
from contextlib import closing
from datetime import timedelta
from types import SimpleNamespace

import pytest
from elastic_transport import Transport

from aggregator.config import Config
from aggregator.crawl.schedule.timing.plan import Plan
from aggregator.index import Search, open_index
from aggregator.index.query.nodes import Between, Exact, Not, all_of
from aggregator.runs import ProjectRun
from aggregator.utils.store.entries import update_entry
from tests.support.backends import put_and_group, temporary_server_index
from tests.support.inline_crawl import inline_workers
from tests.support.old_schemas import downgrade
from tests.support.stories import day, make_story

pytestmark = pytest.mark.elasticsearch


@pytest.fixture
def address(elasticsearch):
    with temporary_server_index(elasticsearch) as address:
        yield address


@pytest.fixture
def index(address):
    with closing(open_index(address, timeout_s=60)) as index:
        yield index


@pytest.fixture
def count_requests(monkeypatch):
    targets, perform = [], Transport.perform_request

    def record(self, method, target, **options):
        targets.append(target)
        return perform(self, method, target, **options)

    def count(function, *arguments, endpoint=""):
        targets.clear()
        function(*arguments)
        return sum(endpoint in target for target in targets)

    monkeypatch.setattr(Transport, "perform_request", record)
    return count


def test_updating_an_entry_takes_one_read_and_one_write(index, count_requests):
    assert count_requests(update_entry, index, "note", "key", lambda _: {"text": "first"}) == 2


def test_a_remembered_entry_does_not_overwrite_a_newer_one(index, address):
    index.put_entry("note", "key", {"text": "first"}, None)
    outdated = index.get_entry("note", "key")
    with closing(open_index(address)) as other:
        newer = other.put_entry("note", "key", {"text": "second"}, outdated.version)
    assert index.put_entry("note", "key", {"text": "third"}, outdated.version) is None
    assert index.get_entry("note", "key") == newer


def test_weeks_without_stories_cost_no_requests(index, count_requests):
    def add(days_apart):
        put_and_group(
            index,
            [make_story(f"{days_apart}-{n}", "Nova Vale sails", published=day(-n * days_apart)) for n in range(20)],
        )

    add(0)
    assert count_requests(add, 90) <= 1.5 * count_requests(add, 0.01)


@pytest.mark.usefixtures("small_gazetteer")
def test_sites_share_the_requests_that_start_and_end_their_crawls(address, tmp_path, count_requests):
    config = Config.load().model_copy(update={"index": address, "archive_dir": tmp_path, "index_timeout_s": 60})

    async def visit(run, sites):
        for site in sites:
            assert await run.acquire_site(site)
        await asyncio.gather(*(run.restore_pauses(site, None) for site in sites))
        for site in sites:
            crawler = SimpleNamespace(spidercls=type("Courier", (), {"name": site, "__doc__": "The Courier."}))
            run._holders.append(crawler)
            run.release_crawler(crawler, is_finished=True)

    def crawl(*sites):
        with inline_workers(config), ProjectRun(config) as run:
            asyncio.run(visit(run, sites))

    crawl("north", "south", "west")
    assert count_requests(crawl, "north", "south", "west") - count_requests(crawl, "north") <= 2 * 14
    assert count_requests(crawl, "north", endpoint="_refresh") <= 6


def test_polling_for_due_jobs_refreshes_nothing(index, count_requests):
    plan = Plan(Config.load(), {"north": "", "south": "10m"})
    assert plan.due(index, day(0))
    assert count_requests(plan.due, index, day(0), endpoint="_refresh") == 0


def test_headlines_come_without_text_unless_their_labels_need_it(index, address):
    stories = [
        make_story("a", "Nova Vale files for divorce", "It is over."),
        make_story("b", "A quiz", "Guess.", at=-1),
    ]
    put_and_group(index, stories)
    index.refresh()
    search = Search(sort="newest", headlines_only=True)
    assert [(hit.story.happenings, hit.story.body) for hit in index.search(search).hits] == [(("split",), ""), ((), "")]
    downgrade(address)
    assert index.search(search).hits == index.search(Search(sort="newest")).hits


def test_the_server_numbers_all_events_only_for_the_whole_of_a_long_period(index, monkeypatch):
    story = make_story("a", published=day(1))
    put_and_group(index, [story])
    bodies, perform = [], Transport.perform_request

    def record(self, method, target, **options):
        bodies.append(str(options.get("body")))
        return perform(self, method, target, **options)

    monkeypatch.setattr(Transport, "perform_request", record)
    year = Between(day(2) - timedelta(days=365), day(2))
    for query, numbers_all in (
        (all_of(year, Not(Exact("is", "removed"))), True),
        (all_of(year, Exact("site", story.site)), False),
        (Between(day(1), day(2)), False),
    ):
        assert [(row.stories, row.first) for row in index.top_values(query, "cluster", 10)] == [(1, day(1))]
        assert ("execution_hint" not in bodies[-1]) == numbers_all
