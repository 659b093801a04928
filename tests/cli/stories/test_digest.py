import json
import os
from contextlib import closing
from datetime import timedelta
from pathlib import Path

import pytest

from aggregator.channels import parse_channel
from aggregator.digest.building import composing
from aggregator.digest.formats import FILE_FORMATS
from aggregator.digest.sending.recipients import add_recipients, set_first_day
from aggregator.index import open_index
from tests.support.backends import fill_index
from tests.support.cli import CliRunner
from tests.support.cli_stories import make_cli_stories
from tests.support.newsroom import NOON, make_full_story
from tests.support.stories import make_story, unique_body

DAY = ("--date", "2026-11-20")


def test_a_digest_is_written_to_digest_dir_and_its_path_is_printed(run: CliRunner, populated_dir: Path) -> None:
    result = run("digest", *DAY)
    path = populated_dir / "digests" / "digest-2026-11-20.html"
    assert result.returncode == 0
    assert result.stdout == f"{path}\n"
    assert path.read_text(encoding="utf-8").startswith("<!doctype html>")


@pytest.mark.parametrize("output_format", ["html", "markdown", "json", "atom"])
def test_a_digest_written_twice_has_the_same_bytes(run: CliRunner, populated_dir: Path, output_format: str) -> None:
    first = run("digest", *DAY, "--format", output_format, "--out", str(populated_dir / "out")).stdout.strip()
    before = Path(first).read_bytes()
    assert run("digest", *DAY, "--format", output_format, "--out", str(populated_dir / "out")).stdout.strip() == first
    assert Path(first).read_bytes() == before
    assert [path.name for path in (populated_dir / "out").glob("digest-*")] == [Path(first).name]


@pytest.mark.parametrize(("options", "records"), [((), "written"), (("--since", "2026-11-19"), "exported")])
def test_a_folder_gets_only_the_file_that_was_asked_for(
    run: CliRunner, populated_dir: Path, options: tuple[str, ...], records: str
) -> None:
    path = Path(run("digest", *DAY, *options, "--out", str(populated_dir / "site")).stdout.strip())
    assert list((populated_dir / "site").iterdir()) == [path]
    assert list((populated_dir / "digests" / records).glob("*/*.json"))


@pytest.mark.parametrize(("out", "is_shared"), [("site", False), ("site/today.md", False), ("digests/today.md", True)])
def test_only_a_file_in_digest_dir_stores_the_usual_digest(
    run: CliRunner, populated_dir: Path, out: str, is_shared: bool
) -> None:
    assert run("digest", *DAY, "--out", str(populated_dir / out)).returncode == 0
    assert "using the existing digest" in run("digest", *DAY, "--out", str(populated_dir / out)).stderr
    assert ("using the existing digest" in run("digest", *DAY).stderr) == is_shared


def test_a_stored_digest_says_that_it_leaves_out_history_that_came_later(run: CliRunner, populated_dir: Path) -> None:
    assert "history" not in run("digest", *DAY).stderr
    with closing(open_index(os.environ["AGGREGATOR_INDEX"])) as index:
        index.put([make_story("old", "Zora Quill sails", published=NOON, is_history=True)])
        index.refresh()
    result = run("digest", *DAY, "--format", "text", "--out", "-")
    assert "fetched from an archive" in result.stdout
    assert "aggregator search --since 2026-11-20 --until 2026-11-20" in result.stderr


def test_the_permissions_of_a_digest_follow_the_umask(run: CliRunner, populated_dir: Path) -> None:
    old_umask = os.umask(0o022)
    try:
        path = Path(run("digest", *DAY).stdout.strip())
    finally:
        os.umask(old_umask)
    assert path.stat().st_mode & 0o777 == 0o644


