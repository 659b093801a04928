"""One bad thing stops only itself: a broken site, a broken edit of the settings, or an unexpected error."""

import os
import signal
import sys
from contextlib import closing

import pytest

from aggregator.config import project
from aggregator.crawl.discovery.site import Site
from aggregator.crawl.launch import build_plan
from aggregator.crawl.schedule.scheduler_state import load_state
from aggregator.crawl.schedule.timing.history import JobHistory
from aggregator.crawl.specs import checks
from aggregator.crawl.specs.loading import scan_sites
from aggregator.index import open_index
from aggregator.operations.health import check_health, load_incidents
from aggregator.operations.jobs.maintenance import run_job
from aggregator.operations.sites.catalogue import find_open_sites, list_sites, outlet_names
from aggregator.operations.sites.faults import find_faults
from tests.support.clock import NOON
from tests.support.forked import ROOT, ForkedProcess
from tests.support.mock_site import MockSite
from tests.support.pages import make_article
from tests.support.project import Project, wait_until
from tests.support.waiting import WAIT_LIMIT_S

SPEC = "from aggregator.spiders.base import NewsSpider\n\n\nclass Site(NewsSpider):\n    name = {name!r}\n    {line}\n"
BROKEN_FILES = {
    "syntax error": b'class Site:\n    name = "tattle\n',
    "missing import": b"import nowhere_at_all\n",
    "exception": b"raise ZeroDivisionError\n",
    "exit": b"import sys\nsys.exit(0)\n",
    "null bytes": bytes(40),
    "not UTF-8": 'title = "Café"\n'.encode("cp1252"),
    "merge conflict": b"<<<<<<< HEAD\n",
}
WRONG_VALUES = (
    "name = 5",
    "name = ['tattle']",
    "home = ('https://tattle.example/',)",
    "feeds = 5",
    "feeds = (5,)",
    "allow = ('(',)",
    "allow = '('",
)
BROKEN_FILES |= {line: SPEC.format(name="tattle", line=line).encode() for line in WRONG_VALUES}
WORKING_VALUES = (
    "feeds = ['https://tattle.example/feed']",
    "feeds = property(lambda self: ())",
    "allow = (__import__('re').compile('news'),)",
    "allowed_domains = None",
    "every = None",
    "max_age_days = 0.5",
    "feeds = None",
    "sections = ('news', 2026)",
    "language = ['en']",
    "country = ('US', 'CA')",
    "outlet = 24",
    "feed_title = ['Tattle']",
    "verified = True",
    "verified = __import__('datetime').date(2026, 1, 1)",
)


@pytest.fixture
def sites_dir(tmp_path, monkeypatch):
    folder = tmp_path / "isolated_sites"
    folder.mkdir()
    (folder / "__init__.py").touch()
    (folder / "glimmer.py").write_text(SPEC.format(name="glimmer", line=""))
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setattr(sys, "dont_write_bytecode", True)
    yield folder
    for name in [name for name in sys.modules if name.startswith(folder.name)]:
        del sys.modules[name]


@pytest.fixture
def config(config, sites_dir):
    return config.model_copy(update={"spider_modules": (sites_dir.name,), "every": {"tattle": "1h"}})


def list_open_incidents(index, config):
    check_health(index, NOON, find_open_sites(config, index), None, find_faults(config, index, NOON))
    return [incident.key for incident in load_incidents(index) if incident.is_open]


@pytest.mark.parametrize("source", BROKEN_FILES.values(), ids=BROKEN_FILES)
def test_a_site_that_breaks_while_a_process_runs_stops_only_itself_until_it_is_repaired(
    source, sites_dir, config, index
):
    path, working = sites_dir / "tattle.py", SPEC.format(name="tattle", line="")
    path.write_text(working)
    assert list(build_plan(config).sites) == ["glimmer", "tattle"]

    path.write_bytes(source)
    assert list(build_plan(config).sites) == ["glimmer"]
    assert list(outlet_names(config.spider_modules)) == ["glimmer"]
    assert list_open_incidents(index, config) == ["spec tattle"]

    path.write_text(working)
    assert list(build_plan(config).sites) == ["glimmer", "tattle"]
    assert list_open_incidents(index, config) == []


@pytest.mark.parametrize("line", WORKING_VALUES)
def test_an_unusual_value_that_works_is_accepted(line, sites_dir, config):
    (sites_dir / "tattle.py").write_text(SPEC.format(name="tattle", line=line))
    assert "tattle" in build_plan(config).sites
    assert "tattle" in outlet_names(config.spider_modules)
    assert len(list_sites(config.spider_modules, {"tattle": "2026-02-01"})) == 2


@pytest.mark.parametrize("name", checks.LISTS)
@pytest.mark.parametrize("value", ["'news'", "(text for text in ['news'])"])
def test_one_string_or_a_generator_stands_for_a_tuple(name, value, sites_dir, config):
    (sites_dir / "tattle.py").write_text(SPEC.format(name="tattle", line=f"{name} = {value}"))
    assert getattr(scan_sites(config.spider_modules).news_spiders["tattle"], name) == ("news",)


@pytest.mark.parametrize("line", ["every = 30", "every = 'often'", "max_age_days = 'a week'", "listing_depth = '2'"])
def test_an_invalid_interval_or_number_gets_a_warning_and_the_default(line, sites_dir, config, index, caplog):
    (sites_dir / "tattle.py").write_text(SPEC.format(name="tattle", line=line))
    spider = scan_sites(config.spider_modules).news_spiders["tattle"]
    assert (spider.max_age_days, spider.listing_depth) == (30, 0)
    assert build_plan(config.model_copy(update={"every": {}})).sites["tattle"] == ""
    assert list_open_incidents(index, config) == []
    assert caplog.text.count(f"has an invalid value ({line.split()[0]}") == 1


