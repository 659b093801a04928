import json
from datetime import UTC, datetime
from pathlib import Path

import pytest

from aggregator.index import open_index
from tests.channels.conftest import hook_server
from tests.cli.conftest import Command
from tests.watch.conftest import told

ADD = ("watch", "add", "harbour", "title:tells", "--to")


def put_now(home: Path, *sites: str) -> None:
    """Stories that are seen at this moment."""

    index = open_index(f"embedded:{home / 'index'}")
    index.put([told(site, datetime.now(UTC)) for site in sites])
    index.refresh()
    index.close()


def test_a_watch_is_added_checked_shown_and_removed(run: Command, home: Path) -> None:
    added = run(*ADD, f"file:{home / 'alerts'}", "--to", "feed", "--pace", "hourly", "--quiet", "")
    assert added.status == 0
    assert added.out.startswith("whsec_")
    put_now(home, "quay")
    ended = run("watch", "check")
    assert ended.status == 0
    assert ended.out == ""
    assert "watches: 1; new events: 1; delivered: 2;" in ended.err
    (line,) = (home / "alerts" / "harbour.jsonl").read_text().splitlines()
    assert json.loads(line)["alerts"][0]["title"] == "quay tells"
    shown = run("watch", "show", "harbour").json
    assert shown["name"] == "harbour"
    assert shown["pace"] == "hourly"
    assert shown["told"][0]["titles"] == ["quay tells"]
    assert shown["feed"].startswith("/feeds/watches/")
    assert f"its feed: {shown['feed']}," in added.err
    assert added.out.strip() not in json.dumps(shown)
    assert f"hourly         {datetime.now(UTC):%Y-%m-%d} " in run("watch", "list").out
    (listed,) = run("watch", "list", "--format", "jsonl").records
    assert listed["query"] == "title:tells"
    assert run("watch", "remove", "harbour").status == 0
    assert "there are no watches" in run("watch", "list").err


@pytest.mark.parametrize("folder", ["alerts", "~/alerts"])
def test_a_folder_is_that_of_the_user(run: Command, home: Path, monkeypatch: pytest.MonkeyPatch, folder: str) -> None:
    monkeypatch.chdir(home)
    monkeypatch.setenv("HOME", str(home))
    run(*ADD, f"file:{folder}")
    assert run("watch", "show", "harbour").json["channels"] == [f"file:{home / 'alerts'}"]


def test_a_dry_run_prints_what_would_be_sent_and_sends_nothing(run: Command, home: Path) -> None:
    run(*ADD, f"file:{home / 'alerts'}")
    put_now(home, "quay")
    for _ in range(2):
        ended = run("watch", "check", "--dry-run")
        assert ended.out.startswith("Subject: harbour: quay tells\n\nquay tells\nquay, ")
    assert not (home / "alerts").exists()


