import json
import subprocess
import sys
from pathlib import Path

from tests.support.cli import CliRunner
from tests.support.waiting import WAIT_LIMIT_S

TEXT = "Odalys Merrowick opened a bakery. Merrowick, 35, cut the ribbon with Tavian Brightwater."


def test_tag_returns_the_people_in_a_text(run: CliRunner) -> None:
    line = json.dumps({"id": "a", "title": "Odalys Merrowick opens a bakery", "text": TEXT})
    (record,) = run("people", "tag", stdin=line.encode()).records
    assert record["id"] == "a"
    assert {person["id"]: person["role"] for person in record["celebrities"]}["odalys-merrowick"] == "about"
    assert set(record["celebrities"][0]) == {"id", "name", "qid", "role"}


def test_empty_stdin_gives_no_output(run: CliRunner) -> None:
    result = run("people", "tag", stdin=b"")
    assert result.returncode == 0
    assert result.stdout == ""
    assert result.stderr == ""


def test_binary_on_stdin_gives_a_line_with_an_error_and_no_traceback(run: CliRunner) -> None:
    result = run("people", "tag", stdin=bytes(range(256)))
    assert result.returncode == 0
    assert all("error" in record for record in result.records)
    assert len(result.records) >= 1


def test_an_invalid_line_does_not_stop_the_others(run: CliRunner) -> None:
    good = json.dumps({"id": 1, "title": "Odalys Merrowick bakes", "text": ""}).encode()
    lines = run("people", "tag", stdin=b"\xef\xbb\xbf" + good + b"\n{broken\n" + good.replace(b"1", b"2", 1)).records
    assert [line.get("id") for line in lines] == [1, None, 2]
    assert "error" in lines[1]


def test_a_person_is_found_by_alias_and_by_id(run: CliRunner) -> None:
    for name in ("the merrow", "odalys-merrowick"):
        output = run("people", "find", name).stdout
        assert output.startswith("Odalys Merrowick\n  id          odalys-merrowick\n")
        assert "  born        1991\n" in output


def test_a_misspelt_name_gets_a_suggestion(run: CliRunner) -> None:
    result = run("people", "find", "Tavian Brightwatter")
    assert result.returncode == 1
    assert "did you mean Tavian Brightwater" in result.stderr


def test_an_unknown_name_gets_a_hint_to_add_the_person(run: CliRunner) -> None:
    assert "add the person with `aggregator people add`" in run("people", "find", "Qqqqzzzz Xxxxwwww").stderr


def test_check_passes_with_a_valid_people_file(run: CliRunner) -> None:
    result = run("people", "check")
    assert result.returncode == 0
    assert result.stdout == ""
    assert "no errors" in result.stderr


def test_check_finds_a_new_error_after_a_successful_check(run: CliRunner, data_dir: Path) -> None:
    assert [run("people", "check").returncode for _ in range(2)] == [0, 0]
    (data_dir / "people.toml").write_text(
        '[[person]]\nname = "Wrenna Foxglove"\noccupations = ["baker"]\nborn = 3019\n', encoding="utf-8"
    )
    result = run("people", "check")
    assert result.returncode == 1
    assert "Wrenna Foxglove: birth year 3019 is not between" in result.stdout


def test_check_warns_every_time_about_people_who_cannot_be_tagged(run: CliRunner, data_dir: Path) -> None:
    person = (
        '[[person]]\nid = "{}"\nname = "Wrenna Foxglove"\n'
        'aliases = ["Wrenna Foxglove {{music}}"]\noccupations = ["singer"]\n'
    )
    (data_dir / "people.toml").write_text(person.format("wrenna-1") + person.format("wrenna-2"), encoding="utf-8")
    run("people", "check")
    result = run("people", "check")
    assert result.returncode == 0
    assert "Wrenna Foxglove: is not tagged in the headline" in result.stdout


def test_the_error_for_a_duplicate_alias_names_both_people(run: CliRunner, data_dir: Path) -> None:
    (data_dir / "people.toml").write_text(
        '[[person]]\nname = "Wrenna Foxglove"\naliases = ["The Fox"]\noccupations = ["baker"]\n'
        '[[person]]\nname = "Bram Osterley"\naliases = ["The Fox"]\noccupations = ["baker"]\n',
        encoding="utf-8",
    )
    for command in (["people", "find", "x"], ["people", "tag"], ["search", "--celebrity", "The Fox"]):
        result = run(*command)
        assert result.returncode == 1
        assert "Wrenna Foxglove" in result.stderr
        assert "Bram Osterley" in result.stderr
        assert "Traceback" not in result.stderr


def test_all_contradictions_are_reported_at_once(run: CliRunner, data_dir: Path) -> None:
    (data_dir / "people.toml").write_text(
        '[[person]]\nname = "Wrenna Foxglove"\naliases = ["The Fox", "Kim Kardashian"]\noccupations = ["baker"]\n'
        '[[person]]\nname = "Bram Osterley"\naliases = ["The Fox"]\nlinks = ["spouse:Nobody Known"]\n'
        '[[person]]\nname = "Bram Osterley"\n[[couple]]\nnames = ["Wrebram"]\npeople = ["Bram Osterley", "Nobody"]\n',
        encoding="utf-8",
    )
    result = run("people", "check")
    assert result.returncode == 1
    for message in (
        "'Kim Kardashian'",
        "'The Fox'",
        "spouse:nobody-known",
        "id 'bram-osterley'",
        "'Wrebram' includes 'nobody'",
    ):
        assert message in result.stdout
    assert result.stderr == "aggregator: 5 contradictions make the gazetteer unusable; fix them\n"


def test_invalid_toml_in_the_people_file_is_an_error(run: CliRunner, data_dir: Path) -> None:
    (data_dir / "people.toml").write_text("[[person\n", encoding="utf-8")
    result = run("people", "find", "x")
    assert result.returncode == 1
    assert "people.toml" in result.stderr


def test_tagging_never_loads_scrapy(data_dir: Path, small_gazetteer_dir: Path) -> None:
    code = (
        "from pathlib import Path; from aggregator.people.gazetteer import loading\n"
        f"loading.DATA = Path({str(small_gazetteer_dir)!r})\n"
        "import sys; from aggregator.cli import main; sys.argv = ['aggregator', 'people', 'tag']\n"
        "try: main()\n"
        "except SystemExit: pass\n"
        "assert not {'scrapy', 'trafilatura', 'elasticsearch'} & set(sys.modules)"
    )
    line = json.dumps({"id": 1, "title": "Tavian Brightwater", "text": ""})
    result = subprocess.run(
        [sys.executable, "-c", code], input=line, capture_output=True, text=True, timeout=WAIT_LIMIT_S, check=False
    )
    assert result.returncode == 0, result.stderr
    assert "tavian-brightwater" in result.stdout


def test_a_person_is_found_by_one_word_of_a_name(run: CliRunner) -> None:
    assert run("people", "find", "merrowick").stdout.startswith("Odalys Merrowick\n")
    assert run("people", "find", "tavi").stdout.startswith("Tavian Brightwater\n")
    assert run("people", "find", "wick").returncode == 1
