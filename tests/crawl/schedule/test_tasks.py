"""The Celery app and the connection to its broker."""

import signal
import ssl
import sys
from contextlib import ExitStack
from pathlib import Path
from unittest.mock import Mock

import pytest
from redis import Redis

import settings
from aggregator.config import Config
from aggregator.crawl.schedule import tasks
from aggregator.crawl.schedule.job import Job
from aggregator.crawl.schedule.tasks import Broker, BrokerUnavailable, create_celery_app, describe_worker_problem
from aggregator.errors import BadSetting
from tests.support.clock import NOON
from tests.support.mock_site import MockSite
from tests.support.ports import find_free_ports
from tests.support.project import Project, wait_until
from tests.support.redis_broker import start_redis
from tests.support.waiting import WAIT_LIMIT_S


def with_broker(config: Config, broker: str) -> Config:
    return config.model_copy(update={"broker": broker})


@pytest.mark.parametrize("broker", ["", "amqp://guest@127.0.0.1", "127.0.0.1:6379", "memory://"])
def test_a_broker_other_than_redis_is_rejected_with_an_example(config: Config, broker: str) -> None:
    with pytest.raises(BadSetting, match="BROKER is not a Redis URL; set it to redis://HOST:6379/0"):
        create_celery_app(with_broker(config, broker))


