"""The scorers of people, events and search, on invented data."""

import gzip
import json
from pathlib import Path
from typing import Any

import pytest

from benchmarks.labelled import write_jsonl
from benchmarks.scorers import events, people, search
from benchmarks.scorers.rows import read_rows
from benchmarks.scorers.search_project import SearchStoryRow

WINDOW = {"id": 1, "set": "march", "since": "2026-03-01T00:00:00Z", "now": "2026-03-09T00:00:00Z", "query": "quill"}
PERIOD = {"set": "march", "days": ["2026-03-01", "2026-03-08", "2026-03-09"]}
WEDDING = "Odessa Quill marries Bram Tolliver in a secret lighthouse wedding in Cornwall"
TITLES = {"a": WEDDING, "b": WEDDING, "c": "Ivo Marsh cancels his stadium tour after knee surgery"}
STORIES = [
    {
        "id": id,
        "set": "march",
        "title": title,
        "text": f"{title}.",
        "url": f"https://{id}.example/story",
        "site": f"{id}.example",
        "published": f"2026-03-08T1{hour}:00:00Z",
    }
    for hour, (id, title) in enumerate(TITLES.items())
]


@pytest.fixture(autouse=True)
def _work_in_an_empty_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def write(name: str, *rows: dict[str, Any]) -> str:
    return str(write_jsonl(Path(name), rows))


def make_page(ids: str, **fields: object) -> dict[str, Any]:
    stories = [{"id": id, "url": f"https://{id}.example/story", "title": {"text": TITLES[id]}} for id in ids]
    return {"stories": stories, "notes": [], "partial": False, "partial_ids": [], "next": None} | fields


def make_scorer(*pages: dict[str, Any]) -> search.SearchScorer:
    stories = [SearchStoryRow.model_validate(story) for story in STORIES]
    return search.SearchScorer(lambda after="0", **_: pages[int(after)], stories)


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ([], {"gold": 4, "pred": 3, "P": 0.667, "R": 0.5, "F1": 0.571, "macroF1": 0.4, "teaser_tagged": "1/1"}),
        (["--role", "about"], {"gold": 3, "pred": 3, "P": 0.333}),
        (["--closed"], {"gold": 1, "pred": 1, "F1": 1, "exact": 1}),
    ],
)
def test_tagged_people_are_compared_with_the_labels(
    options: list[str], expected: dict[str, object], capsys: pytest.CaptureFixture[str]
) -> None:
    couple = [{"name": "Odessa Quill"}, {"name": "Søren O’Tólliver", "role": "mention"}]
    labels = write(
        "labels",
        {"id": 1, "celebrities": couple, "others": ["Ivo Marsh"], "teaser_only": ["Nell Varga"]},
        {"id": 2, "celebrities": [{"name": "Одесса Квилл"}, {"name": "Иво Марш"}]},
    )
    tags = [{"name": "Dess"}, {"name": "soren otolliver", "qid": "Q7"}, {"name": "Ivo Marsh"}, {"name": "Nell Varga"}]
    answers = write("answers", {"id": 1, "celebrities": tags})
    reference = write("reference", {"id": "quill", "name": "Odessa Quill", "aliases": ["Dess"]})
    people.main([labels, answers, "--gazetteer", reference, *options])
    figures = json.loads(capsys.readouterr().out)
    assert {name: figures[name] for name in expected} == expected


@pytest.mark.parametrize(
    ("label", "expected"),
    [
        ({"same": ["a", "b"]}, "F1 1.000 split 0 of 1 buried 0 of 1 silent 0 retold 0 of 1"),
        ({"same": ["a", "b", "c"]}, "F1 0.500 split 1 of 2 buried 0 of 1"),
        ({"same": ["a", "c"]}, "F1 0.000 split 1 of 1 buried 1 of 1 silent 1"),
        ({"same": ["a"], "open": ["b"]}, "F1 n/a split 0 of 0 buried 0 of 1"),
        ({"stories": ["a", "b"], "outlet": "Late News", "was_first": True}, "false_first 0 of 0 true_first 0 of 1"),
    ],
)
def test_events_are_compared_with_the_labels(
    label: dict[str, Any], expected: str, capsys: pytest.CaptureFixture[str]
) -> None:
    events.main([write("labels", PERIOD, label), write("stories", *reversed(STORIES))])
    assert expected in capsys.readouterr().out.splitlines()[-1]


@pytest.mark.parametrize(
    ("label", "message"),
    [
        ({"same": ["a", "z"]}, "labels, line 1: the id 'z' is not among the stories"),
        ({"same": ["a", "b"]}, "labels has no period"),
        ({"event": ["a"]}, "labels, line 1: a label needs"),
    ],
)
def test_a_wrong_label_of_an_event_is_refused(label: dict[str, Any], message: str) -> None:
    with pytest.raises(SystemExit, match=message):
        events.main([write("labels", label), write("stories", *STORIES)])


@pytest.mark.parametrize(
    ("results", "labels", "fault"),
    [
        ("ba", {}, ""),
        ("", {}, "no results"),
        ("bc", {}, "no answer in the first five"),
        ("ba", {"not_first": ["b"]}, "a bad first result"),
        ("ba", {"may_be_first": []}, "a bad first result"),
        ("ba", {"may_be_first": ["b"]}, ""),
    ],
)
def test_a_good_search_has_an_answer_and_no_bad_first_result(results: str, labels: dict[str, Any], fault: str) -> None:
    row = search.RankedSearchRow(**WINDOW, answers=["a"], **labels)
    assert make_scorer(make_page(results)).score(row).fault == fault


def test_an_exact_search_counts_the_full_matches_of_all_pages(capsys: pytest.CaptureFixture[str]) -> None:
    scorer = make_scorer(make_page("a", next="1"), make_page("bc", partial_ids=["c"], next="2"))
    right = search.ExactSearchRow(**WINDOW, expected=["b"], optional=["a"])
    wrong = search.ExactSearchRow(**WINDOW, expected=["b", "c"])
    assert search.report_verdicts([scorer.score(right), scorer.score(wrong)]) == {"good": 0, "exact": 1}
    assert "quill: 1 of 2 missing, 1 extra" in capsys.readouterr().out


def test_an_answer_from_after_the_search_is_refused() -> None:
    searches = write("searches", WINDOW | {"now": "2026-03-08T11:00:00Z", "answers": ["b", "c"]})
    with pytest.raises(SystemExit, match="the id 'c' is not among the stories of the set 'march'"):
        search.main(["--stories", write("stories", *STORIES), "--searches", searches])


@pytest.mark.parametrize(
    ("content", "message"),
    [(b"", "rows.gz is empty"), (b"\n{", "line 2 is not JSON"), (b'{"id": 1}', "line 1: celebrities: Field required")],
)
def test_a_mistake_in_a_file_is_reported_with_its_place(content: bytes, message: str) -> None:
    Path("rows.gz").write_bytes(gzip.compress(content))
    with pytest.raises(SystemExit, match=message):
        read_rows(Path("rows.gz"), people.TextLabels)


def test_a_missing_file_is_reported() -> None:
    with pytest.raises(SystemExit, match="Could not read labels: No such file"):
        people.main(["labels", "answers"])
