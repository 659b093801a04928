import csv
import io
import json
from dataclasses import replace
from datetime import timedelta

from aggregator.model import Attribution, Claim, Edit, Evidence, Notice, UnlinkedName
from aggregator.pipeline import exports as records
from tests.newsroom import NOON, story

CREDIT = Attribution(outlet="Harbour Post", kind="insider", start=0, end=5, text="a baker")


def test_a_record_has_the_fields_of_the_contract_in_order() -> None:
    assert tuple(records.story_to_dict(story())) == records.EXPORT_FIELDS


def test_a_json_line_tells_people_dates_and_credits() -> None:
    (line,) = records.json_lines([replace(story(), attributions=(CREDIT,))])
    fields = json.loads(line)
    assert fields["published"] == "2026-11-20T12:00:00Z"
    assert fields["people"][0] == {
        "id": "odalys-merrowick", "name": "Odalys Merrowick", "role": "about", "salience": 0.9, "qid": None,
    }  # fmt: skip
    assert fields["attributions"][0]["outlet"] == "Harbour Post"


def test_people_who_are_not_known_come_last_and_without_an_id() -> None:
    told = records.story_to_dict(replace(story(), names=(UnlinkedName("Ida Umber", "mention", 0.2),)))
    assert told["people"][-1] == {"id": None, "name": "Ida Umber", "role": "mention", "salience": 0.2, "qid": None}
    assert [set(person) for person in told["people"]] == [set(told["people"][0])] * len(told["people"])


def test_what_became_of_a_page_has_the_fields_of_the_contract_in_order() -> None:
    read = records.read_result(7, "https://a.example/1", story())
    assert tuple(read) == records.READ_FIELDS
    assert read["id"] == 7
    assert read["url"] == "https://a.example/1"
    assert read["kind"] == "story"
    assert read["dropped"] is None
    assert (read["error"] is None)  # fmt: skip


def test_a_dropped_page_says_what_it_is_and_why() -> None:
    read = records.read_result("a", "", kind="gallery", dropped="gallery")
    assert read["kind"] == "gallery"
    assert read["dropped"] == "gallery"
    assert read["title"] is None
    assert read["people"] == []


def test_a_page_in_error_has_no_kind() -> None:
    read = records.read_result("a", "", error="line 3 is not JSON")
    assert read["kind"] is None
    assert read["dropped"] is None
    assert read["error"] == "line 3 is not JSON"


def test_a_csv_cell_never_begins_like_a_formula() -> None:
    titles = ["=1+1", "+1", "-1", "@x", "\t=1", "plain"]
    lines = list(records.csv_lines([replace(story(), title=title) for title in titles]))
    rows = list(csv.DictReader(io.StringIO("".join(lines), newline="")))
    assert [row["title"] for row in rows] == ["'=1+1", "'+1", "'-1", "'@x", "'\t=1", "plain"]


def test_a_csv_cell_keeps_paragraphs_and_quotes_and_loses_control_characters() -> None:
    hostile = replace(
        story(), title='He said "no"; \x1b[31mred\x00', body="One.\n\nTwo, three.", attributions=(CREDIT,)
    )
    (row,) = csv.DictReader(io.StringIO("".join(records.csv_lines([hostile])), newline=""))
    assert row["title"] == 'He said "no"; [31mred'
    assert row["body"] == "One.\n\nTwo, three."
    assert row["people"] == "Odalys Merrowick; Tavian Brightwater"
    assert row["attributions"] == "Harbour Post"
    assert row["cluster"] == ""


def test_changes_and_notices_are_told_whole_and_in_a_table_by_kind() -> None:
    edit = Edit(2, NOON, "silent", 0.25, False)
    told = replace(story(), notices=(Notice("update", "Update: She came."),), edits=(edit,), removed=NOON)
    record = records.story_to_dict(told)
    assert record["notices"] == [{"kind": "update", "text": "Update: She came."}]
    assert record["edits"] == [
        {"number": 2, "at": "2026-11-20T12:00:00Z", "kind": "silent", "share": 0.25, "is_minor": False}
    ]
    (row,) = csv.DictReader(io.StringIO("".join(records.csv_lines([told])), newline=""))
    assert row["notices"] == "update"
    assert row["edits"] == "silent"
    assert row["removed"] == "2026-11-20T12:00:00Z"
    assert (row["marks"] == "removed; silent")  # fmt: skip


def test_what_was_read_was_published_on_the_day_of_its_publisher() -> None:
    evening = replace(story(), published=NOON + timedelta(hours=14), published_offset=-300)
    assert records.read_result(1, "", evening)["published"] == "2026-11-20T21:00:00-05:00"
    assert records.story_to_dict(evening)["published"] == "2026-11-21T02:00:00Z"
    assert records.read_result(1, "", replace(evening, published_offset=None))["published"] == "2026-11-21T02:00:00Z"


def test_evidence_and_extra_text_follow_the_older_columns() -> None:
    sentence = "“It is not true,” her publicist Ada Marsh said."
    denial = replace(
        story(),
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
    assert list(records.story_to_dict(denial).items())[31:36] == expected
    assert list(records.read_result(1, "", denial).items())[24:29] == expected


def test_happenings_promotion_and_thread_follow_them() -> None:
    labelled = replace(story(), happenings=("wedding", "split"), promotion="sponsored", thread="1f")
    cells = list(records.story_to_cells(labelled).items())
    assert cells[36:] == [("happenings", "wedding; split"), ("promotion", "sponsored"), ("thread", "1f")]
    read = list(records.read_result(1, "", labelled).items())
    assert read[29:] == [("happenings", ["wedding", "split"]), ("promotion", "sponsored")]
    assert records.read_result(1, "", error="no page")["happenings"] == []


def test_a_story_without_evidence_has_no_label_and_no_status() -> None:
    record = records.story_to_dict(replace(story(), main_claim=Claim(None, "none")))
    assert [record[name] for name in ("status", "label", "sentence", "speaker")] == [None] * 4