def test_a_digest_hides_duplicates_and_obeys_the_story_limit(
    run: CliRunner, populated_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("AGGREGATOR_DIGEST_STORIES", "1")
    fields = json.loads(run("digest", *DAY, "--format", "json", "--out", "-").stdout)
    assert fields["stories"] == 3
    assert fields["duplicates"] == 1
    (odalys,) = fields["sections"]
    assert odalys["total"] == 3
    assert len(odalys["entries"]) == 1


def test_a_digest_for_one_celebrity_sets_a_mention_apart_from_the_news(run: CliRunner, populated_dir: Path) -> None:
    options = (*DAY, "--format", "markdown", "--out", "-")
    assert "Odalys Merrowick opens a bakery" in run("digest", "-c", "Odalys Merrowick", *options).stdout
    news, mentions = run("digest", "-c", "Tavi B", *options).stdout.split("## Mentioned in other stories")
    assert "Odalys Merrowick" not in news
    assert "Tavian Brightwater bought the first loaf" in mentions


def test_a_digest_gives_no_full_text(run: CliRunner, populated_dir: Path) -> None:
    for output_format in FILE_FORMATS:
        assert "Her neighbours queued" not in run("digest", *DAY, "--format", output_format, "--out", "-").stdout


def test_a_day_without_stories_says_so(run: CliRunner, populated_dir: Path) -> None:
    assert (
        "No story from this day" in run("digest", "--date", "2020-01-01", "--format", "markdown", "--out", "-").stdout
    )


def test_an_invalid_date_or_unknown_celebrity_writes_nothing(run: CliRunner, populated_dir: Path) -> None:
    assert "is not a date" in run("digest", "--date", "someday").stderr
    assert "unknown celebrity" in run("digest", "--celebrity", "Nobody Known").stderr
    assert not (populated_dir / "digests").exists()


def test_a_late_story_appears_only_in_the_next_digest(run: CliRunner, data_dir: Path) -> None:
    index = open_index(f"embedded:{data_dir / 'index'}")
    index.put(make_cli_stories())
    index.refresh()
    path = Path(run("digest", *DAY, "--format", "markdown").stdout.strip())
    before = path.read_text(encoding="utf-8")
    late = make_full_story("late", title="It came late", body=unique_body("late"), fetched=NOON + timedelta(days=1))
    index.put([late])
    index.refresh()
    index.close()
    second = run("digest", *DAY, "--format", "markdown")
    assert "using the existing digest" in second.stderr
    assert path.read_text(encoding="utf-8") == before
    assert run("digest", *DAY, "--format", "markdown", "--out", "-").stdout == before
    assert "It came late" in _write_markdown_digest(run, "2026-11-21")
    assert "It came late" not in _write_markdown_digest(run, "2026-11-22")
    assert "It came late" not in run("digest", *DAY, "--format", "markdown", "--again", "--out", "-").stdout


def test_the_again_option_composes_a_digest_again(
    run: CliRunner, populated_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    path = Path(run("digest", *DAY, "--format", "json").stdout.strip())
    monkeypatch.setattr(composing, "MAX_SECTIONS", 0)
    assert len(json.loads(_write_json_digest(run, path))["sections"]) == 1
    assert len(json.loads(_write_json_digest(run, path, "--again"))["sections"]) == 0
    assert len(json.loads(_write_json_digest(run, path))["sections"]) == 0


def _write_markdown_digest(run: CliRunner, day: str) -> str:
    return Path(run("digest", "--date", day, "--format", "markdown").stdout.strip()).read_text(encoding="utf-8")


def _write_json_digest(run: CliRunner, path: Path, *options: str) -> str:
    assert run("digest", *DAY, "--format", "json", *options).stdout.strip() == str(path)
    return path.read_text(encoding="utf-8")


def test_the_digest_of_the_current_day_is_not_stored(run: CliRunner, populated_dir: Path) -> None:
    for _ in range(2):
        result = run("digest", "--date", "now")
        assert result.returncode == 0
        assert "first written" not in result.stderr
    assert not (populated_dir / "digests" / "written").exists()


def test_a_digest_is_sent_only_once_without_the_again_option(run: CliRunner, populated_dir: Path) -> None:
    send = ("digest", "send", *DAY, "--to", f"file:{populated_dir / 'sent'}")
    result = run(*send)
    assert result.returncode == 0
    assert result.stdout == ""
    assert f"sent to file:{populated_dir / 'sent'}" in result.stderr
    assert "was already sent" in run(*send).stderr
    assert run(*send, "--again").returncode == 0
    first, second = (
        json.loads(line) for line in (populated_dir / "sent" / "digest.jsonl").read_text("utf-8").splitlines()
    )
    assert first.pop("id") != second.pop("id")
    assert first == second
    assert first["digest"] == json.loads(run("digest", *DAY, "--format", "json", "--out", "-").stdout)
    assert (populated_dir / "digests" / "written").exists()


def test_invalid_send_arguments_are_rejected(run: CliRunner, populated_dir: Path) -> None:
    for arguments, message in (
        ((), "has no recipients"),
        (("--to", "pigeon"), "invalid channel"),
        (("--to", "feed"), "pass --watch NAME"),
        (("--watch", "nobody"), "no watch 'nobody'"),
        (("--date", "tomorrow", "--to", f"file:{populated_dir}"), "is not over"),
    ):
        result = run("digest", "send", *arguments)
        assert result.returncode == 1, result.stderr
        assert message in result.stderr, result.stderr


def test_a_failed_delivery_exits_with_status_3(run: CliRunner, populated_dir: Path) -> None:
    result = run("digest", "send", *DAY, "--to", "mail:ada@example.org")
    assert result.returncode == 3
    assert "not sent to mail:ada@example.org: MAIL_SERVER and MAIL_FROM are not set" in result.stderr


def test_an_added_recipient_is_sent_no_earlier_day_and_is_in_a_copy_of_the_index(
    run: CliRunner, populated_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    boss, original, copy = parse_channel("boss@example.org"), os.environ["AGGREGATOR_INDEX"], populated_dir / "copy"
    with closing(open_index(original)) as index:
        add_recipients(index, [boss], "ada")
        set_first_day(index, boss, NOON.date())
    assert run("index", "copy", original, f"embedded:{copy}").returncode == 0
    monkeypatch.setenv("AGGREGATOR_INDEX", f"embedded:{copy}")
    assert "no recipients for 2026-11-19" in run("digest", "send", "--date", "2026-11-19").stderr
    assert "not sent to mail:boss@example.org: MAIL_SERVER" in run("digest", "send", *DAY).stderr


def test_a_future_date_is_rejected(run: CliRunner, populated_dir: Path) -> None:
    result = run("digest", "--date", "tomorrow", "--out", "-")
    assert result.returncode == 1
    assert result.stdout == ""
    assert "is in the future; use --date" in result.stderr


def test_the_file_extension_chooses_the_format(run: CliRunner, populated_dir: Path) -> None:
    file = populated_dir / "morning.md"
    assert run("digest", *DAY, "--out", str(file)).stdout == f"{file}\n"
    assert file.read_text(encoding="utf-8") == run("digest", *DAY, "--format", "md", "--out", "-").stdout


def test_a_digest_written_before_the_first_crawl_is_composed_again_after_it(run: CliRunner, data_dir: Path) -> None:
    result = run("digest", *DAY, "--format", "markdown")
    assert "is empty; fill it with `aggregator crawl`" in result.stderr
    assert "No story from this day (UTC) is in the index." in Path(result.stdout.strip()).read_text(encoding="utf-8")
    fill_index(data_dir / "index", make_cli_stories())
    assert "lighthouse" in _write_markdown_digest(run, DAY[1])
    assert "using the existing digest" in run("digest", *DAY).stderr


def test_the_date_may_be_a_positional_argument(run: CliRunner, populated_dir: Path) -> None:
    assert run("digest", DAY[1], "--out", "-").stdout == run("digest", *DAY, "--out", "-").stdout
    assert run("digest", "20", "november", "2026", "--out", "-").stdout == run("digest", *DAY, "--out", "-").stdout
    assert "'sent' is not a date" in run("digest", "sent").stderr
    assert "not sent to mail:ada@example.org" in run("digest", DAY[1], "--to", "ada@example.org").stderr


def test_an_unsupported_file_extension_is_rejected(run: CliRunner, populated_dir: Path) -> None:
    assert "use one of: .html, .md" in run("digest", *DAY, "--out", str(populated_dir / "morning.pdf")).stderr
    assert not (populated_dir / "morning.pdf").exists()
    folder = populated_dir / "site.example"
    assert run("digest", *DAY, "--out", str(folder)).stdout.startswith(f"{folder}/digest-")


def test_a_date_range_is_rejected(run: CliRunner, populated_dir: Path) -> None:
    assert "give a single day" in run("digest", "--date", "last week").stderr


def test_a_digest_of_several_days_has_a_file_of_its_own(run: CliRunner, populated_dir: Path) -> None:
    path = Path(run("digest", *DAY, "--since", "2026-11-18", "--format", "text").stdout.strip())
    assert path.name == "digest-2026-11-18-to-2026-11-20.txt"
    assert "Wednesday, 18 November 2026 to Friday, 20 November 2026" in path.read_text(encoding="utf-8")
    assert "existing digest" not in run("digest", *DAY).stderr


@pytest.mark.parametrize(
    ("since", "message"),
    [("2026-11-21", "after its last day"), ("2026-10-20", "begin on 2026-10-21 or later"), ("soon!", "is not a date")],
)
def test_days_that_make_no_digest_are_refused(run: CliRunner, populated_dir: Path, since: str, message: str) -> None:
    result = run("digest", *DAY, "--since", since)
    assert result.returncode == 1
    assert message in result.stderr


@pytest.mark.parametrize(("value", "limit"), [("0", "1"), ("51", "50")])
def test_a_number_of_events_beyond_the_limits_is_refused(
    run: CliRunner, monkeypatch: pytest.MonkeyPatch, value: str, limit: str
) -> None:
    monkeypatch.setenv("AGGREGATOR_DIGEST_EVENTS", value)
    result = run("digest")
    assert result.returncode != 0
    assert "DIGEST_EVENTS" in result.stderr
    assert limit in result.stderr
