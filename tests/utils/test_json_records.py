import json
from functools import partial
from pathlib import Path

import pytest
from hypothesis import HealthCheck, given, settings, strategies

from aggregator.errors import BadInput
from aggregator.utils.json_records import read_json_records

ADA, BO = {"title": "Zoë Ümber", "tags": [{"id": 1}]}, {"title": "Bo"}


dumps = partial(json.dumps, ensure_ascii=False)


@pytest.mark.parametrize(
    "text",
    [
        f"{dumps(ADA)}\n{dumps(BO)}\n",
        dumps([ADA, BO]),
        dumps([ADA, BO], indent=2),
        dumps({"status": "ok", "articles": [ADA, BO]}),
        dumps({"response": {"pages": [1, 2, 3], "docs": [ADA, BO]}}, indent=1),
    ],
)
@pytest.mark.parametrize("charset", ["utf-8", "utf-8-sig", "utf-16", "cp1252"])
def test_records_are_found_in_every_layout(tmp_path: Path, text: str, charset: str) -> None:
    (tmp_path / "file").write_text(text, encoding=charset)
    assert [line.fields for line in read_json_records(tmp_path / "file", lambda record: "title" in record)] == [ADA, BO]


def test_a_single_record_may_span_several_lines(tmp_path: Path) -> None:
    (tmp_path / "file").write_text(dumps(ADA, indent=2))
    assert [line.fields for line in read_json_records(tmp_path / "file", lambda record: "title" in record)] == [ADA]


def test_an_invalid_record_does_not_hide_the_others(tmp_path: Path) -> None:
    (tmp_path / "file").write_text(f"[{dumps(ADA)}, 7, {dumps(BO)}]")
    assert [line.error for line in read_json_records(tmp_path / "file", lambda record: "title" in record)] == [
        "",
        "it is not a JSON object",
        "",
    ]


def read_text(tmp_path: Path, text: str) -> list[object]:
    (tmp_path / "file").write_text(text, encoding="utf-8")
    return [line.fields for line in read_json_records(tmp_path / "file", lambda record: "title" in record)]


@settings(max_examples=40, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(title=strategies.text('a ,]}"\\'))
def test_a_comma_after_the_last_item_is_ignored_except_in_a_string(tmp_path: Path, title: str) -> None:
    assert read_text(tmp_path, f'[\n{{"title": {dumps(title)}, }},\n{dumps(BO)},\n]') == [{"title": title}, BO]


@pytest.mark.parametrize(("right", "wrong", "line"), [("},\n {", "}\n {", 10), ('"Bo"\n }\n]', '"Bo', 11)])
def test_a_mistake_in_an_array_gives_one_error_with_its_line(tmp_path: Path, right: str, wrong: str, line: int) -> None:
    with pytest.raises(BadInput, match=f"is not valid JSON .*line {line} "):
        read_text(tmp_path, dumps([ADA, BO], indent=1).replace(right, wrong))


def test_json_lines_may_start_with_an_invalid_line(tmp_path: Path) -> None:
    assert read_text(tmp_path, f"{{oops\n{dumps(BO)}\n") == [None, BO]
