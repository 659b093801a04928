"""A sync against the double, over a shipped list that is out of date."""

import fcntl
from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from aggregator.config import Config
from aggregator.errors import BadInput, ForbiddenAddress
from aggregator.people import load
from aggregator.people.facts import PersonFacts, get_facts
from aggregator.people.gazetteer import loading
from aggregator.people.gazetteer.changes.operations import RemoveAlias
from aggregator.people.gazetteer.check import find_problems
from aggregator.people.gazetteer.entry import Provenance
from aggregator.people.gazetteer.journal import Journal
from aggregator.people.gazetteer.version import version
from aggregator.people.wikidata import sync
from aggregator.people.wikidata.client import WikidataClient, WikidataUnavailable
from aggregator.people.wikidata.sync import SyncReport, sync_people
from tests.people.wikidata.double import WikidataDouble, invent, serving

NOW = datetime(2027, 1, 10, tzinfo=UTC)
FILES = {
    "cast": """id,name,aliases,occupations,born,qid,fame,links
adams,Douglas Adams,,writer,1952,,2,
wife,Lyudmila Ocheretnaya,,other,1958,Q233282,2,spouse:husband@1983-
husband,Her Husband,,other,,Q7747,2,
mara,Mara Quill,,singer,,,2,spouse:otto@2001-
otto,Otto Vane,,actor,1960,,1,
ivo,Ivo Rell,,actor,,,1,
pip,Pip Quill,,actor,2015,,1,
gone,Gone Item,,actor,,Q999999999,1,
""",
    "couples": "name,people\n",
    "groups": "id,name,aliases,kind,members\n",
    "not_people": "name,kind\n",
}


@dataclass
class SyncBench:
    """A people file and a double. waits: the seconds that the client would have slept."""

    own: Path
    double: WikidataDouble
    waits: list[float] = field(default_factory=list)

    def sync(self, *slugs: str, days: int = 0, **options: Any) -> SyncReport:
        config = Config.load().model_copy(update={"allowed_private_hosts": (self.double.host,), "contact": "me@a.test"})
        client = WikidataClient(config, self.double.url, self.waits.append)
        return sync_people(self.own, slugs, client, NOW + timedelta(days=days), **options)

    def facts(self, slug: str) -> PersonFacts:
        return get_facts(load(self.own), slug, NOW.date())


