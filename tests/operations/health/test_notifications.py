"""One notification is sent when an incident opens, and one when it is resolved."""

import json
import socket
from collections import Counter
from datetime import timedelta
from email import message_from_bytes
from pathlib import Path
from typing import Any

import pytest
from aiosmtpd.controller import Controller
from aiosmtpd.smtp import SMTP, Envelope, Session

from aggregator.channels.message import NotDelivered
from aggregator.config import Config
from aggregator.errors import BadSetting
from aggregator.index import Index
from aggregator.operations.health import check_and_notify, check_health, send_notifications
from aggregator.operations.health.notifications import build_notification
from aggregator.pipeline.stats.counts import CrawlCounts
from tests.support.site_health import HEALTHY, NOW, make_failing_crawl, record_crawls

HOUR = timedelta(hours=1)


@pytest.fixture
def config(tmp_path: Path) -> Config:
    return Config.load().model_copy(update={"health_channel": f"file:{tmp_path / 'notifications'}"})


def read_notifications(config: Config) -> list[dict[str, Any]]:
    path = Path(config.health_channel.removeprefix("file:")) / "health.jsonl"
    return [json.loads(line) for line in path.read_text().splitlines()] if path.exists() else []


def test_opening_and_resolving_are_each_notified_once(index: Index, config: Config) -> None:
    record_crawls(index, make_failing_crawl("tls"), make_failing_crawl("tls"))
    for hours in range(3):
        check_and_notify(index, config, NOW + hours * HOUR)
    record_crawls(index, HEALTHY)
    for hours in range(3, 6):
        check_and_notify(index, config, NOW + hours * HOUR)
    opened, resolved = read_notifications(config)
    assert opened["subject"] == "quaystreet: certificate incident opened"
    assert opened["incidents"][0]["cause"] == "certificate"
    assert resolved["subject"] == "quaystreet: certificate incident resolved"
    assert opened["id"] != resolved["id"]


def test_incidents_that_open_together_share_one_notification(index: Index, config: Config) -> None:
    for site in ("a", "b", "c"):
        record_crawls(index, make_failing_crawl("robots"), make_failing_crawl("robots"), site=site)
    check_and_notify(index, config, NOW)
    (notification,) = read_notifications(config)
    assert notification["subject"] == "a: robots incident opened, and 2 more"
    assert [incident["site"] for incident in notification["incidents"]] == ["a", "b", "c"]


def notify_of_failed_sources(index: Index, reason: str) -> str:
    """Return the text of the notification after three crawls in which all sources have failed for a reason."""
    record_crawls(index, *[CrawlCounts(discovery_failed=Counter([reason]))] * 3)
    return build_notification(check_health(index, NOW).opened).text


@pytest.mark.parametrize(
    ("reason", "words"), [("http 503", "http 503"), ("robots unreachable", "an error status for robots.txt")]
)
def test_a_server_error_is_not_blamed_on_changed_urls(index: Index, reason: str, words: str) -> None:
    text = notify_of_failed_sources(index, reason)
    assert f"its server is overloaded or down: {words}. What to do: only the outlet can repair it" in text
    assert "URLs" not in text


def test_a_source_that_is_gone_may_have_a_new_url(index: Index) -> None:
    assert "http 404. What to do: its URLs may have changed" in notify_of_failed_sources(index, "http 404")


@pytest.mark.parametrize("reason", ["http 503", "http 404"])
def test_the_command_in_a_notification_names_the_site(index: Index, reason: str) -> None:
    assert "`aggregator sites check quaystreet`" in notify_of_failed_sources(index, reason)


def test_a_failed_notification_is_retried_with_its_original_time(index: Index, config: Config, tmp_path: Path) -> None:
    record_crawls(index, make_failing_crawl("tls"), make_failing_crawl("tls"))
    check_health(index, NOW)
    (tmp_path / "notifications").write_text("in the way")
    with pytest.raises(NotDelivered):
        send_notifications(index, config, NOW)
    (tmp_path / "notifications").unlink()
    assert send_notifications(index, config, NOW + HOUR) == 1
    assert send_notifications(index, config, NOW + HOUR) == 0
    assert read_notifications(config)[0]["at"] == NOW.isoformat()


def test_an_incident_resolved_before_its_notification_is_not_sent(index: Index, config: Config) -> None:
    record_crawls(index, make_failing_crawl("tls"), make_failing_crawl("tls"))
    check_health(index, NOW)
    record_crawls(index, HEALTHY)
    check_health(index, NOW + HOUR)
    assert send_notifications(index, config, NOW + HOUR) == 0


def test_notifications_wait_until_a_channel_is_configured(index: Index, config: Config) -> None:
    record_crawls(index, make_failing_crawl("tls"), make_failing_crawl("tls"))
    check_and_notify(index, config.model_copy(update={"health_channel": ""}), NOW)
    assert send_notifications(index, config, NOW) == 1


@pytest.mark.parametrize("channel", ["ada@", "https://hooks.example/x", "feed"])
def test_an_invalid_channel_raises_bad_setting(index: Index, config: Config, channel: str) -> None:
    record_crawls(index, make_failing_crawl("tls"), make_failing_crawl("tls"))
    check_health(index, NOW)
    with pytest.raises(BadSetting, match="HEALTH_CHANNEL: "):
        send_notifications(index, config.model_copy(update={"health_channel": channel}), NOW)


class RecordingMailHandler:
    """An aiosmtpd handler that stores the messages it receives."""

    def __init__(self) -> None:
        self.mails: list[bytes] = []

    async def handle_DATA(self, server: SMTP, session: Session, envelope: Envelope) -> str:
        self.mails.append(bytes(envelope.original_content or b""))
        return "250 OK"


def test_a_notification_is_sent_by_mail(index: Index, config: Config) -> None:
    with socket.create_server(("127.0.0.1", 0)) as probe:
        port = probe.getsockname()[1]
    handler = RecordingMailHandler()
    server = Controller(handler, hostname="127.0.0.1", port=port)
    server.start()
    try:
        mail_settings = {"mail_server": f"plain://127.0.0.1:{port}", "mail_from": "news@example.org"}
        record_crawls(index, make_failing_crawl("tls"), make_failing_crawl("tls"))
        check_and_notify(
            index, config.model_copy(update={**mail_settings, "health_channel": "mail:ops@example.org"}), NOW
        )
    finally:
        server.stop()
    (raw,) = handler.mails
    message = message_from_bytes(raw)
    assert message["Subject"] == "quaystreet: certificate incident opened"
    assert message["To"] == "ops@example.org"