def test_any_true_value_of_closed_since_closes_a_site_without_an_incident(sites_dir, config, index):
    (sites_dir / "tattle.py").write_text(SPEC.format(name="tattle", line="closed_since = True"))
    assert list(build_plan(config).sites) == ["glimmer"]
    assert list_open_incidents(index, config) == []


def test_every_attribute_of_a_site_is_checked_unless_any_value_works():
    checked = {*checks.TEXTS, *checks.LISTS, *checks.NUMBERS, "every"}
    assert Site.__annotations__.keys() - checked == {"has_whole_feed", "needs_browser"}


def test_a_removed_site_leaves_the_plan_without_an_incident(sites_dir, config, index):
    (sites_dir / "tattle.py").write_text(SPEC.format(name="tattle", line=""))
    assert "tattle" in build_plan(config).sites
    (sites_dir / "tattle.py").unlink()
    assert list(build_plan(config).sites) == ["glimmer"]
    assert list_open_incidents(index, config) == []


def test_an_edited_interval_of_a_site_is_followed(sites_dir, config):
    assert build_plan(config).sites["glimmer"] == ""
    (sites_dir / "glimmer.py").write_text(SPEC.format(name="glimmer", line="every = '2h'"))
    assert build_plan(config).sites["glimmer"] == "2h"


def test_a_shipped_site_does_not_take_the_place_of_its_broken_replacement(sites_dir, config):
    (sites_dir / "tmz.py").write_text("class (\n")
    config = config.model_copy(update={"spider_modules": ("aggregator.spiders.tmz", sites_dir.name)})
    assert list(build_plan(config).sites) == ["glimmer"]


def test_an_unexpected_error_in_a_job_is_recorded_as_its_failure(index, config):
    result = run_job("alerts", index, config, lambda: NOON, jobs={"alerts": lambda *_: str(1 / 0)})
    assert result.is_failed
    assert "ZeroDivisionError" in JobHistory(index).get("alerts").error


@pytest.fixture
def site():
    with MockSite() as site:
        site.put("/story/lighthouse", make_article())
        site.add_feed("/feed", "/story/lighthouse")
        yield site


def test_one_crawl_of_all_sites_goes_on_without_those_that_cannot_start(tmp_path, site):
    folder = Project(tmp_path, site.address)
    feeds = (f"http://{site.address}/feed",)
    folder.add_site("working", feeds=feeds)
    folder.add_site("odd", feeds=feeds, custom_settings=5)
    folder.add_site("strict", feeds=feeds, custom_settings={"DOWNLOAD_DELAY": "slow"})
    (folder.sites_dir / "unsaved.py").write_text("class (\n")

    command = folder.start("crawl", "--due", "--format", "json")
    assert command.process.wait(WAIT_LIMIT_S) == 3

    assert len(folder.stories()) == 1
    assert "unsaved' cannot be imported" in " ".join(command.read_stderr().split())
    with closing(open_index(folder.index)) as index:
        records = JobHistory(index).all()
    assert [records[f"crawl {name}"].unfinished for name in ("working", "odd", "strict")] == [0, 1, 1]
    assert "DOWNLOAD_DELAY" in records["crawl strict"].error


@pytest.mark.timeout(600)
def test_the_jobs_of_a_scheduler_keep_the_last_good_settings_and_then_follow_an_edit(tmp_path, site):
    folder = tmp_path / "project"
    project.write(folder, ())
    spec = SPEC.format(name="glimmer", line=f"feeds = ('http://{site.address}/feed',)")
    (folder / "spiders" / "glimmer.py").write_text(spec)
    settings_file = folder / "settings" / "__init__.py"
    values = {"ALLOWED_PRIVATE_HOSTS": [site.address], "EVERY": {"glimmer": "1s"}, "JOBS": {}, "DOWNLOAD_DELAY": 0}
    values |= {"AUTOTHROTTLE_ENABLED": False, "READ_PROCESSES": 1, "CONTACT": "first@desk.example"}
    working = settings_file.read_text() + "".join(f"{name} = {value!r}\n" for name, value in values.items())
    settings_file.write_text(working)
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("AGGREGATOR_", "SCRAPY_"))}
    log_file = tmp_path / "log"

    def count_crawls():
        return log_file.read_text().count("crawl glimmer: 0 new")

    def count_failures():
        return log_file.read_text().count("failed with status")

    with log_file.open("wb") as log:
        scheduler = ForkedProcess(["run"], folder, environment | {"PYTHONPATH": str(ROOT)}, log, log)
    try:
        wait_until(lambda: "crawl glimmer: 1 new" in log_file.read_text())
        settings_file.write_text(f"{working}CONTACT = (\n")
        wait_until(lambda: "the last good ones stay" in log_file.read_text())
        before = count_crawls()
        wait_until(lambda: count_crawls() > before)
        # A job that was just starting when the file broke may have failed. No later one may.
        early_failures = count_failures()
        wait_until(lambda: count_crawls() > before + 1)
        settings_file.write_text(f"{working}CONTACT = 'second@desk.example'\n")
        wait_until(lambda: "use the new value of CONTACT" in log_file.read_text())
    finally:
        scheduler.send_signal(signal.SIGTERM)
        status = scheduler.wait(WAIT_LIMIT_S)

    assert status == 0
    assert count_failures() == early_failures <= 1
    with closing(open_index(f"embedded:{folder / 'var/index'}")) as index:
        assert load_state(index) is None  # it was stopped on purpose
