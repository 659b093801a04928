"""Reading `settings/synonyms.txt`."""

import re

import pytest
from hypothesis import given
from hypothesis import strategies as st

from aggregator.config import project
from aggregator.search.words.own_synonyms import MAX_FILE_BYTES, ListedExpression, load_synonyms, parse_synonyms


def list_finds(synonyms):
    return {" ".join(form): sorted(found.values()) for form, found in synonyms.finds.items()}


@pytest.mark.parametrize(
    ("text", "finds"),
    [
        ("minder, big man", {"minder": ["big man", "minder"], "big man": ["big man", "minder"]}),
        ("preggers, preggo=>pregnant,", {"preggers": ["pregnant"], "preggo": ["pregnant"]}),
        ("  # ours\n\nbachie", {"bachie": ["bachie"]}),
        ("wag => wife\r\nwag => girlfriend\rwife => spouse", {"wag": ["girlfriend", "wife"], "wife": ["spouse"]}),
        (r"hello\, dolly => musical", {"hello dolly": ["musical"]}),
        ("preggers => pregnant\t# slang; see -> the style guide, page 2", {"preggers": ["pregnant"]}),
        ("preggers => pregnant #", {"preggers": ["pregnant"]}),
        ("mambo # 5 => song # 5 readers asked", {"mambo 5": ["song"]}),
        ("song => mambo # 5", {"song": ["mambo 5"]}),
        ("ferrygate => #ferry scandal", {"ferrygate": ["ferry scandal"]}),
        ("preggers,\tpreggo\t=>\tpregnant;", {"preggers": ["pregnant"], "preggo": ["pregnant"]}),
        (r"tl\;dr => summary", {"tl dr": ["summary"]}),
    ],
)
def test_lines_have_solrs_format(text, finds):
    assert list_finds(parse_synonyms(text)) == finds


def test_capitals_and_accents_do_not_matter_but_word_forms_do():
    synonyms = parse_synonyms("Fiancée, betrothed\nwags => wives")
    assert synonyms.look_up("FIANCEE") == ListedExpression("FIANCEE", ("betrothed",), finds_itself=True)
    assert synonyms.look_up("wag") is None


@pytest.mark.parametrize(
    "line",
    [
        *("rich => loaded => broke", "rich =>", "=> rich", "rich, the", "rich, ???", ","),
        *("rich\tloaded", "rich; loaded", "rich, flush;loaded", "rich -> loaded", "rich-->loaded", "rich => # loaded"),
        "rich, one two three four five six seven eight nine",
        "rich, " + ", ".join(f"word{number}" for number in range(21)),
    ],
)
def test_a_bad_line_is_skipped_as_a_whole(line):
    synonyms = parse_synonyms(f"# ours\n\n{line}\npreggers => pregnant")
    assert list_finds(synonyms) == {"preggers": ["pregnant"]}
    assert [fault.partition(",")[0] for fault in synonyms.faults] == ["line 3 is skipped"]


@given(
    st.lists(st.lists(st.sampled_from(("wag", "É", "the", " ", ",", "=>", "\\", "#", ";", "\0", "結婚"))).map("".join))
)
def test_a_file_means_the_same_without_the_lines_that_were_skipped(lines):
    synonyms = parse_synonyms("\n".join(lines))
    skipped = {int(re.findall(r"\d+", fault)[0]) for fault in synonyms.faults}
    cleaned = parse_synonyms("\n".join(line for number, line in enumerate(lines, 1) if number not in skipped))
    assert (cleaned.finds, cleaned.faults) == (synonyms.finds, ())


@pytest.mark.parametrize("charset", ["utf-8", "utf-8-sig", "utf-16", "cp1252"])
def test_the_file_may_have_any_usual_charset(tmp_path, charset):
    path = tmp_path / "synonyms.txt"
    path.write_text("betrothed => fiancée\r\nsoirée, party", encoding=charset)
    synonyms = load_synonyms(path)
    assert synonyms.look_up("betrothed").others == ("fiancée",)
    assert ["wrong, save it as UTF-8" in fault for fault in synonyms.faults] == ([True] if charset == "cp1252" else [])


def test_a_line_in_another_charset_than_the_rest_is_skipped_and_logged_once(tmp_path, caplog):
    path = tmp_path / "synonyms.txt"
    path.write_bytes("betrothed => fiancée\n".encode() + "soirée, party".encode("cp1252"))
    assert list_finds(load_synonyms(path)) == list_finds(load_synonyms(path)) == {"betrothed": ["fiancée"]}
    assert caplog.text.count("line 2 is skipped") == 1


def test_a_missing_file_has_no_fault_unlike_a_folder_or_a_huge_file(tmp_path):
    (tmp_path / "huge.txt").write_bytes(b"#" * (MAX_FILE_BYTES + 1))
    paths = (tmp_path / "missing.txt", tmp_path, tmp_path / "huge.txt")
    assert [len(load_synonyms(path).faults) for path in paths] == [0, 1, 1]


def test_a_new_project_has_only_commented_examples(tmp_path):
    project.write(tmp_path / "new")
    path = tmp_path / "new" / "settings" / "synonyms.txt"
    assert (load_synonyms(path).finds, load_synonyms(path).faults) == ({}, ())
    assert "# preggers => pregnant" in path.read_text()