def test_a_test_goes_to_every_channel_and_is_marked(run: Command, home: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with hook_server() as hook:
        monkeypatch.setenv("AGGREGATOR_WEBHOOK_PRIVATE_HOSTS", hook.private)
        run(*ADD, f"file:{home / 'alerts'}", "--to", hook.url)
        ended = run("watch", "test", "harbour")
        assert ended.status == 0
        assert ended.err.count("sent to") == 2
        hook.statuses = [500]
        ended = run("watch", "test", "harbour")
        assert ended.status == 3
        assert f"not sent to http://{hook.private}/…: {hook.private} responded with status 500" in ended.err
        assert "key=secret" not in ended.err
        assert [body["type"] for body in hook.bodies] == ["test", "test"]
        assert run("watch", "check").status == 0  # a test is nothing that was told


@pytest.mark.parametrize(
    ("arguments", "told"),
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
def test_what_cannot_be_kept_is_rejected_in_a_sentence(run: Command, arguments: tuple[str, ...], told: str) -> None:
    ended = run("watch", "add", *arguments)
    assert ended.status == 1
    assert ended.out == ""
    assert told in ended.err
    assert run("watch", "list", "--format", "jsonl").out == ""


def test_a_watch_is_changed_paused_and_resumed(run: Command, home: Path) -> None:
    run(*ADD, "feed")
    before = run("watch", "show", "harbour").json
    assert run("watch", "change", "harbour", "--pace", "daily").status == 0
    after = run("watch", "show", "harbour").json
    assert after["pace"] == "daily"
    assert after["since"] == before["since"]
    assert after["feed"] == before["feed"]
    run("watch", "change", "harbour", "--query", "title:lighthouse")
    assert run("watch", "show", "harbour").json["since"] > before["since"]
    run("watch", "pause", "harbour")
    assert "daily (paused)" in run("watch", "list").out
    run("watch", "resume", "harbour")
    assert run("watch", "show", "harbour").json["is_paused"] is False


def test_an_unknown_watch_is_a_sentence(run: Command) -> None:
    for command in ("show", "pause", "resume", "remove", "check", "test", "change"):
        ended = run("watch", command, "nobody")
        assert ended.status == 1
        assert "no watch 'nobody'" in ended.err


def test_a_watch_that_cannot_be_read_any_more_exits_with_status_3(run: Command, home: Path) -> None:
    run("watch", "add", "harbour", "about:odalys-merrowick", "--to", "feed")
    (home / "people.toml").write_text("")
    ended = run("watch", "check")
    assert ended.status == 3
    assert "harbour: the query" in ended.err


def test_a_table_of_searches_becomes_watches(run: Command, home: Path) -> None:
    (home / "searches.csv").write_text(
        f"Name;Search for;Send to\nHarbour news;title:tells;file:{home / 'alerts'}, feed\nbroken;title:(;feed\n"
    )
    ended = run("watch", "import", str(home / "searches.csv"))
    assert ended.status == 3
    assert ended.out == "harbour-news\n"
    assert "line 3: " in ended.err
    (watch,) = run("watch", "list", "--format", "jsonl").records
    assert watch["name"] == "harbour-news"
    assert watch["channels"] == [f"file:{home / 'alerts'}", "feed"]


def test_watches_of_a_table_in_another_language_have_names_of_plain_letters(run: Command, home: Path) -> None:
    rows = ("Name;Suche;An", "Häfen;title:tells;feed", "Гавань;title:boat;feed", f"{'long ' * 20};title:quay;feed")
    (home / "suchen.csv").write_text("\n".join(rows), encoding="utf-8")
    names = ["hafen", "watch-3", "-".join(["long"] * 8)]
    assert run("watch", "import", str(home / "suchen.csv")).out.split() == names


def test_a_channel_that_waits_to_be_tried_again_is_reported_with_how_to_try_it_now(run: Command, home: Path) -> None:
    (home / "file").write_text("")
    run(*ADD, f"file:{home / 'file' / 'alerts'}")
    put_now(home, "quay")
    assert "failed: 1;" in run("watch", "check").err
    ended = run("watch", "check")
    assert "failed earlier and will be retried in 1 min; run `aggregator watch resume harbour`" in ended.err
    (home / "file").unlink()
    run("watch", "resume", "harbour")
    ended = run("watch", "check")
    assert "delivered: 1;" in ended.err
    assert "tried again" not in ended.err


def test_a_watch_for_somebody_who_was_retired_says_that_it_finds_nothing_any_more(run: Command, home: Path) -> None:
    run("people", "add", "Odalys Merrowick")
    run("watch", "add", "odalys", 'about:"Odalys Merrowick"', "--to", f"file:{home / 'alerts'}")
    assert run("watch", "check").status == 0
    assert "none yet" in run("watch", "list").out
    run("people", "retire", "Odalys Merrowick")
    ended = run("watch", "check")
    assert ended.status == 3
    assert "odalys: no new story is tagged with Odalys Merrowick" in ended.err


def test_the_address_of_a_feed_is_replaced(run: Command) -> None:
    run("watch", "add", "harbour", "ferry", "--to", "feed")
    old_address = run("watch", "show", "harbour").json["feed"]
    new_address = run("watch", "replace-feed", "harbour").out.strip()
    assert old_address != new_address == run("watch", "show", "harbour").json["feed"]