def test_without_celery_the_error_says_what_to_install(config: Config, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(sys.modules, "celery", None)
    monkeypatch.delitem(sys.modules, "aggregator.crawl.schedule.celery_app", raising=False)
    with pytest.raises(BadSetting, match=r"pip install 'celebrity-aggregator\[cluster\]'"):
        create_celery_app(with_broker(config, "redis://127.0.0.1"))


def test_the_error_for_an_unreachable_broker_hides_the_password(config: Config) -> None:
    broker = Broker(with_broker(config, f"redis://:hush-hush@127.0.0.1:{find_free_ports(1)}/0"))
    with pytest.raises(BrokerUnavailable, match="is Redis up") as error:
        broker.send(Job("crawl quill", NOON))
    assert "hush" not in str(error.value)
    with pytest.raises(BrokerUnavailable, match="is Redis up"):
        broker.waiting_jobs()


def test_the_waiting_jobs_of_all_priorities_are_listed(config: Config, tmp_path: Path) -> None:
    with ExitStack() as stack:
        broker = Broker(with_broker(config, start_redis(stack, tmp_path).url))
        stack.callback(broker.app.close)
        assert broker.waiting_jobs() == set()
        broker.send(Job("crawl quill", NOON, is_hot=True))
        broker.send(Job("alerts", NOON))
        broker.send(Job("digest", NOON))
        assert broker.waiting_jobs() == {"crawl quill", "alerts", "digest"}


def test_a_task_is_acknowledged_late_and_outlives_its_job(config: Config) -> None:
    conf = create_celery_app(with_broker(config, "redis://:hush-hush@127.0.0.1/0")).conf
    assert conf.task_acks_late
    assert conf.task_reject_on_worker_lost
    assert conf.worker_prefetch_multiplier == 1
    assert conf.broker_transport_options["visibility_timeout"] > config.crawl_limit_s


def test_redis_over_tls_verifies_the_certificate_and_has_a_timeout(config: Config) -> None:
    with create_celery_app(with_broker(config, "rediss://redis.example/0")).connection_for_write() as connection:
        ssl_options = connection.ssl
    assert ssl_options["ssl_cert_reqs"] == ssl.CERT_REQUIRED
    assert ssl_options["ssl_check_hostname"] is True
    conf = create_celery_app(with_broker(config, "rediss://redis.example/0?ssl_ca_certs=/ca.pem")).conf
    assert not conf.broker_use_ssl
    assert conf.broker_transport_options["socket_timeout"] == 30
    assert conf.broker_transport_options["socket_connect_timeout"] == 5


def test_the_error_for_an_invalid_broker_setting_hides_the_password(config: Config) -> None:
    assert "hush" not in repr(with_broker(config, "redis://:hush-hush@127.0.0.1/0"))
    with pytest.raises(BadSetting) as error:
        Config.load({**_get_project_settings(), "BROKER": ["redis://:hush-hush@127.0.0.1/0"]})
    assert "hush" not in str(error.value)


@pytest.mark.parametrize(
    ("offsets_s", "problem"),
    [
        ({}, "No worker answers"),
        ({"a": 2.0, "b": 7200.0}, "b is 120 minutes ahead of"),
        ({"a": -600.0}, "behind"),
        ({"a": 45.0}, "a is 45 seconds ahead of this machine's"),
        ({"a": 20.0, "b": -20.0}, "a is 40 seconds ahead of that of the worker b"),
    ],
)
def test_a_missing_worker_or_a_wrong_clock_is_named(offsets_s, problem):
    assert problem in describe_worker_problem(offsets_s)


def test_doctor_checks_the_broker(tmp_path):
    broker = f"redis://:hush-hush@127.0.0.1:{find_free_ports(1)}/0"
    result = Project(tmp_path).run("doctor", BROKER=broker)
    assert "bad broker BROKER: the queue cannot be reached" in " ".join(result.out.split())
    assert "hush" not in result.out


@pytest.mark.timeout(600)
def test_a_worker_waits_while_redis_refuses_writes_and_then_resumes(config, tmp_path):
    with ExitStack() as stack:
        redis = start_redis(stack, tmp_path, persistent=False)
        client = stack.enter_context(Redis.from_url(redis.url))
        broker = Broker(with_broker(config, redis.url))
        stack.callback(broker.app.close)
        assert "No worker answers" in broker.find_problem()
        worker = Project(tmp_path).start("worker", BROKER=redis.url)
        stack.callback(worker.process.wait, WAIT_LIMIT_S)
        stack.callback(worker.process.send_signal, signal.SIGTERM)
        wait_until(lambda: broker.find_problem() == "")

        client.replicaof("127.0.0.1", find_free_ports(1))
        wait_until(lambda: "This worker waits" in worker.read_stderr())
        assert "Redis refuses writes" in broker.find_problem()
        with pytest.raises(BrokerUnavailable, match="Redis refuses writes"):
            broker.send(Job("alerts", NOON))
        client.replicaof("no", "one")
        client.config_set("maxmemory", 1)
        with pytest.raises(BrokerUnavailable, match="Redis refuses writes"):
            broker.send(Job("alerts", NOON))
        client.config_set("maxmemory", 0)

        broker.send(Job("alerts", NOON))
        wait_until(lambda: "alerts: 0 watches" in worker.read_stderr())
        assert "Frequent restarts" not in worker.read_stderr()
    assert worker.process.poll() == 0


def test_a_crawl_that_waits_for_a_long_delay_leaves_its_worker_free(config, tmp_path):
    with ExitStack() as stack:
        redis = start_redis(stack, tmp_path, persistent=False)
        site = stack.enter_context(MockSite())
        site.put("/robots.txt", "User-agent: *\nCrawl-delay: 600")
        project = Project(tmp_path, site.address)
        project.add_site("quay", feeds=(site.add_feed("/feed"),))
        broker = Broker(with_broker(config, redis.url))
        stack.callback(broker.app.close)
        worker = project.start("worker", BROKER=redis.url, CRAWLS_AT_ONCE="1")
        stack.callback(worker.process.wait, WAIT_LIMIT_S)
        stack.callback(worker.process.send_signal, signal.SIGTERM)
        broker.send(Job("crawl quay", NOON))
        wait_until(lambda: site.requests)
        broker.send(Job("alerts", NOON))
        wait_until(lambda: "alerts: 0 watches" in worker.read_stderr())
        assert "crawl quay: " not in worker.read_stderr()
    assert "crawl quay: " in worker.read_stderr()
    assert worker.process.poll() == 0


def test_a_worker_that_gives_up_exits_with_an_error(tmp_path):
    with ExitStack() as stack:
        redis = start_redis(stack, tmp_path, persistent=False)
        worker = Project(tmp_path).start("worker", BROKER=f"{redis.url}?no_such_option=1")
        stack.callback(worker.process.kill)
        assert worker.process.wait(WAIT_LIMIT_S) == 1


def _get_project_settings() -> dict[str, object]:
    return {name: value for name, value in vars(settings).items() if name.isupper()}


def test_a_worker_runs_its_jobs_with_the_time_limit_of_the_settings(
    config: Config, monkeypatch: pytest.MonkeyPatch
) -> None:
    runner_class = Mock(side_effect=InterruptedError)  # stops the worker before it sets this process's signals
    monkeypatch.setattr(tasks, "JobRunner", runner_class)
    monkeypatch.setattr(tasks, "create_celery_app", Mock())
    with pytest.raises(InterruptedError):
        tasks.run_worker(config.model_copy(update={"crawl_limit_s": 77}))
    assert runner_class.call_args.args == (77,)


@pytest.mark.parametrize("variable", ["CELERY_BROKER_URL", "CELERY_BROKER_READ_URL", "CELERY_BROKER_WRITE_URL"])
def test_celerys_own_variables_do_not_replace_the_broker(config, monkeypatch, variable):
    monkeypatch.setenv(variable, "redis://other.example/1")
    app = create_celery_app(with_broker(config, "redis://ours.example/0"))
    connections = (app.connection_for_read(), app.connection_for_write(), app.connection())
    assert {connection.hostname for connection in connections} == {"ours.example"}


def test_a_worker_says_once_that_redis_refuses_its_channels_and_then_resumes(config, tmp_path):
    with ExitStack() as stack:
        redis = start_redis(stack, tmp_path, persistent=False)
        client = stack.enter_context(Redis.from_url(redis.url))
        client.execute_command("ACL", "SETUSER", "default", "resetchannels")
        worker = Project(tmp_path).start("worker", BROKER=redis.url)
        stack.callback(worker.process.wait, WAIT_LIMIT_S)
        stack.callback(worker.process.send_signal, signal.SIGTERM)
        wait_until(lambda: sum(entry["count"] for entry in client.acl_log()) >= 3)
        client.execute_command("ACL", "SETUSER", "default", "allchannels")
        broker = Broker(with_broker(config, redis.url))
        stack.callback(broker.app.close)
        broker.send(Job("alerts", NOON))
        wait_until(lambda: "alerts: 0 watches" in worker.read_stderr())
        assert worker.read_stderr().count("Redis refuses") == 1
        assert worker.read_stderr().count(" WARNING ") == 2  # the other is Celery's "Connection to broker lost"
