from pathlib import Path

import pytest

from aggregator.attribution import Outlets
from aggregator.attribution.outlets import KINDS, Name, Outlet, load
from aggregator.errors import BadGazetteer
from aggregator.people.spelling.fold import key

HEADER = "id,name,aliases,domains,kind,country\n"


def make_outlet(slug: str, *names: str, domains: tuple[str, ...] = ()) -> Outlet:
    return Outlet(slug, names[0], tuple(map(Name, names)), domains, source=f"invented:{slug}")


def test_the_shipped_table_has_many_outlets_of_all_kinds(outlets: Outlets) -> None:
    assert len(outlets.entries) >= 260
    assert {outlet.kind for outlet in outlets.entries.values()} == KINDS
    assert {"US", "GB", "AU", "IN", "FR"} <= {outlet.country for outlet in outlets.entries.values()}


def test_no_outlet_lists_a_spelling_twice(outlets: Outlets) -> None:
    for outlet in outlets.entries.values():
        spellings = [(key(name.text), name.need, name.text.endswith("!")) for name in outlet.names]
        assert len(spellings) == len(set(spellings)), outlet


def test_an_id_is_a_slug(outlets: Outlets) -> None:
    assert [slug for slug in outlets.entries if not slug.replace("-", "").isalnum() or slug != slug.lower()] == []


@pytest.mark.parametrize(
    ("first", "second", "message"),
    [
        (make_outlet("a", "Quay Post"), make_outlet("a", "Bay Post"), "id 'a'"),
        (
            make_outlet("a", "Quay Post"),
            make_outlet("b", "Bay Post", "the QUAY post".removeprefix("the ")),
            "name 'quay post'",
        ),
        (
            make_outlet("a", "Quay", domains=("q.example",)),
            make_outlet("b", "Bay", domains=("q.example",)),
            "domain 'q.example'",
        ),
    ],
)
def test_a_duplicate_id_name_or_domain_is_rejected(first: Outlet, second: Outlet, message: str) -> None:
    with pytest.raises(BadGazetteer, match=message) as error:
        Outlets.of([first, second])
    assert "invented:" in str(error.value)


def test_an_outlet_is_found_by_the_domain_of_a_url(outlets: Outlets) -> None:
    for url in ("https://www.tmz.com/2026/a", "https://amp.tmz.com/", "http://TMZ.com"):
        outlet = outlets.find_by_url(url)
        assert outlet is not None
        assert outlet.id == "tmz"
    assert outlets.find_by_url("https://nobody.example/tmz.com") is None
    assert outlets.find_by_url("no address") is None


@pytest.mark.parametrize(
    ("row", "message"),
    [
        ("a,Quay,Q {maybe},,site,US", "is invalid"),
        ("a,Quay,,,leaflet,US", "kind 'leaflet'"),
        ("a,Quay", "expected 6 columns"),
    ],
)
def test_a_bad_row_is_reported_with_its_line(tmp_path: Path, row: str, message: str) -> None:
    (tmp_path / "quay.csv").write_text(HEADER + row + "\n", encoding="utf-8")
    with pytest.raises(BadGazetteer, match=message) as error:
        load(tmp_path)
    assert "quay.csv:2" in str(error.value)


def test_a_wrong_header_is_reported(tmp_path: Path) -> None:
    (tmp_path / "quay.csv").write_text("name,id\n", encoding="utf-8")
    with pytest.raises(BadGazetteer, match="Expected id,name"):
        load(tmp_path)


def test_an_alias_can_add_a_condition_to_the_outlets_name(tmp_path: Path) -> None:
    (tmp_path / "quay.csv").write_text(HEADER + "quay,Quay,Quay {word}; The Quay,,magazine,GB\n", encoding="utf-8")
    assert load(tmp_path).entries["quay"].names == (Name("Quay", "word"), Name("The Quay"))


@pytest.mark.parametrize(
    ("host", "name"),
    [
        ("gizmodo.com", None),
        ("io9.gizmodo.com", "io9"),
        ("espn.go.com", "ESPN"),
        ("disney.go.com", None),
        ("www.gamesradar.com", None),
        ("www.sfgate.com", "SFGate"),
        ("tea.substack.com", None),
    ],
)
def test_an_outlet_has_only_the_hosts_that_are_its_alone(host: str, name: str | None) -> None:
    outlet = load().find_by_url(f"https://{host}/a")
    assert (outlet.name if outlet else None) == name
