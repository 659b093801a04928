import re
from contextlib import closing
from dataclasses import replace

from aggregator.config import Config
from aggregator.index import open_index
from aggregator.watch.store import get_feed_secret, update_watch
from tests.support.cli import CliRunner


def test_a_key_is_shown_once_and_then_only_its_name(run: CliRunner) -> None:
    result = run("keys", "add", "newsdesk", "--may", "review", "--may", "watch")
    assert result.returncode == 0
    assert re.fullmatch(r"agg_newsdesk_[0-9a-f]{64}\n", result.stdout)
    assert "not shown again" in result.stderr
    assert '"Sign in"' in result.stderr
    secret = result.stdout.strip().rpartition("_")[2]
    listing = run("keys", "list")
    assert re.fullmatch(r"newsdesk  review, watch  created \d{4}-\d\d-\d\d  never used\n", listing.stdout)
    (record,) = run("keys", "list", "--format", "jsonl").records
    assert record["name"] == "newsdesk"
    assert record["may"] == ["review", "watch"]
    assert record["used"] is None
    assert secret not in listing.stdout + listing.stderr + str(record) + result.stderr


def test_a_key_without_a_permission_only_reads(run: CliRunner) -> None:
    notes = run("keys", "add", "rita").stderr
    assert "this key only reads" in notes
    assert "any key sees your own people" in notes
    assert run("keys", "list").stdout.startswith("rita  read ")


def test_an_unknown_permission_is_rejected(run: CliRunner) -> None:
    assert run("keys", "add", "newsdesk", "--may", "everything").returncode == 1
    assert run("keys", "list").stderr == "0 keys\n"


def test_a_key_is_revoked_by_name(run: CliRunner) -> None:
    run("keys", "add", "newsdesk", "--may", "review")
    assert run("keys", "revoke", "newsdesk").stderr == "the key newsdesk is revoked\n"
    assert run("keys", "list").stdout == ""
    result = run("keys", "revoke", "newsdesk")
    assert result.returncode == 1
    assert result.stderr == "aggregator: there is no key 'newsdesk'; see `aggregator keys list`\n"


def test_the_watch_of_a_revoked_key_is_paused_and_can_be_reassigned(run: CliRunner) -> None:
    for name in ("ada", "bo"):
        run("keys", "add", name, "--may", "watch")
    run("watch", "add", "harbour", "ferry", "--to", "feed")
    run("watch", "change", "harbour", "--owner", "ada")
    assert "paused its watch harbour" in run("keys", "revoke", "ada").stderr
    assert "no key 'ada'" in run("watch", "change", "harbour", "--owner", "ada").stderr
    run("watch", "change", "harbour", "--owner", "bo")
    assert run("watch", "show", "harbour").json["owner"] == "bo"


def test_the_former_owner_of_a_private_watch_loses_its_feed(run: CliRunner) -> None:
    for name in ("ada", "bo"):
        run("keys", "add", name, "--may", "watch")
    run("watch", "add", "harbour", "ferry", "--to", "feed")
    with closing(open_index(Config.load().index)) as index:
        update_watch(index, "harbour", lambda watch: replace(watch, owner="ada", is_private=True))
        secret = get_feed_secret(index, "harbour")
    assert "new address" not in run("watch", "change", "harbour", "--owner", "ada").stderr
    assert "new address" in run("watch", "change", "harbour", "--owner", "bo").stderr
    with closing(open_index(Config.load().index)) as index:
        assert get_feed_secret(index, "harbour") != secret
