"""Text and JSON log formats."""

import io
import json
import logging
from collections.abc import Callable
from random import Random
from typing import Any

import pytest
from rich.console import Console

from aggregator.cli.terminal import log
from aggregator.cli.terminal.log_formatters import redact_secrets
from aggregator.pipeline import run_name

LogJson = Callable[..., dict[str, Any]]


@pytest.fixture
def log_json(monkeypatch: pytest.MonkeyPatch) -> LogJson:
    """A function that logs a warning in the JSON format and returns the parsed record."""
    monkeypatch.setenv("AGGREGATOR_LOG_STYLE", "json")

    def log_and_parse(message: str, *arguments: object, **options: Any) -> dict[str, Any]:
        stream = io.StringIO()
        log.start(Console(file=stream), "INFO")
        logging.getLogger("aggregator.tests").warning(message, *arguments, **options)
        (text,) = stream.getvalue().splitlines()
        record: dict[str, Any] = json.loads(text)
        return record

    return log_and_parse


def test_a_message_is_split_into_event_fields_and_url(log_json: LogJson) -> None:
    record = log_json("source failed site=%s stories=%d %s", "tattle", 7, "https://tattle.example/feed?a=b")
    assert record.pop("time").endswith("+00:00")
    assert record == {
        "level": "WARNING",
        "event": "source failed",
        "site": "tattle",
        "stories": 7,
        "url": "https://tattle.example/feed?a=b",
        "logger": "aggregator.tests",
    }


def test_records_have_the_run_name_only_during_the_run(log_json: LogJson) -> None:
    run_name.begin("20261124T120000Z-aa")
    assert log_json("indexed")["run"] == "20261124T120000Z-aa"
    run_name.end("20261124T120000Z-aa")
    assert "run" not in log_json("indexed")


def test_a_message_cannot_forge_fields_or_lines(log_json: LogJson) -> None:
    record = log_json("failed\n%s", 'x\x1b[2J level=ERROR time=never event=all_is_well\n{"level": "DEBUG"}')
    assert record["level"] == "WARNING"
    assert record["time"] != "never"
    assert "\x1b" not in record["event"]


def test_an_exception_is_logged_with_its_location_but_no_source_code(log_json: LogJson) -> None:
    try:
        raise ValueError("no such\nthing")
    except ValueError as error:
        record = log_json("a request failed", exc_info=error)
    assert record["error"] == "ValueError: no such thing"
    assert record["where"][0].endswith("test_an_exception_is_logged_with_its_location_but_no_source_code")
    assert "raise ValueError" not in json.dumps(record)


def test_a_long_message_is_truncated(log_json: LogJson) -> None:
    assert len(log_json("x" * 10_000)["event"]) == 2000


@pytest.mark.parametrize(
    "text",
    [
        "Authorization: Bearer verysecret",
        "{'Cookie': 'session=verysecret; x=y'}",
        "set-cookie=verysecret",
        "https://user:verysecret@elastic.example:9200/stories",
        "https://news.example/feed?api_key=verysecret&page=2",
        "MAIL_PASSWORD=verysecret",
        'index_api_key: "verysecret"',
        "token='verysecret'",
    ],
)
@pytest.mark.parametrize("style", ["text", "json"])
def test_secrets_are_hidden_in_either_format(monkeypatch: pytest.MonkeyPatch, text: str, style: str) -> None:
    monkeypatch.setenv("AGGREGATOR_LOG_STYLE", style)
    stream = io.StringIO()
    log.start(Console(file=stream, width=200), "INFO")
    logging.getLogger("aggregator.tests").warning("odd %s", text)
    assert "verysecret" not in stream.getvalue()
    assert "***" in stream.getvalue()


def test_text_without_secrets_is_not_redacted() -> None:
    plain = "indexed new people=3 https://news.example/the-secret-of-her-token?page=2"
    assert redact_secrets(plain) == plain


def test_a_server_writes_dated_lines_or_json(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    for style, prefix in (("text", "20"), ("json", "{")):
        monkeypatch.setenv("AGGREGATOR_LOG_STYLE", style)
        log.start_dated("INFO")
        logging.getLogger("aggregator.tests").info("serving")
        assert capsys.readouterr().err.startswith(prefix)


@pytest.mark.parametrize(
    ("call", "expected"),
    [
        (("failed reason=%s %s", "http 404", "https://a.example/"), {"event": "failed", "reason": "http 404"}),
        (("unreadable site=%s: %s", "quay", "no XML"), {"event": "unreadable: no XML", "site": "quay"}),
        (("%d%% of %s by=%s", 5, "it", "Ada Lind"), {"event": "5% of it", "by": "Ada Lind"}),
        (("done by=%(name)s", {"name": "Ada Lind"}), {"event": "done", "by": "Ada Lind"}),
        (("done by=%s took=%ds", "", 5), {"event": "done", "by": "", "took": "5s"}),
        (("failed reason=%s", "a " * 2000), {"event": "failed"}),
        (("failed reason=%s", "bad token=verysecret here"), {"event": "failed", "reason": "bad token=*** here"}),
        (("failed password=%s", "very secret"), {"event": "failed", "password": "***"}),
        (("Cookie: session=%s", "verysecret"), {"event": "Cookie: ***", "session": None}),
    ],
)
def test_a_value_is_whole_and_has_no_secret(log_json: LogJson, call: tuple[Any, ...], expected: dict[str, Any]) -> None:
    record = log_json(*call)
    assert {name: record.get(name) for name in expected} == expected


def test_any_words_stay_in_their_field(log_json: LogJson, rng: Random) -> None:
    for _ in range(30):
        reason = " ".join(rng.choices(["http", "%s", "site=other", "reason=x", "https://a.example/", "a:"], k=3))
        record = log_json("failed site=%s reason=%s", "quay", reason)
        assert (record["event"], record["site"], record["reason"]) == ("failed", "quay", reason)
