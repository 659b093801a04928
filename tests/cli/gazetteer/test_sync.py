"""`aggregator people sync` and its job, against the double."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from aggregator.people.wikidata import client
from tests.cli.conftest import Command
from tests.newsroom import fill, story
from tests.people.wikidata.double import WikidataDouble, invent, serving


@pytest.fixture
def double(home: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[WikidataDouble]:
    with serving() as server:
        server.add(invent("Q11", "Odalys Merrowick", 1991))
        monkeypatch.setenv("AGGREGATOR_ALLOWED_PRIVATE_HOSTS", server.host)
        monkeypatch.setattr(client, "API_URL", server.url)
        monkeypatch.setattr(client, "DELAY_S", 0.0)
        fill(home / "index", [story()])
        yield server


def test_the_people_in_the_index_are_synced_and_it_can_be_undone(run: Command, double: WikidataDouble) -> None:
    ended = run("people", "sync", "--url", double.url)
    assert ended.status == 0
    assert ended.out == "odalys-merrowick: qid Q11\n1 sync with Wikidata: 1 checked, 1 changed\n"
    assert "1 skipped" in ended.err
    assert "Q11" in run("people", "find", "the merrow").out
    assert "0 checked, 1 checked in the last week" in run("people", "sync").err
    run("people", "undo")
    assert "Q11" not in run("people", "find", "the merrow").out


def test_the_job_syncs_the_people_in_the_index(run: Command, double: WikidataDouble) -> None:
    assert run("job", "wikidata").out.startswith("1 checked, 1 changed")
