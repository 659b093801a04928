"""`aggregator people sync` and its job, against a mock Wikidata server."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from aggregator.people.wikidata import client
from tests.support.backends import fill_index
from tests.support.cli import CliRunner
from tests.support.newsroom import make_full_story
from tests.support.wikidata import MockWikidata, make_entity, serve_wikidata


@pytest.fixture
def wikidata(data_dir: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[MockWikidata]:
    with serve_wikidata() as server:
        server.add(make_entity("Q11", "Odalys Merrowick", 1991, occupation="singer"))
        monkeypatch.setenv("AGGREGATOR_ALLOWED_PRIVATE_HOSTS", server.host)
        monkeypatch.setattr(client, "API_URL", server.url)
        monkeypatch.setattr(client, "DELAY_S", 0.0)
        fill_index(data_dir / "index", [make_full_story()])
        yield server


def test_sync_updates_the_people_in_the_index_and_can_be_undone(run: CliRunner, wikidata: MockWikidata) -> None:
    result = run("people", "sync", "--url", wikidata.url)
    assert result.returncode == 0
    assert result.stdout == "odalys-merrowick: qid Q11\n1 sync with Wikidata: 1 checked, 1 changed\n"
    assert "1 skipped" in result.stderr
    assert "Q11" in run("people", "find", "the merrow").stdout
    assert "0 checked, 1 checked in the last week" in run("people", "sync").stderr
    run("people", "undo")
    assert "Q11" not in run("people", "find", "the merrow").stdout


def test_the_job_syncs_the_people_in_the_index(run: CliRunner, wikidata: MockWikidata) -> None:
    assert run("job", "wikidata").stdout.startswith("1 checked, 1 changed")


def test_an_unidentified_person_is_named_and_the_advice_works(run: CliRunner, wikidata: MockWikidata) -> None:
    wikidata.add(make_entity("Q11", "Odalys Merrowick", 1991, occupation="cricketer"))
    assert run("job", "wikidata").stdout.endswith("run `aggregator people sync odalys-merrowick`\n")
    result = run("people", "sync", "odalys-merrowick")
    assert "odalys-merrowick: not identified; candidates: Q11 (born 1991, cricketer)\n" in result.stdout
    assert "`aggregator people item PERSON QID`" in result.stderr
    assert run("people", "item", "odalys-merrowick", "q11").returncode == 0
    assert "Q11" in run("people", "find", "the merrow").stdout
    assert run("people", "item", "odalys-merrowick", "none").stdout.endswith("of odalys-merrowick to none\n")
    assert "Q11" not in run("people", "find", "the merrow").stdout
