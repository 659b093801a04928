"""What docs/python.md shows and says."""

import doctest
import re
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

import pandas
import pytest

import aggregator
from aggregator.archive import runs
from aggregator.demo.outlets import DemoOutlets
from aggregator.drops import Drop
from aggregator.errors import BadInput, UnknownPerson
from aggregator.index import open_index
from aggregator.index.takedowns import Takedown, save_takedown
from tests.support.forked import ROOT

PAGE = "news/marlo-vance-mayor"


def page(demo: Path) -> bytes:
    """A page that the demo has fetched."""
    files = runs.list_files(demo / "var/archive", "done")
    return next(one.body for path in files for one in runs.read_pages(path) if PAGE in one.url)


def test_the_examples_of_the_docs_work_as_written(demo: Path) -> None:
    (demo / "page.html").write_bytes(page(demo))
    failed, tried = doctest.testfile(str(ROOT / "docs" / "python.md"), module_relative=False, report=True)
    assert tried > 10
    assert not failed


def test_the_docs_name_each_of_the_ten_names() -> None:
    told = (ROOT / "docs" / "python.md").read_text(encoding="utf-8").partition("\n## ")[0]
    names = set(aggregator.__all__) - {"__version__"}
    assert len(names) == 10
    assert {word for word in re.findall(r"`(\w+)", told) if word in names} == names
    assert all(getattr(aggregator, name).__doc__ for name in names)
    assert names <= set(dir(aggregator))
    assert not hasattr(aggregator, "nothing")


def test_a_page_is_read_from_its_address(demo: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with DemoOutlets(datetime(2026, 12, 1, tzinfo=UTC)) as outlets:
        monkeypatch.setenv("AGGREGATOR_ALLOWED_PRIVATE_HOSTS", outlets.addresses["glimmer"])
        path = next(one.path for one in outlets.resources("glimmer") if "odessa-quill" in one.path)
        assert "Odessa Quill" in aggregator.read(outlets.url("glimmer", path)).title
        with pytest.raises(BadInput, match="could not be fetched: http 404"):
            aggregator.read(outlets.url("glimmer", "/nowhere/"))


def test_what_is_no_story_is_refused_with_the_reason(demo: Path) -> None:
    with pytest.raises(Drop):
        aggregator.read("<html><body><p>Too little.</p></body></html>")
    with pytest.raises(BadInput, match=r"'nowhere.html' cannot be read"):
        aggregator.read("nowhere.html")


def test_an_index_says_what_it_does_not_have(demo: Path) -> None:
    with aggregator.open() as index:
        with pytest.raises(UnknownPerson, match="No celebrity called 'Nobody Atall' is known"):
            index.search(celebrity="Nobody Atall")
        for which in ("https://nowhere.example/x", "x", "https://"):
            with pytest.raises(aggregator.AggregatorError):
                index.story(which)
        with pytest.raises(BadInput, match="'x' is not in the index"):
            index.event("x")


def test_a_search_goes_on_until_its_limit(demo: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("aggregator.programs.news.PAGE", 7)
    with aggregator.open() as index:
        found = index.search(limit=20)
        assert len({story.id for story in found}) == 20
        assert len(index.search(limit=1000)) == found.total > 40


def test_times_may_be_dates_of_python_and_a_limit_none(demo: Path) -> None:
    with aggregator.open() as index:
        newest = max(story.published for story in index.search() if story.published)
        day = newest.date()
        assert index.search(since=day).total == index.search(since=f"{day}").total > 0
        assert index.search(since=newest).total < index.search(until=newest).total
        assert len(index.search(limit=None)) == index.search().total
        assert f"{day:%B}" in index.digest(day)


def test_a_card_shows_a_page_as_text(demo: Path) -> None:
    with aggregator.open() as index:
        (story,) = index.add({"title": "<script>alert(1)</script> wed", "url": "https://a.example/1"})
        assert "<script>" not in story._repr_html_()
        assert "&lt;script&gt;" in index.search("wed")._repr_html_()


def test_a_data_frame_is_one_call_away_where_pandas_is(demo: Path) -> None:
    with aggregator.open() as index:
        table = aggregator.frame(index.search("Odessa Quill"))
        assert isinstance(table, pandas.DataFrame)
        assert str(table["published"].dtype).startswith("datetime64")
        assert len(aggregator.frame(index.clusters())) > 5


def test_without_pandas_it_is_said_what_to_install(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(__import__("sys").modules, "pandas", None)
    with pytest.raises(BadInput, match="pip install pandas"):
        aggregator.frame([])


def test_stories_and_events_have_a_label_only_with_its_sentence(demo: Path) -> None:
    with aggregator.open() as index:
        stories = index.search(limit=None)
        assert all((story.label is None) is (story.sentence is None) for story in stories)
        denial = next(story for story in stories if story.label == "denial")
        assert denial.sentence in f"{denial.title} {denial.body}"
        event = index.event(denial.id)
        assert event.citation.evidence.label == "denial"
        assert "denial" in {group.citation.evidence.label for group in event.evidence}


def test_a_story_that_was_taken_down_cannot_be_added(tmp_path: Path, small_gazetteer: None) -> None:
    record = {"title": "Mara Quill sells a boat", "url": "https://news.example/boat"}
    with closing(open_index(f"embedded:{tmp_path}")) as index:
        save_takedown(index, Takedown(record["url"], False, datetime(2026, 12, 1, tzinfo=UTC), "desk"))
    with aggregator.open(f"embedded:{tmp_path}") as news:
        with pytest.raises(Drop, match="was taken down"):
            news.add(record)
        assert len(news) == 0
