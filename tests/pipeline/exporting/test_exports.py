"""The fields of exported stories and of the results of `aggregator read`."""

import csv
import io
import json
from dataclasses import fields as dataclass_fields
from dataclasses import replace
from datetime import timedelta

import pytest

from aggregator.crawl.pages.feed_exports import StoryCsvExporter
from aggregator.model import Attribution, Claim, Edit, Evidence, Notice, Story, UnlinkedName
from aggregator.pipeline.exporting import exports
from tests.support.newsroom import NOON, make_full_story

CREDIT = Attribution(outlet="Harbour Post", kind="insider", start=0, end=5, text="a baker")
FLATTENED_FIELDS = {"names", "main_claim", "evidence"}  # exported in `people`, and as `status` to `speaker`
INTERNAL_FIELDS = {
    *("byline", "body_doubt", "original_url", "published_confidence", "published_offset", "mentions"),  # of extraction
    *("text_hash", "keys", "profile", "joined"),  # of deduplication and clustering
    *("first_seen", "fetches", "revised", "revisions", "absences", "is_history"),  # summed up by `edits` and `marks`
    "other_ids",
    *("corrections", "uncorrected"),  # the other fields reflect them
}


def test_each_field_of_a_story_is_exported_or_listed_as_internal() -> None:
    names = {field.name for field in dataclass_fields(Story)}
    assert names - {*exports.EXPORT_FIELDS, "custom"} == FLATTENED_FIELDS | INTERNAL_FIELDS


def test_an_exported_story_has_the_documented_fields_in_order() -> None:
    assert tuple(exports.story_to_dict(make_full_story())) == exports.EXPORT_FIELDS


def test_a_json_line_includes_people_dates_and_credits() -> None:
    (line,) = exports.json_lines([replace(make_full_story(), attributions=(CREDIT,))])
    fields = json.loads(line)
    assert fields["published"] == "2026-11-20T12:00:00Z"
    assert fields["people"][0] == {
        "id": "odalys-merrowick", "name": "Odalys Merrowick", "role": "about", "salience": 0.9, "qid": None,
    }  # fmt: skip
    assert fields["attributions"][0]["outlet"] == "Harbour Post"


def test_unlinked_names_come_last_and_have_no_id() -> None:
    record = exports.story_to_dict(replace(make_full_story(), names=(UnlinkedName("Ida Umber", "mention", 0.2),)))
    assert record["people"][-1] == {"id": None, "name": "Ida Umber", "role": "mention", "salience": 0.2, "qid": None}
    assert [set(person) for person in record["people"]] == [set(record["people"][0])] * len(record["people"])


def test_a_read_result_has_the_documented_fields_in_order() -> None:
    result = exports.read_result(7, "https://a.example/1", make_full_story())
    assert tuple(result) == exports.READ_FIELDS
    assert result["id"] == 7
    assert result["url"] == "https://a.example/1"
    assert result["kind"] == "story"
    assert result["dropped"] is None
    assert result["error"] is None


def test_a_dropped_page_has_its_kind_and_drop_reason() -> None:
    result = exports.read_result("a", "", kind="gallery", dropped="gallery")
    assert result["kind"] == "gallery"
    assert result["dropped"] == "gallery"
    assert result["title"] is None
    assert result["people"] == []


def test_a_failed_page_has_an_error_and_no_kind() -> None:
    result = exports.read_result("a", "", error="line 3 is not JSON")
    assert result["kind"] is None
    assert result["dropped"] is None
    assert result["error"] == "line 3 is not JSON"


def test_a_csv_cell_never_begins_like_a_formula() -> None:
    titles = ["=1+1", "+1", "-1", "@x", "\t=1", "plain"]
    lines = list(exports.csv_lines([replace(make_full_story(), title=title) for title in titles]))
    rows = list(csv.DictReader(io.StringIO("".join(lines), newline="")))
    assert [row["title"] for row in rows] == ["'=1+1", "'+1", "'-1", "'@x", "'\t=1", "plain"]


