"""Scheduled crawls are forked from a server that has loaded the program."""

import signal
import socket
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import psutil
import pytest

from aggregator.config import Config
from aggregator.crawl.schedule.forking import ForkServer
from aggregator.crawl.schedule.runner import JobRunner
from tests.support.mock_site import MockSite
from tests.support.pages import make_article
from tests.support.project import Project, wait_until

pytestmark = pytest.mark.usefixtures("small_gazetteer_in_commands")
LIMIT_S = 120
HANGING_SPIDER = """
import os, pathlib, signal, threading
signal.signal(signal.SIGTERM, signal.{on_sigterm})
pathlib.Path(__file__).with_name("pid.tmp").write_text(str(os.getpid()))
pathlib.Path(__file__).with_name("pid.tmp").rename(pathlib.Path(__file__).with_name("pid"))
threading.Event().wait()
"""


@pytest.fixture
def site():
    with MockSite() as site:
        site.put("/story/lighthouse", make_article())
        yield site


@pytest.fixture
def project(tmp_path, site, monkeypatch):
    project = Project(tmp_path, site.address)
    project.add_site("first", feeds=(site.add_feed("/feed", "/story/lighthouse"),))
    for name, value in project.environment(PEOPLE_FILE=str(tmp_path / "people.toml")).items():
        monkeypatch.setenv(name, value)
    return project


@pytest.fixture
def server(project):
    with closing(ForkServer(Config.load())) as server:
        yield server


def is_server(process):
    try:
        return "fork_server" in " ".join(process.cmdline())
    except psutil.NoSuchProcess:  # a child of an earlier test has ended since it was listed, or is a zombie
        return False


def find_server_process():
    [process] = filter(is_server, psutil.Process().children())
    return process


def has_exited(process):
    try:
        return process.status() == psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return True


def add_hanging_spider(project, on_sigterm="SIG_DFL"):
    (project.sites_dir / "hanging.py").write_text(HANGING_SPIDER.format(on_sigterm=on_sigterm))


def wait_for_hanging_crawl(project):
    pid_file = project.sites_dir / "pid"
    wait_until(pid_file.exists, LIMIT_S)
    return psutil.Process(int(pid_file.read_text()))


def test_one_server_runs_several_crawls_and_each_sees_the_current_spiders(project, server, site):
    runner = JobRunner(LIMIT_S, fork_server=server)
    assert runner.run("crawl first").summary.startswith("1 new")
    process = find_server_process()
    assert runner.run("crawl second").status == 1

    project.add_site("second", feeds=(site.add_feed("/other-feed"),))

    assert runner.run("crawl second").is_normal
    assert site.statuses("/other-feed") == [200]
    assert find_server_process() == process


def test_a_crawl_tags_people_who_were_added_after_the_server_started(project, server, tmp_path):
    runner = JobRunner(LIMIT_S, fork_server=server)
    runner.run("crawl unknown")

    (tmp_path / "people.toml").write_text('[[person]]\nname = "Mira Solano"\n')
    runner.run("crawl first")

    [story] = project.stories().values()
    assert [person.name for person in story.people] == ["Mira Solano"]


def test_other_jobs_are_forked_too(server):
    assert JobRunner(LIMIT_S, fork_server=server).run("alerts").summary.startswith("0 watches")
    assert find_server_process().is_running()


def test_a_server_that_has_died_is_replaced(server):
    runner = JobRunner(LIMIT_S, fork_server=server)
    runner.run("crawl unknown")
    process = find_server_process()
    process.kill()
    wait_until(lambda: has_exited(process), LIMIT_S)

    assert runner.run("crawl first").is_normal


def test_a_crawl_that_ignores_sigterm_is_killed_with_its_workers(project, server):
    add_hanging_spider(project, on_sigterm="SIG_IGN")
    runner = JobRunner(LIMIT_S, drain_s=0.1, fork_server=server)
    with ThreadPoolExecutor(1) as pool:
        future = pool.submit(runner.run, "crawl first")
        crawl = wait_for_hanging_crawl(project)
        workers = crawl.children()
        runner.stop()

    assert future.result().was_stopped
    assert len(workers) == 2
    wait_until(lambda: all(map(has_exited, [crawl, *workers])), LIMIT_S)


def test_a_crawl_that_crashes_reports_its_signal_and_leaves_no_workers(project, server):
    add_hanging_spider(project)
    with ThreadPoolExecutor(1) as pool:
        future = pool.submit(JobRunner(LIMIT_S, fork_server=server).run, "crawl first")
        crawl = wait_for_hanging_crawl(project)
        workers = crawl.children()
        crawl.send_signal(signal.SIGUSR1)

    assert future.result().status == -signal.SIGUSR1
    wait_until(lambda: all(map(has_exited, workers)), LIMIT_S)


def test_a_job_may_start_while_celery_has_set_a_default_timeout(project, server):
    socket.setdefaulttimeout(5)
    try:
        result = JobRunner(LIMIT_S, fork_server=server).run("crawl first")
    finally:
        socket.setdefaulttimeout(None)
    assert result.summary.startswith("1 new")
