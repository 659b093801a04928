import json
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

import pytest

from aggregator.cli.watches.add import add_command
from aggregator.index import open_index
from aggregator.watch import get_watch
from tests.support.cli import CliRunner
from tests.support.watches import make_outlet_story
from tests.support.webhooks import run_webhook_server

ADD_WATCH = ("watch", "add", "harbour", "title:tells", "--to")


def store_fresh_stories(data_dir: Path, *sites: str) -> None:
    """Store one story per site, fetched just now."""
    index = open_index(f"embedded:{data_dir / 'index'}")
    index.put([make_outlet_story(site, datetime.now(UTC)) for site in sites])
    index.refresh()
    index.close()


def test_a_watch_is_added_checked_shown_and_removed(run: CliRunner, data_dir: Path) -> None:
    add_result = run(*ADD_WATCH, f"file:{data_dir / 'alerts'}", "--to", "feed", "--pace", "hourly", "--quiet", "")
    assert add_result.returncode == 0
    assert add_result.stdout.startswith("whsec_")
    store_fresh_stories(data_dir, "quay")
    result = run("watch", "check")
    assert result.returncode == 0
    assert result.stdout == ""
    assert "watches: 1; new events: 1; delivered: 2;" in result.stderr
    (line,) = (data_dir / "alerts" / "harbour.jsonl").read_text().splitlines()
    assert json.loads(line)["alerts"][0]["title"] == "quay tells"
    watch = run("watch", "show", "harbour").json
    assert watch["name"] == "harbour"
    assert watch["pace"] == "hourly"
    assert watch["told"][0]["titles"] == ["quay tells"]
    assert watch["feed"].startswith("/feeds/watches/")
    assert f"its feed: {watch['feed']}," in add_result.stderr
    assert add_result.stdout.strip() not in json.dumps(watch)
    assert f"hourly         {datetime.now(UTC):%Y-%m-%d} " in run("watch", "list").stdout
    (record,) = run("watch", "list", "--format", "jsonl").records
    assert record["query"] == "title:tells"
    assert run("watch", "remove", "harbour").returncode == 0
    assert "there are no watches" in run("watch", "list").stderr


@pytest.mark.parametrize(
    ("site", "pace", "is_said"), [("galade", "urgent", True), ("galade", "daily", False), ("tmz", "urgent", False)]
)
def test_add_says_that_only_english_headlines_are_urgent_if_a_site_has_another_language(
    run: CliRunner, monkeypatch: pytest.MonkeyPatch, site: str, pace: str, is_said: bool
) -> None:
    monkeypatch.setattr("aggregator.cli.watches.add.find_open_sites", lambda *_: {site})
    result = run(*ADD_WATCH, "feed", "--pace", pace)
    assert ("only English headlines make news urgent" in result.stderr) is is_said


def test_add_prints_only_the_secret_to_stdout_and_the_next_steps_to_stderr(run: CliRunner) -> None:
    result = run(*ADD_WATCH, "feed")
    (secret,) = result.stdout.splitlines()
    assert secret.startswith("whsec_")
    assert secret not in result.stderr
    assert "secret" not in result.stderr
    assert "`aggregator watch test harbour`" in result.stderr
    assert "`aggregator serve --schedule`" in result.stderr