def test_a_csv_cell_keeps_paragraphs_and_quotes_and_loses_control_characters() -> None:
    hostile = replace(
        make_full_story(), title='He said "no"; \x1b[31mred\x00', body="One.\n\nTwo, three.", attributions=(CREDIT,)
    )
    (row,) = csv.DictReader(io.StringIO("".join(exports.csv_lines([hostile])), newline=""))
    assert row["title"] == 'He said "no"; [31mred'
    assert row["body"] == "One.\n\nTwo, three."
    assert row["people"] == "Odalys Merrowick; Tavian Brightwater"
    assert row["attributions"] == "Harbour Post"
    assert row["cluster"] == ""


def test_edits_and_notices_are_complete_in_json_and_listed_by_kind_in_csv() -> None:
    edit = Edit(2, NOON, "silent", 0.25, False)
    story = replace(make_full_story(), notices=(Notice("update", "Update: She came."),), edits=(edit,), removed=NOON)
    record = exports.story_to_dict(story)
    assert record["notices"] == [{"kind": "update", "text": "Update: She came."}]
    assert record["edits"] == [
        {"number": 2, "at": "2026-11-20T12:00:00Z", "kind": "silent", "share": 0.25, "is_minor": False}
    ]
    (row,) = csv.DictReader(io.StringIO("".join(exports.csv_lines([story])), newline=""))
    assert row["notices"] == "update"
    assert row["edits"] == "silent"
    assert row["removed"] == "2026-11-20T12:00:00Z"
    assert row["marks"] == "removed; silent"


def test_a_read_result_keeps_the_publishers_utc_offset() -> None:
    evening = replace(make_full_story(), published=NOON + timedelta(hours=14), published_offset=-300)
    assert exports.read_result(1, "", evening)["published"] == "2026-11-20T21:00:00-05:00"
    assert exports.story_to_dict(evening)["published"] == "2026-11-21T02:00:00Z"
    assert exports.read_result(1, "", replace(evening, published_offset=None))["published"] == "2026-11-21T02:00:00Z"


def test_evidence_and_extra_text_follow_the_older_columns() -> None:
    sentence = "“It is not true,” her publicist Ada Marsh said."
    denial = replace(
        make_full_story(),
        evidence=Evidence("denial", sentence, speaker="Ada Marsh"),
        main_claim=Claim("denied", "none", "spokesperson"),
        extra_text="Twice the socks",
    )
    expected = [
        ("denied", "spokesperson"),
        ("label", "denial"),
        ("sentence", sentence),
        ("speaker", "Ada Marsh"),
        ("extra_text", "Twice the socks"),
    ]
    assert list(exports.story_to_dict(denial).items())[31:36] == expected
    assert list(exports.read_result(1, "", denial).items())[24:29] == expected


def test_happenings_promotion_and_thread_keep_their_columns() -> None:
    labelled = replace(make_full_story(), happenings=("wedding", "split"), promotion="sponsored", thread="1f")
    cells = list(exports.story_to_cells(labelled).items())
    assert cells[36:39] == [("happenings", "wedding; split"), ("promotion", "sponsored"), ("thread", "1f")]
    result = list(exports.read_result(1, "", labelled).items())
    assert result[29:31] == [("happenings", ["wedding", "split"]), ("promotion", "sponsored")]
    assert exports.read_result(1, "", error="no page")["happenings"] == []


def test_a_story_without_evidence_has_no_label_and_no_status() -> None:
    record = exports.story_to_dict(replace(make_full_story(), main_claim=Claim(None, "none")))
    assert [record[name] for name in ("status", "label", "sentence", "speaker")] == [None] * 4


def test_a_cell_with_a_semicolon_is_quoted_in_csv_but_not_in_tsv() -> None:
    story = replace(make_full_story(), authors=("Ada Quill", "Bo Reed"))
    assert ',"Ada Quill; Bo Reed",' in "".join(exports.csv_lines([story]))
    assert "\tAda Quill; Bo Reed\t" in "".join(exports.csv_lines([story], "\t"))


@pytest.mark.parametrize(("options", "row"), [({}, b'"a; b",1\r\n'), ({"delimiter": "|"}, b"a; b|1\r\n")])
def test_scrapys_csv_quotes_a_semicolon_unless_a_project_has_its_own_format(options, row) -> None:
    file = io.BytesIO()
    exporter = StoryCsvExporter(file, include_headers_line=False, **options)
    exporter.export_item({"names": "a; b", "count": 1})
    exporter.finish_exporting()
    assert file.getvalue() == row
