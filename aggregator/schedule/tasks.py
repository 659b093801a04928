"""Celery: each task is one job, which the worker runs in a child process, as `aggregator run` does."""

import json
import logging
import ssl
from typing import TYPE_CHECKING, Any

from aggregator.config import Config
from aggregator.errors import AggregatorError, BadSetting
from aggregator.schedule.forking import ForkServer
from aggregator.schedule.job import Job
from aggregator.schedule.queue import EXPIRY
from aggregator.schedule.runner import DRAIN_S, JobRunner

if TYPE_CHECKING:
    from celery import Celery

log = logging.getLogger(__name__)
TASK = "aggregator.do"
QUEUE = "aggregator"
HIGH_PRIORITY, LOW_PRIORITY = 0, 5  # Redis takes the lower number first
MAX_RETRIES = 5
FIRST_RETRY_S = 10.0  # it doubles each time
NOISY_LOGGERS = ("celery.worker.strategy", "celery.app.trace")  # they repeat what we log about each task
REDELIVERY_MARGIN_S = 60.0  # after a job's time limit, before the broker redelivers its task
CONNECT_TIMEOUT_S = 5.0
SOCKET_TIMEOUT_S = 30.0  # a worker blocks on Redis for at most a second at a time


class BrokerUnavailable(AggregatorError):
    """The queue cannot be reached."""


class Broker:
    """The sending side of the job queue."""

    def __init__(self, config: Config) -> None:
        self.app = create_celery_app(config)

    def send(self, job: Job) -> None:
        """Put a job into the queue. Raises BrokerUnavailable."""
        from kombu.exceptions import OperationalError

        priority = HIGH_PRIORITY if job.is_hot else LOW_PRIORITY
        try:
            self.app.send_task(
                TASK, (job.name,), priority=priority, expires=EXPIRY.total_seconds(), retry=False, ignore_result=True
            )
        except OperationalError as error:
            raise _unreachable(error) from error

    def waiting_jobs(self) -> set[str]:
        """The names of the jobs that no worker has taken yet. Raises BrokerUnavailable."""
        from kombu.exceptions import OperationalError

        with self.app.connection_for_write() as connection:
            try:
                connection.ensure_connection(max_retries=0)
                channel = connection.channel()
                keys = (QUEUE, f"{QUEUE}{channel.sep}{LOW_PRIORITY}")  # a Redis list for each priority
                payloads = [json.loads(item) for key in keys for item in channel.client.lrange(key, 0, -1)]
                tasks = [channel.Message(payload, channel=channel).decode() for payload in payloads]
            except (OperationalError, *connection.connection_errors, *connection.channel_errors) as error:
                raise _unreachable(error) from error
        return {job for arguments, *_ in tasks for job in arguments}


def _unreachable(error: Exception) -> BrokerUnavailable:
    return BrokerUnavailable(f"BROKER: the queue cannot be reached ({error}); is Redis up?")


def create_celery_app(config: Config) -> "Celery":
    """Raises BadSetting if BROKER is not a Redis URL, or Celery is not installed."""
    try:
        from celery import Celery
    except ImportError as error:
        raise BadSetting("BROKER: Celery is not installed; pip install 'celebrity-aggregator[cluster]'") from error
    if not config.broker.startswith(("redis://", "rediss://", "redis+socket://")):
        raise BadSetting("BROKER is not a Redis URL; set it to redis://HOST:6379/0, or set AGGREGATOR_BROKER")
    app = Celery("aggregator", broker=config.broker, set_as_current=False)
    if config.broker.startswith("rediss://") and "ssl_" not in config.broker:  # otherwise the URL sets them
        app.conf.broker_use_ssl = {"ssl_cert_reqs": ssl.CERT_REQUIRED, "ssl_check_hostname": True}
    app.conf.update(
        broker_connection_retry_on_startup=True,
        broker_connection_max_retries=None,
        broker_transport_options={
            "visibility_timeout": config.crawl_limit_s + DRAIN_S + REDELIVERY_MARGIN_S,
            "queue_order_strategy": "priority",
            "priority_steps": [HIGH_PRIORITY, LOW_PRIORITY],
            "socket_connect_timeout": CONNECT_TIMEOUT_S,
            "socket_timeout": SOCKET_TIMEOUT_S,
            "socket_keepalive": True,
            "health_check_interval": 10,
        },
        task_acks_late=True,
        task_default_queue=QUEUE,
        task_ignore_result=True,
        task_reject_on_worker_lost=True,
        worker_cancel_long_running_tasks_on_connection_loss=False,
        worker_concurrency=config.crawls_at_once,
        worker_hijack_root_logger=False,
        worker_pool="threads",  # a task only waits for its process, and the time limit applies to that
        worker_prefetch_multiplier=1,
        worker_redirect_stdouts=False,
        worker_send_task_events=True,  # for Flower
    )
    return app


def run_worker(config: Config, arguments: tuple[str, ...] = ()) -> None:
    """Run jobs from the queue until stopped. Running jobs then end within half a minute."""
    from celery.signals import worker_shutting_down

    app, runner = create_celery_app(config), JobRunner(config.crawl_limit_s, fork_server=ForkServer(config))

    def run_task(task: Any, job: str) -> None:
        result = runner.run(job)
        if result.is_normal or result.was_stopped:  # a job that was stopped is due again soon, for any worker
            log.info("%s: %s, in %.0f s", job, result.summary, result.took_s)
            return
        pause_s = FIRST_RETRY_S * 2**task.request.retries
        log.warning("%s: failed with status %d, retrying within %.0f s", job, result.status, pause_s)
        raise task.retry(countdown=pause_s, throw=False)

    def stop(**_: object) -> None:
        runner.stop()

    for name in NOISY_LOGGERS:
        logging.getLogger(name).setLevel(logging.WARNING)
    app.task(run_task, name=TASK, bind=True, max_retries=MAX_RETRIES)
    worker_shutting_down.connect(stop, weak=False)
    app.worker_main(["worker", "--loglevel", "INFO", "--without-mingle", "--without-gossip", *arguments])
