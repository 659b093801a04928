import io
import logging
from contextlib import suppress

import pytest
import typer
from rich.console import Console

from aggregator.cli.terminal import log


def test_a_library_that_turns_its_own_level_up_is_not_heard_below_ours() -> None:
    out = io.StringIO()
    log.start(Console(file=out, width=100), "warning")
    chatty = logging.getLogger("tests.chatty")
    chatty.setLevel(logging.DEBUG)
    chatty.info("enabled extensions")
    chatty.warning("somebody should look")
    assert "enabled extensions" not in out.getvalue()
    assert "somebody should look" in out.getvalue()


def test_the_crawler_says_what_it_is_made_of_to_nobody_and_its_warnings_to_all() -> None:
    out = io.StringIO()
    log.start(Console(file=out, width=100), "INFO")
    logging.getLogger("scrapy.middleware").info("enabled extensions")
    logging.getLogger("scrapy.middleware").warning("a setting is deprecated")
    logging.getLogger("aggregator.line.run").info("indexed a story")
    assert "enabled extensions" not in out.getvalue()
    assert "a setting is deprecated" in out.getvalue()
    assert "indexed a story" in out.getvalue()


def test_ctrl_c_is_answered_although_scrapy_says_so_quietly() -> None:
    out = io.StringIO()
    log.start(Console(file=out, width=100), "WARNING")
    scrapys = logging.getLogger("scrapy.crawler")
    scrapys.setLevel(logging.INFO)
    scrapys.info("Received %(name)s, shutting down gracefully. Send again to force ", {"name": "SIGINT"})
    scrapys.info("Overridden settings: {}")
    assert "Received SIGINT, shutting down gracefully" in out.getvalue()
    assert "Overridden" not in out.getvalue()


@pytest.mark.parametrize(("status", "lines"), [(0, 0), (3, 1)])
def test_under_cron_the_log_of_a_command_is_shown_only_if_it_fails(
    monkeypatch: pytest.MonkeyPatch, status: int, lines: int
) -> None:
    monkeypatch.delenv("JOURNAL_STREAM", raising=False)
    console = Console(file=io.StringIO(), width=100)
    log.start(console, "WARNING")
    with suppress(typer.Exit), log.only_on_failure(console):
        logging.getLogger("tests.crawl").info("indexed a story")
        logging.getLogger("tests.crawl").warning("left %s alone", "a host")
        assert console.file.getvalue() == ""  # type: ignore[attr-defined]
        if status:
            raise typer.Exit(status)
    assert console.file.getvalue().count("left a host alone") == lines  # type: ignore[attr-defined]
    logging.getLogger("tests.crawl").warning("after it")
    assert "after it" in console.file.getvalue()  # type: ignore[attr-defined]