@pytest.mark.usefixtures("data_dir")
@pytest.mark.parametrize(
    ("channel", "is_shown"),
    [("feed", False), ("https://hooks.slack.com/services/T1/B1/x", False), ("https://hooks.example/news", True)],
)
def test_add_shows_the_secret_in_a_terminal_only_if_a_receiver_can_use_it(
    channel: str, is_shown: bool, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("sys.stdout.isatty", lambda: True)
    add_command("harbour", "title:tells", [channel])
    assert ("whsec_" in capsys.readouterr().out) is is_shown


def test_add_names_the_webhook_that_the_secret_is_for(run: CliRunner, monkeypatch: pytest.MonkeyPatch) -> None:
    with run_webhook_server() as hook:
        monkeypatch.setenv("AGGREGATOR_WEBHOOK_PRIVATE_HOSTS", hook.host)
        result = run(*ADD_WATCH, "feed", "--to", hook.url)
    secret, receiver = run("watch", "keys", "harbour").stdout.split()
    assert result.stdout == f"{secret}\n"
    assert f"with which {receiver} can verify" in result.stderr


@pytest.mark.parametrize("folder", ["alerts", "~/alerts"])
def test_a_file_channel_is_stored_as_an_absolute_path(
    run: CliRunner, data_dir: Path, monkeypatch: pytest.MonkeyPatch, folder: str
) -> None:
    monkeypatch.chdir(data_dir)
    monkeypatch.setenv("HOME", str(data_dir))
    run(*ADD_WATCH, f"file:{folder}")
    assert run("watch", "show", "harbour").json["channels"] == [f"file:{data_dir / 'alerts'}"]


def test_a_dry_run_prints_what_would_be_sent_and_sends_nothing(run: CliRunner, data_dir: Path) -> None:
    run(*ADD_WATCH, f"file:{data_dir / 'alerts'}")
    store_fresh_stories(data_dir, "quay")
    for _ in range(2):
        result = run("watch", "check", "--dry-run")
        assert result.stdout.startswith("Subject: harbour: quay tells\n\nquay tells\nquay, ")
    assert not (data_dir / "alerts").exists()


def test_a_test_message_is_sent_to_every_channel(
    run: CliRunner, data_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with run_webhook_server() as hook:
        monkeypatch.setenv("AGGREGATOR_WEBHOOK_PRIVATE_HOSTS", hook.host)
        run(*ADD_WATCH, f"file:{data_dir / 'alerts'}", "--to", hook.url)
        result = run("watch", "test", "harbour")
        assert result.returncode == 0
        assert result.stderr.count("sent to") == 2
        hook.statuses = [500]
        result = run("watch", "test", "harbour")
        assert result.returncode == 3
        assert f"not sent to http://{hook.host}/…: {hook.host} responded with status 500" in result.stderr
        assert "key=secret" not in result.stderr
        assert [body["type"] for body in hook.bodies] == ["test", "test"]
        assert run("watch", "check").returncode == 0  # a failed test message is not retried


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (("harbour", '"no end', "--to", "feed"), "can't be saved as it is: The query was taken as plain words"),
        (("harbour", "colour:red", "--to", "feed"), "there is no field 'colour'"),
        (("harbour", "title:boat"), "1 to 10 different channels"),
        (("Harbour Watch", "title:boat", "--to", "feed"), "invalid watch name"),
        (("harbour", "title:boat", "--to", "mail:ada@example.org"), "MAIL_SERVER and MAIL_FROM are not set"),
        (("harbour", "title:boat", "--to", "http://hooks.example/"), "WEBHOOK_PRIVATE_HOSTS"),
        (("harbour", "title:boat", "--to", "https://127.0.0.1/"), "WEBHOOK_PRIVATE_HOSTS"),
        (("harbour", "title:boat", "--to", "feed", "--pace", "yearly"), "unknown pace 'yearly'"),
    ],
)
def test_an_invalid_watch_is_rejected_and_not_saved(run: CliRunner, arguments: tuple[str, ...], message: str) -> None:
    result = run("watch", "add", *arguments)
    assert result.returncode == 1
    assert result.stdout == ""
    assert message in result.stderr
    assert run("watch", "list", "--format", "jsonl").stdout == ""


def test_a_watch_is_changed_paused_and_resumed(run: CliRunner, data_dir: Path) -> None:
    run(*ADD_WATCH, "feed")
    before = run("watch", "show", "harbour").json
    assert run("watch", "change", "harbour", "--pace", "daily").returncode == 0
    after = run("watch", "show", "harbour").json
    assert after["pace"] == "daily"
    assert after["since"] == before["since"]
    assert after["feed"] == before["feed"]
    run("watch", "change", "harbour", "--query", "title:lighthouse")
    assert run("watch", "show", "harbour").json["since"] == before["since"]
    run("watch", "pause", "harbour")
    assert "daily (paused)" in run("watch", "list").stdout
    run("watch", "resume", "harbour")
    assert run("watch", "show", "harbour").json["is_paused"] is False


def test_an_unknown_watch_is_an_error(run: CliRunner) -> None:
    for command in ("show", "pause", "resume", "remove", "check", "test", "change"):
        result = run("watch", command, "nobody")
        assert result.returncode == 1
        assert "no watch 'nobody'" in result.stderr


def test_a_query_that_has_become_invalid_exits_with_status_3(run: CliRunner, data_dir: Path) -> None:
    run("watch", "add", "harbour", "about:odalys-merrowick", "--to", "feed")
    (data_dir / "people.toml").write_text("")
    result = run("watch", "check")
    assert result.returncode == 3
    assert "harbour: the query" in result.stderr


