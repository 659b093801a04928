"""The Celery app and the connection to its broker."""

import ssl
import sys
from contextlib import ExitStack
from pathlib import Path

import pytest

import settings
from aggregator.config import Config
from aggregator.errors import BadSetting
from aggregator.schedule.job import Job
from aggregator.schedule.tasks import Broker, BrokerUnavailable, create_celery_app
from tests.support.clock import NOON
from tests.support.ports import find_free_ports
from tests.support.redis_broker import start_redis


def with_broker(config: Config, broker: str) -> Config:
    return config.model_copy(update={"broker": broker})


@pytest.mark.parametrize("broker", ["", "amqp://guest@127.0.0.1", "127.0.0.1:6379", "memory://"])
def test_a_broker_other_than_redis_is_rejected_with_an_example(config: Config, broker: str) -> None:
    with pytest.raises(BadSetting, match="BROKER is not a Redis URL; set it to redis://HOST:6379/0"):
        create_celery_app(with_broker(config, broker))


def test_without_celery_the_error_says_what_to_install(config: Config, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(sys.modules, "celery", None)
    with pytest.raises(BadSetting, match=r"pip install 'celebrity-aggregator\[cluster\]'"):
        create_celery_app(with_broker(config, "redis://127.0.0.1"))


def test_the_error_for_an_unreachable_broker_hides_the_password(config: Config) -> None:
    broker = Broker(with_broker(config, f"redis://:hush-hush@127.0.0.1:{find_free_ports(1)}/0"))
    with pytest.raises(BrokerUnavailable, match="is Redis up") as error:
        broker.send(Job("crawl quill", NOON))
    assert "hush" not in str(error.value)
    with pytest.raises(BrokerUnavailable, match="is Redis up"):
        broker.waiting_jobs()


def test_the_waiting_jobs_of_both_priorities_are_listed(config: Config, tmp_path: Path) -> None:
    with ExitStack() as stack:
        broker = Broker(with_broker(config, start_redis(stack, tmp_path).url))
        stack.callback(broker.app.close)
        assert broker.waiting_jobs() == set()
        broker.send(Job("crawl quill", NOON, is_hot=True))
        broker.send(Job("alerts", NOON))
        assert broker.waiting_jobs() == {"crawl quill", "alerts"}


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


def test_the_error_for_an_invalid_broker_setting_hides_the_password(config: Config) -> None:
    assert "hush" not in repr(with_broker(config, "redis://:hush-hush@127.0.0.1/0"))
    with pytest.raises(BadSetting) as error:
        Config.load({**_get_project_settings(), "BROKER": ["redis://:hush-hush@127.0.0.1/0"]})
    assert "hush" not in str(error.value)


def _get_project_settings() -> dict[str, object]:
    return {name: value for name, value in vars(settings).items() if name.isupper()}
