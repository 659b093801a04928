"""Syncing an outdated shipped list with a mock of Wikidata."""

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
from aggregator.people.gazetteer.changes.operations import Add, RemoveAlias, SetItem
from aggregator.people.gazetteer.check import find_problems
from aggregator.people.gazetteer.entry import Provenance
from aggregator.people.gazetteer.journal import ChangeRefused, Journal
from aggregator.people.gazetteer.version import version
from aggregator.people.wikidata import sync
from aggregator.people.wikidata.client import WikidataClient, WikidataUnavailable
from aggregator.people.wikidata.sync import SyncReport, sync_people
from tests.support.wikidata import MockWikidata, make_entity, serve_wikidata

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
class SyncProject:
    """A people file and a mock server. `waits` records the seconds that the client would have slept."""

    people_file: Path
    server: MockWikidata
    waits: list[float] = field(default_factory=list)
    answer_s: float = 0.0  # how long each answer seems to take

    def sync(self, *slugs: str, days: int = 0, **options: Any) -> SyncReport:
        config = Config.load().model_copy(update={"allowed_private_hosts": (self.server.host,), "contact": "me@a.test"})
        client = WikidataClient(
            config, self.server.url, self.waits.append, lambda: self.answer_s * len(self.server.requests)
        )
        return sync_people(self.people_file, slugs, client, NOW + timedelta(days=days), **options)

    def load_facts(self, slug: str) -> PersonFacts:
        return get_facts(load(self.people_file), slug, NOW.date())