@pytest.fixture
def bench(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[SyncBench]:
    folder = tmp_path / "shipped"
    folder.mkdir()
    for name, text in FILES.items():
        (folder / f"{name}.csv").write_text(text, encoding="utf-8")
    monkeypatch.setattr(loading, "DATA", folder)
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    with serving() as double:
        yield SyncBench(tmp_path / "people.toml", double)


def test_a_stale_marriage_and_a_missing_death_are_corrected_until_the_sync_is_undone(bench: SyncBench) -> None:
    before = version(load(bench.own))
    assert bench.facts("husband").related[0].status == "unknown"
    assert bench.sync("adams", "wife", "gone").describe() == "3 checked, 2 changed, 1 not identified"
    adams, (marriage,) = bench.facts("adams"), bench.facts("husband").related
    origin = Provenance("wikidata", "2027-01-10")
    assert adams.qid == "Q42"
    assert adams.died == 2001
    assert adams.origins["died"] == origin
    assert "Douglas Noël Adams" in adams.aliases
    assert marriage.status == "former"
    assert marriage.until == 2014
    assert marriage.origin == origin
    assert find_problems(load(bench.own), NOW.date()) == ()
    Journal(bench.own).undo()
    assert version(load(bench.own)) == before
    assert len(bench.sync("adams").people) == 1


def test_the_client_names_its_contact_and_waits_as_it_is_told(bench: SyncBench) -> None:
    bench.double.faults = ["429", "cut", "maxlag", "", "html"]
    bench.sync("adams")
    assert bench.facts("adams").died == 2001
    assert bench.waits == [0, 42, 10, 20, 0.5, 5]
    assert all("me@a.test" in request["agent"] for request in bench.double.requests)


def test_reads_do_not_wait_for_the_query_service(bench: SyncBench) -> None:
    bench.sync("adams")
    assert {request.get("maxlag") for request in bench.double.requests} == {None}


def test_a_sync_without_a_contact_warns(bench: SyncBench, caplog: pytest.LogCaptureFixture) -> None:
    settings = {"allowed_private_hosts": (bench.double.host,), "contact": ""}
    WikidataClient(Config.load().model_copy(update=settings), bench.double.url)
    assert "CONTACT is not set" in caplog.text


@pytest.mark.parametrize(
    ("name", "born", "died"),
    [("Ned Harrow", 1990, None), ("Ned Harrow", 1952, 2001), ("Douglas Noël Adams", 1990, 2001)],
)
def test_an_item_is_ignored_if_both_name_and_birth_year_differ(
    bench: SyncBench, name: str, born: int, died: int | None
) -> None:
    bench.own.write_text(f'[[person]]\nid = "own"\nname = "{name}"\nborn = {born}\nqid = "Q42"\n', encoding="utf-8")
    (person,) = bench.sync("own").people
    assert bench.facts("own").died == died
    assert ("check the id" in " ".join(person.changes)) == (died is None)


def test_an_interrupted_sync_changes_nothing_and_continues(bench: SyncBench, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sync, "BATCH_SIZE", 1)
    bench.double.faults = ["", *["cut"] * 5]
    with pytest.raises(WikidataUnavailable, match="continues where it stopped"):
        bench.sync("wife", "adams")
    assert not Journal(bench.own).read().entries
    with bench.own.with_suffix(".sync").open("a") as progress:
        progress.write('{"id": "ada')
    bench.double.requests.clear()
    assert [person.id for person in bench.sync("wife", "adams").people] == ["wife", "adams"]
    assert "Q233282" not in str(bench.double.requests)
    assert not bench.own.with_suffix(".sync").exists()


def test_a_name_alone_identifies_nobody(bench: SyncBench) -> None:
    bench.double.add(
        invent("Q11", "Mara Quill", 1970),
        invent("Q12", "Otto Vane", 1931),
        invent("Q13", "Otto Vane", 1960, kind="Q95074"),
        invent("Q14", "Ivo Rell", 1965),
    )
    report = bench.sync("mara", "otto", "ivo", "pip")
    assert [person.outcome for person in report.people] == ["unidentified"] * 2
    assert report.skipped == 2
    assert "Pip" not in str(bench.double.requests)


def test_a_marriage_of_the_list_is_current_once_a_sync_confirms_it(bench: SyncBench) -> None:
    mara = invent("Q11", "Mara Quill", 1970, "Q12")
    start = {"snaktype": "value", "datavalue": {"value": {"time": "+2001-00-00T00:00:00Z", "precision": 9}}}
    mara["claims"]["P26"][0]["qualifiers"] = {"P580": [start]}
    bench.double.add(mara, invent("Q12", "Otto Vane"))
    assert bench.facts("otto").related[0].description == "married in 2001"
    bench.sync("mara")
    assert bench.facts("otto").related[0].description == "spouse, since 2001, as of January 2027"


def test_two_items_that_agree_identify_nobody(bench: SyncBench) -> None:
    bench.double.add(invent("Q12", "Otto Vane", 1960), invent("Q13", "Otto Vane", 1960))
    assert bench.sync("otto").people[0].outcome == "unidentified"


def test_a_relative_identifies_an_item_and_a_later_sync_replaces_its_facts(bench: SyncBench) -> None:
    bench.double.add(invent("Q11", "Mara Quill", 1970, "Q12"), invent("Q12", "Otto Vane"), invent("Q13", "Mara Quill"))
    assert bench.sync("mara").people[0].changes == ("qid Q11", "born 1970", "spouse:otto@-?")
    assert bench.facts("otto").related[0].status == "former"
    bench.double.add(invent("Q11", "Mara Quill", 1971))
    assert bench.sync("mara", days=6).fresh == 1
    bench.sync("mara", days=7)
    assert bench.facts("mara").born == 1971
    assert bench.facts("otto").related[0].status == "unknown"
    assert bench.sync("mara", days=14).people[0].outcome == "unchanged"
    assert bench.facts("mara").born == 1971


def test_the_users_facts_and_removed_aliases_survive(bench: SyncBench) -> None:
    bench.own.write_text('[[person]]\nname = "Douglas Adams"\nqid = "Q42"\nborn = 1946\n', encoding="utf-8")
    assert "born 1952 (not applied: your own entry wins)" in bench.sync("adams").people[0].changes
    Journal(bench.own).write(RemoveAlias("adams", "Douglas N. Adams"))
    bench.sync("adams", force=True)
    adams = bench.facts("adams")
    assert adams.born == 1946
    assert adams.died == 2001
    assert "Douglas N. Adams" not in adams.aliases


def test_a_dry_run_records_nothing_and_a_limit_leaves_the_rest_for_later(bench: SyncBench) -> None:
    report = bench.sync("adams", "wife", limit=1, dry_run=True)
    assert report.entry is None
    assert report.waiting == 1
    assert bench.facts("adams").died is None
    assert len(bench.sync("adams", "wife", limit=1).people) == 2


def test_only_one_sync_runs_at_a_time(bench: SyncBench) -> None:
    with bench.own.with_suffix(".sync").open("a") as progress:
        fcntl.flock(progress, fcntl.LOCK_EX)
        with pytest.raises(BadInput, match="Another sync"):
            bench.sync("adams")


def test_neither_a_private_address_nor_a_redirect_is_followed(bench: SyncBench) -> None:
    with pytest.raises(ForbiddenAddress):
        WikidataClient(Config.load(), bench.double.url)
    bench.double.faults = ["redirect"]
    with pytest.raises(WikidataUnavailable, match="status 302"):
        bench.sync("adams")
    assert len(bench.double.requests) == 1
