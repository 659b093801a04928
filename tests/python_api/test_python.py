"""The Python API that docs/python.md describes."""

import doctest
import re
import sys
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

import pandas
import pytest

import aggregator
from aggregator.demo.outlets import DemoOutlets
from aggregator.drops import Drop
from aggregator.errors import BadInput, UnknownPerson
from aggregator.index import open_index
from aggregator.index.takedowns import Takedown, save_takedown
from aggregator.pipeline.archive import runs
from tests.support.forked import ROOT

STORY_PATH = "news/marlo-vance-mayor"


def read_archived_page(demo: Path) -> bytes:
    """Return the HTML of a story from the demo's archive."""
    files = runs.list_files(demo / "var/archive", "done")
    return next(page.body for path in files for page in runs.read_pages(path) if STORY_PATH in page.url)


def test_the_examples_of_the_docs_work_as_written(demo: Path) -> None:
    (demo / "page.html").write_bytes(read_archived_page(demo))
    failed, tried = doctest.testfile(str(ROOT / "docs" / "python.md"), module_relative=False, report=True)
    assert tried > 10
    assert not failed


def test_the_docs_list_all_public_names() -> None:
    introduction = (ROOT / "docs" / "python.md").read_text(encoding="utf-8").partition("\n## ")[0]
    names = set(aggregator.__all__) - {"__version__"}
    assert len(names) == 13
    assert {word for word in re.findall(r"`(\w+)", introduction) if word in names} == names
    assert all(getattr(aggregator, name).__doc__ for name in names)
    assert names <= set(dir(aggregator))
    assert not hasattr(aggregator, "nothing")


def test_read_fetches_a_url(demo: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with DemoOutlets(datetime(2026, 12, 1, tzinfo=UTC)) as outlets:
        monkeypatch.setenv("AGGREGATOR_ALLOWED_PRIVATE_HOSTS", outlets.addresses["glimmer"])
        path = next(resource.path for resource in outlets.resources("glimmer") if "odessa-quill" in resource.path)
        assert "Odessa Quill" in aggregator.read(outlets.url("glimmer", path)).title
        with pytest.raises(BadInput, match="could not be fetched: http 404"):
            aggregator.read(outlets.url("glimmer", "/nowhere/"))


def test_read_raises_for_a_non_story_or_a_missing_file(demo: Path) -> None:
    with pytest.raises(Drop):
        aggregator.read("<html><body><p>Too little.</p></body></html>")
    with pytest.raises(BadInput, match=r"'nowhere.html' cannot be read"):
        aggregator.read("nowhere.html")


def test_unknown_people_stories_and_events_raise_errors(demo: Path) -> None:
    with aggregator.open() as index:
        with pytest.raises(UnknownPerson, match="No celebrity called 'Nobody Atall' is known"):
            index.search(celebrity="Nobody Atall")
        for key in ("https://nowhere.example/x", "x", "https://"):
            with pytest.raises(aggregator.AggregatorError):
                index.story(key)
        with pytest.raises(BadInput, match="'x' is not in the index"):
            index.event("x")


def test_a_search_fetches_pages_until_it_reaches_the_limit(demo: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("aggregator.python_api.news.PAGE", 7)
    with aggregator.open() as index:
        results = index.search(limit=20)
        assert len({story.id for story in results}) == 20
        assert len(index.search(limit=1000)) == results.total > 40


def test_a_search_accepts_date_objects_and_no_limit(demo: Path) -> None:
    with aggregator.open() as index:
        newest = max(story.published for story in index.search() if story.published)
        day = newest.date()
        assert index.search(since=day).total == index.search(since=f"{day}").total > 0
        assert index.search(since=newest).total < index.search(until=newest).total
        assert len(index.search(limit=None)) == index.search().total
        assert f"{day:%B}" in index.digest(day)


def test_the_notebook_representation_escapes_html(demo: Path) -> None:
    with aggregator.open() as index:
        (story,) = index.add({"title": "&lt;script&gt;alert(1)&lt;/script&gt; wed", "url": "https://a.example/1"})
        assert "<script>" not in story._repr_html_()
        assert "&lt;script&gt;" in index.search("wed")._repr_html_()


def test_frame_returns_a_pandas_data_frame(demo: Path) -> None:
    with aggregator.open() as index:
        table = aggregator.frame(index.search("Odessa Quill"))
        assert isinstance(table, pandas.DataFrame)
        assert str(table["published"].dtype).startswith("datetime64")
        assert len(aggregator.frame(index.clusters())) > 5


def test_missing_pandas_gives_an_install_hint(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(sys.modules, "pandas", None)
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


def test_a_celebrity_has_their_own_news_unless_mentions_are_asked_for(demo: Path) -> None:
    hotel = {"title": "A hotel opens on the quay", "url": "https://news.example/hotel"}
    with aggregator.open() as index:
        (mention,) = index.add(hotel | {"body": "It has nine rooms. Odessa Quill was among the guests."})
        own, everything = (index.celebrity("Odessa Quill", None, mentions=flag).stories for flag in (False, True))
        assert own.total == len(own) > 0
        assert all("Quill" in story.title for story in own)
        assert mention.id in {story.id for story in everything}
        assert index.celebrity("Odessa Quill", 2).stories.found == own.found[:2]


def test_caveats_are_found_for_stories_and_for_ids(demo: Path) -> None:
    with aggregator.open() as index:
        stories = index.search("is:denied")
        caveats = index.caveats(stories)
        assert "denial" in {quote.kind for quote in caveats[stories[0].id].quotes}
        assert index.caveats(story.id for story in stories) == caveats
        assert index.caveats(["unknown"])["unknown"].quotes == ()