@pytest.fixture
def project(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[SyncProject]:
    folder = tmp_path / "shipped"
    folder.mkdir()
    for name, text in FILES.items():
        (folder / f"{name}.csv").write_text(text, encoding="utf-8")
    monkeypatch.setattr(loading, "DATA", folder)
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    with serve_wikidata() as server:
        yield SyncProject(tmp_path / "people.toml", server)


def test_a_stale_marriage_and_a_missing_death_are_corrected_until_the_sync_is_undone(project: SyncProject) -> None:
    before = version(load(project.people_file))
    assert project.load_facts("husband").related[0].status == "unknown"
    assert project.sync("adams", "wife", "gone").describe() == "3 checked, 2 changed, 1 not identified"
    adams, (marriage,) = project.load_facts("adams"), project.load_facts("husband").related
    origin = Provenance("wikidata", "2027-01-10")
    assert adams.qid == "Q42"
    assert adams.died == 2001
    assert adams.origins["died"] == origin
    assert "Douglas Noël Adams" in adams.aliases
    assert marriage.status == "former"
    assert marriage.until == 2014
    assert marriage.origin == origin
    assert find_problems(load(project.people_file), NOW.date()) == ()
    Journal(project.people_file).undo()
    assert version(load(project.people_file)) == before
    assert len(project.sync("adams").people) == 1


def test_the_client_sends_its_contact_and_honours_retry_after(project: SyncProject) -> None:
    project.server.faults = ["429", "cut", "maxlag", "", "html"]
    project.sync("adams")
    assert project.load_facts("adams").died == 2001
    assert project.waits[:6] == [0, 42, 10, 20, 0.5, 5]
    assert all("me@a.test" in request["agent"] for request in project.server.requests)


@pytest.mark.parametrize(("answer_s", "pause_s"), [(0.9, 0.5), (1.1, 5)])
def test_a_slow_answer_is_followed_by_a_longer_pause(project: SyncProject, answer_s: float, pause_s: float) -> None:
    project.answer_s = answer_s
    project.sync("adams")
    assert set(project.waits[1:]) == {pause_s}


def test_a_sync_that_runs_out_of_time_records_what_it_has(
    project: SyncProject, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sync, "BATCH_SIZE", 1)
    report = project.sync("adams", "wife", should_stop=lambda: True)
    assert report.waiting == 1
    assert project.load_facts("adams").died == 2001


def test_requests_do_not_send_maxlag(project: SyncProject) -> None:
    project.sync("adams")
    assert {request.get("maxlag") for request in project.server.requests} == {None}


def test_a_sync_without_a_contact_warns(project: SyncProject, caplog: pytest.LogCaptureFixture) -> None:
    settings = {"allowed_private_hosts": (project.server.host,), "contact": ""}
    WikidataClient(Config.load().model_copy(update=settings), project.server.url)
    assert "CONTACT is not set" in caplog.text


@pytest.mark.parametrize(
    ("name", "born", "died"),
    [("Ned Harrow", 1990, None), ("Ned Harrow", 1952, 2001), ("Douglas Noël Adams", 1990, 2001)],
)
def test_an_item_is_ignored_if_both_name_and_birth_year_differ(
    project: SyncProject, name: str, born: int, died: int | None
) -> None:
    project.people_file.write_text(
        f'[[person]]\nid = "own"\nname = "{name}"\nborn = {born}\nqid = "Q42"\n', encoding="utf-8"
    )
    (person,) = project.sync("own").people
    assert project.load_facts("own").died == died
    assert ("check the id" in " ".join(person.changes)) == (died is None)


def test_an_interrupted_sync_changes_nothing_and_can_be_resumed(
    project: SyncProject, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sync, "BATCH_SIZE", 1)
    with pytest.raises(WikidataUnavailable, match="continues where it stopped"):
        project.sync("wife", "adams", on_progress=lambda done, total: project.server.faults.extend(["cut"] * 5))
    assert not Journal(project.people_file).read().entries
    with project.people_file.with_suffix(".sync").open("a") as progress:
        progress.write('{"id": "ada')
    project.server.requests.clear()
    assert [person.id for person in project.sync("wife", "adams").people] == ["wife", "adams"]
    assert "Q233282" not in str(project.server.requests)
    assert not project.people_file.with_suffix(".sync").exists()


def test_a_name_alone_does_not_identify_a_person(project: SyncProject) -> None:
    project.server.add(
        make_entity("Q11", "Mara Quill", 1970),
        make_entity("Q12", "Otto Vane", 1931, occupation="film actor"),
        make_entity("Q13", "Otto Vane", 1960, kind="Q95074", occupation="film actor"),
        make_entity("Q14", "Ivo Rell", 1965, occupation="film actor"),
    )
    report = project.sync("mara", "otto", "ivo", "pip")
    assert [person.outcome for person in report.people] == ["unidentified"] * 2
    assert report.skipped == 2
    assert "Pip" not in str(project.server.requests)


def test_a_marriage_of_the_list_is_current_once_a_sync_confirms_it(project: SyncProject) -> None:
    mara = make_entity("Q11", "Mara Quill", 1970, "Q12")
    start = {"snaktype": "value", "datavalue": {"value": {"time": "+2001-00-00T00:00:00Z", "precision": 9}}}
    mara["claims"]["P26"][0]["qualifiers"] = {"P580": [start]}
    project.server.add(mara, make_entity("Q12", "Otto Vane"))
    assert project.load_facts("otto").related[0].description == "married in 2001"
    project.sync("mara")
    assert project.load_facts("otto").related[0].description == "spouse, since 2001, as of January 2027"


def test_two_matching_items_leave_the_person_unidentified(project: SyncProject) -> None:
    project.server.add(*(make_entity(qid, "Otto Vane", 1960, occupation="film actor") for qid in ("Q12", "Q13")))
    assert project.sync("otto").people[0].outcome == "unidentified"


def test_a_relative_identifies_an_item_and_a_later_sync_replaces_its_facts(project: SyncProject) -> None:
    project.server.add(
        make_entity("Q11", "Mara Quill", 1970, "Q12"), make_entity("Q12", "Otto Vane"), make_entity("Q13", "Mara Quill")
    )
    assert project.sync("mara").people[0].changes == ("qid Q11", "born 1970", "spouse:otto@-?")
    assert project.load_facts("otto").related[0].status == "former"
    project.server.add(make_entity("Q11", "Mara Quill", 1971))
    assert project.sync("mara", days=6).fresh == 1
    project.sync("mara", days=7)
    assert project.load_facts("mara").born == 1971
    assert project.load_facts("otto").related[0].status == "unknown"
    assert project.sync("mara", days=14).people[0].outcome == "unchanged"
    assert project.load_facts("mara").born == 1971


def test_the_users_facts_and_removed_aliases_survive(project: SyncProject) -> None:
    project.people_file.write_text('[[person]]\nname = "Douglas Adams"\nqid = "Q42"\nborn = 1946\n', encoding="utf-8")
    assert "born 1952 (not applied: your own entry wins)" in project.sync("adams").people[0].changes
    Journal(project.people_file).write(RemoveAlias("adams", "Douglas N. Adams"))
    project.sync("adams", force=True)
    adams = project.load_facts("adams")
    assert adams.born == 1946
    assert adams.died == 2001
    assert "Douglas N. Adams" not in adams.aliases


def test_a_dry_run_records_nothing_and_a_limit_leaves_the_rest_for_later(project: SyncProject) -> None:
    report = project.sync("adams", "wife", limit=1, dry_run=True)
    assert report.entry is None
    assert report.waiting == 1
    assert project.load_facts("adams").died is None
    assert len(project.sync("adams", "wife", limit=1).people) == 2


def test_only_one_sync_runs_at_a_time(project: SyncProject) -> None:
    with project.people_file.with_suffix(".sync").open("a") as progress:
        fcntl.flock(progress, fcntl.LOCK_EX)
        with pytest.raises(BadInput, match="Another sync"):
            project.sync("adams")


def test_neither_a_private_address_nor_a_redirect_is_followed(project: SyncProject) -> None:
    with pytest.raises(ForbiddenAddress):
        WikidataClient(Config.load(), project.server.url)
    project.server.faults = ["redirect"]
    with pytest.raises(WikidataUnavailable, match="status 302"):
        project.sync("adams")
    assert len(project.server.requests) == 1


def make_year(year: int) -> dict[str, Any]:
    return {"snaktype": "value", "datavalue": {"value": {"time": f"+{year}-00-00T00:00:00Z", "precision": 9}}}


def make_reference(qid: str) -> dict[str, Any]:
    return {"snaktype": "value", "datavalue": {"value": {"id": qid}}} if qid else {"snaktype": "somevalue"}


def with_statements(entity: dict[str, Any], statements: str) -> dict[str, Any]:
    """Add statements such as "partner Q12 2005 2010; spouse Q13 2015". An end may be "?" or "marriage"."""
    for statement in filter(None, statements.split("; ")):
        kind, other, since, end, *_ = [*statement.split(), "", ""]
        qualifiers = {"P580": [make_year(int(since))]} if since.isdecimal() else {}
        if end == "marriage":
            qualifiers["P1534"] = [make_reference("Q8445")]
        elif end:
            qualifiers["P582"] = [make_reference("") if end == "?" else make_year(int(end))]
        claims = entity["claims"].setdefault({"spouse": "P26", "partner": "P451"}[kind], [])
        claims.append({"mainsnak": make_reference(other.strip("?")), "qualifiers": qualifiers})
    return entity


CURRENT, UNKNOWN = "partner, since 2005, as of January 2027", "relationship began in 2005"
MARRIED = "spouse, since 2012, as of January 2027"


@pytest.mark.parametrize(
    ("hers", "his", "description"),
    [
        ("partner Q22 2005", "partner Q21 2005", CURRENT),
        ("partner Q22 2005; spouse Q99 1999 2004; partner Q98 1995", "spouse Q97 - 2005", CURRENT),
        ("partner Q22 2005; spouse Q99 2015", "partner Q21 2005", UNKNOWN),
        ("partner Q22 2005; partner Q99 2010 2012", "", UNKNOWN),
        ("partner Q22 2005; spouse ? 2015", "", UNKNOWN),
        ("partner Q22 2005; partner Q99 2005", "", UNKNOWN),
        ("partner Q22 2005; partner Q99", "", UNKNOWN),
        ("partner Q22 2005", "spouse Q99 2015", UNKNOWN),
        ("partner Q22; spouse Q99 1999 2004", "", "partner, past or present"),
        ("spouse Q22 2012; partner Q99 2020", "", "married in 2012"),
        ("partner Q22 2005 marriage; spouse Q22 2012", "", MARRIED),
        ("partner Q22 2005 ?; spouse Q22 2012", "partner Q21 2005 2012", MARRIED),
        ("spouse Q22 2012", "partner Q21 2005 ?", MARRIED),
        ("partner Q22 2012 2012; spouse Q22 2012", "", "married in 2012"),
        ("partner Q22 2005 marriage", "", UNKNOWN),
        ("partner Q22 2005; spouse Q22 2012 2020", "", "spouse, 2012\N{EN DASH}2020"),
        ("partner Q22 2005 2010", "", "partner, 2005\N{EN DASH}2010"),
        ("spouse Q22 1999 2003; partner Q22 2005", "", CURRENT),
    ],
)
def test_a_relationship_is_current_only_if_nothing_in_either_item_follows_it(
    project: SyncProject, hers: str, his: str, description: str
) -> None:
    project.people_file.write_text(
        '[[person]]\nname = "Ines Calloway"\nqid = "Q21"\n[[person]]\nname = "Ravi Oakhollow"\nqid = "Q22"\n'
    )
    project.server.add(
        with_statements(make_entity("Q21", "Ines Calloway"), hers),
        with_statements(make_entity("Q22", "Ravi Oakhollow"), his),
    )
    for slug in ("ines-calloway", "ravi-oakhollow"):
        project.sync(slug)
        assert [other.description for other in project.load_facts("ravi-oakhollow").related] == [description]


def test_a_later_marriage_ends_what_an_earlier_sync_confirmed(project: SyncProject) -> None:
    project.server.add(with_statements(make_entity("Q11", "Mara Quill"), "spouse Q12 2001"))
    project.server.add(make_entity("Q12", "Otto Vane"))
    project.sync("mara")
    project.server.add(with_statements(make_entity("Q12", "Otto Vane"), "spouse Q99 2026"))
    assert project.sync("mara", days=7).people[0].changes == ("spouse:otto@2001- (may be over)",)
    assert project.load_facts("mara").related[0].status == "unknown"


def test_the_changes_leave_out_a_partnership_that_led_to_a_marriage(project: SyncProject) -> None:
    mara = with_statements(make_entity("Q11", "Mara Quill"), "partner Q12 1999 marriage; spouse Q12 2002")
    project.server.add(mara, make_entity("Q12", "Otto Vane"))
    assert project.sync("mara").people[0].changes == ("qid Q11", "spouse:otto@2002-")


def add_namesake(project: SyncProject, occupation: str) -> None:
    """Add the reality star Theo Marsh, and an item with his name and year of birth whose person has died."""
    Journal(project.people_file).write(Add("Theo Marsh", occupations=("reality",), born=1992))
    entity = make_entity("Q31", "Theo Marsh", 1992, occupation=occupation)
    entity["claims"]["P570"] = [{"mainsnak": make_year(2019)}]
    project.server.add(entity)


@pytest.mark.parametrize(("occupation", "died"), [("cricketer", None), ("", None), ("television personality", 2019)])
def test_a_name_and_a_birth_year_need_the_occupation_too(
    project: SyncProject, occupation: str, died: int | None
) -> None:
    add_namesake(project, occupation)
    project.sync("theo-marsh")
    assert project.load_facts("theo-marsh").died == died


def test_an_unidentified_person_is_named_with_the_candidates_and_can_be_given_an_item(project: SyncProject) -> None:
    add_namesake(project, "cricketer")
    report = project.sync("theo-marsh")
    assert report.unidentified == ["theo-marsh"]
    assert report.people[0].changes == ("not identified; candidates: Q31 (born 1992, cricketer)",)
    Journal(project.people_file).write(SetItem("theo-marsh", "Q31"))
    project.sync("theo-marsh", force=True)
    assert project.load_facts("theo-marsh").died == 2019


def test_an_earlier_match_with_another_occupation_is_reported_and_can_be_removed(project: SyncProject) -> None:
    add_namesake(project, "television personality")
    project.sync("theo-marsh")
    project.server.add(make_entity("Q31", "Theo Marsh", 1992, occupation="cricketer"))
    assert project.sync("theo-marsh", force=True).unidentified == ["theo-marsh"]
    Journal(project.people_file).write(SetItem("theo-marsh", None))
    assert project.load_facts("theo-marsh").died is None
    assert project.sync("theo-marsh", force=True).skipped == 1


@pytest.mark.parametrize(("qid", "reason"), [("Q7747", "also used by"), ("cricketer", "not a Wikidata id")])
def test_an_item_that_is_taken_or_malformed_is_refused(project: SyncProject, qid: str, reason: str) -> None:
    with pytest.raises(ChangeRefused, match=reason):
        Journal(project.people_file).write(SetItem("mara", qid))