def test_watches_are_imported_from_csv(run: CliRunner, data_dir: Path) -> None:
    (data_dir / "searches.csv").write_text(
        f"Name;Search for;Send to\nHarbour news;title:tells;file:{data_dir / 'alerts'}, feed\nbroken;title:(;feed\n"
    )
    result = run("watch", "import", str(data_dir / "searches.csv"))
    assert result.returncode == 3
    assert result.stdout == "harbour-news\n"
    assert "line 3: " in result.stderr
    (watch,) = run("watch", "list", "--format", "jsonl").records
    assert watch["name"] == "harbour-news"
    assert watch["channels"] == [f"file:{data_dir / 'alerts'}", "feed"]


def test_imported_paces_and_channels_may_begin_with_a_capital(run: CliRunner, data_dir: Path) -> None:
    (data_dir / "searches.csv").write_text("Name,Query,To,Pace\nTours,tour,Feed,Daily\nCourts,sues,feed,HOURLY\n")
    assert run("watch", "import", str(data_dir / "searches.csv")).returncode == 0
    assert {watch["pace"] for watch in run("watch", "list", "--format", "jsonl").records} == {"daily", "hourly"}


def test_imported_watches_get_short_ascii_names(run: CliRunner, data_dir: Path) -> None:
    rows = ("Name;Suche;An", "Häfen;title:tells;feed", "Гавань;title:boat;feed", f"{'long ' * 20};title:quay;feed")
    (data_dir / "suchen.csv").write_text("\n".join(rows), encoding="utf-8")
    names = ["hafen", "watch-3", "-".join(["long"] * 8)]
    assert run("watch", "import", str(data_dir / "suchen.csv")).stdout.split() == names


def test_a_pending_retry_is_reported_and_resume_retries_at_once(run: CliRunner, data_dir: Path) -> None:
    (data_dir / "file").write_text("")
    run(*ADD_WATCH, f"file:{data_dir / 'file' / 'alerts'}")
    store_fresh_stories(data_dir, "quay")
    assert "failed: 1;" in run("watch", "check").stderr
    result = run("watch", "check")
    assert "failed earlier and will be retried in 1 min; run `aggregator watch resume harbour`" in result.stderr
    (data_dir / "file").unlink()
    run("watch", "resume", "harbour")
    result = run("watch", "check")
    assert "delivered: 1;" in result.stderr
    assert "tried again" not in result.stderr


def test_a_watch_for_a_retired_person_gives_a_warning(run: CliRunner, data_dir: Path) -> None:
    run("people", "add", "Odalys Merrowick")
    run("watch", "add", "odalys", 'about:"Odalys Merrowick"', "--to", f"file:{data_dir / 'alerts'}")
    assert run("watch", "check").returncode == 0
    assert "none yet" in run("watch", "list").stdout
    run("people", "retire", "Odalys Merrowick")
    result = run("watch", "check")
    assert result.returncode == 3
    assert "odalys: no new story is tagged with Odalys Merrowick" in result.stderr


def test_replace_feed_changes_the_feed_url(run: CliRunner) -> None:
    run("watch", "add", "harbour", "ferry", "--to", "feed")
    old_address = run("watch", "show", "harbour").json["feed"]
    new_address = run("watch", "replace-feed", "harbour").stdout.strip()
    assert new_address != old_address
    assert new_address == run("watch", "show", "harbour").json["feed"]


@pytest.mark.parametrize(
    ("header", "cells", "name", "title"),
    [
        ("name,title", "m-odalys,Press for Odalys", "m-odalys", "Press for Odalys"),
        ("Titel,Bezeichnung", "Presse für Odalys,m-odalys", "m-odalys", "Presse für Odalys"),
        ("name,title", ",Press for Odalys", "press-for-odalys", "Press for Odalys"),
        ("name,title", f"m-odalys,{'x' * 61}", "m-odalys", f"{'x' * 59}…"),
        ("title", "Press for Odalys", "press-for-odalys", ""),
    ],
)
def test_an_import_reads_the_title_unless_that_column_is_the_name(
    run: CliRunner, data_dir: Path, header: str, cells: str, name: str, title: str
) -> None:
    (data_dir / "watches.csv").write_text(f"query,{header}\nbakery,{cells}\n", encoding="utf-8")
    assert run("watch", "import", str(data_dir / "watches.csv")).returncode == 0
    with closing(open_index(f"embedded:{data_dir / 'index'}")) as index:
        assert get_watch(index, name).title == title


def test_the_list_does_not_say_that_a_digest_has_not_been_sent(run: CliRunner, tmp_path) -> None:
    run("watch", "add", "harbour", "ferry", "--pace", "digest", "--to", f"file:{tmp_path}")
    listing = run("watch", "list").stdout
    assert "harbour" in listing
    assert "none yet" not in listing
