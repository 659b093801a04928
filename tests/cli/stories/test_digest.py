import json
import os
from datetime import timedelta
from pathlib import Path

import pytest

from aggregator.digest import FORMATS, composing
from aggregator.index import open_index
from tests.cli.conftest import Command, stories
from tests.newsroom import NOON, fill, story, told_otherwise

DAY = ("--date", "2026-11-20")


def test_a_digest_is_written_to_the_folder_of_digests_and_its_path_told(run: Command, filled: Path) -> None:
    ended = run("digest", *DAY)
    path = filled / "digests" / "digest-2026-11-20.html"
    assert ended.status == 0
    assert ended.out == f"{path}\n"
    assert path.read_text(encoding="utf-8").startswith("<!doctype html>")


@pytest.mark.parametrize("form", ["html", "markdown", "json", "atom"])
def test_a_digest_written_twice_has_the_same_bytes(run: Command, filled: Path, form: str) -> None:
    first = run("digest", *DAY, "--format", form, "--out", str(filled / "out")).out.strip()
    before = Path(first).read_bytes()
    assert run("digest", *DAY, "--format", form, "--out", str(filled / "out")).out.strip() == first
    assert Path(first).read_bytes() == before
    assert [path.name for path in (filled / "out").glob("digest-*")] == [Path(first).name]


def test_a_digest_is_readable_by_who_may_read_new_files(run: Command, filled: Path) -> None:
    old = os.umask(0o022)
    try:
        path = Path(run("digest", *DAY).out.strip())
    finally:
        os.umask(old)
    assert path.stat().st_mode & 0o777 == 0o644


def test_a_digest_folds_copies_and_keeps_to_the_limit(
    run: Command, filled: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("AGGREGATOR_DIGEST_STORIES", "1")
    fields = json.loads(run("digest", *DAY, "--format", "json", "--out", "-").out)
    assert fields["stories"] == 3
    assert fields["duplicates"] == 1
    (odalys,) = fields["sections"]
    assert odalys["total"] == 3
    assert len(odalys["entries"]) == 1


def test_a_digest_for_one_celebrity_has_only_headlines_that_name_them(run: Command, filled: Path) -> None:
    options = (*DAY, "--format", "markdown", "--out", "-")
    assert "Odalys Merrowick opens a bakery" in run("digest", "-c", "Odalys Merrowick", *options).out
    assert "names them in its headline." in run("digest", "-c", "Tavi B", *options).out


def test_a_digest_gives_no_full_text(run: Command, filled: Path) -> None:
    for form in FORMATS:
        assert "Her neighbours queued" not in run("digest", *DAY, "--format", form, "--out", "-").out


def test_a_day_without_stories_says_so(run: Command, filled: Path) -> None:
    assert "No story from this day" in run("digest", "--date", "2020-01-01", "--format", "markdown", "--out", "-").out


def test_a_digest_of_no_day_or_nobody_is_one_sentence(run: Command, filled: Path) -> None:
    assert "is not a date" in run("digest", "--date", "someday").err
    assert "unknown celebrity" in run("digest", "--celebrity", "Nobody Known").err
    assert not (filled / "digests").exists()


def test_a_story_that_comes_late_is_in_the_next_digest_and_leaves_the_written_one_as_it_is(
    run: Command, home: Path
) -> None:
    index = open_index(f"embedded:{home / 'index'}")
    index.put(stories())
    index.refresh()
    path = Path(run("digest", *DAY, "--format", "markdown").out.strip())
    before = path.read_text(encoding="utf-8")
    late = story("late", title="It came late", body=told_otherwise("late"), fetched=NOON + timedelta(days=1))
    index.put([late])
    index.refresh()
    index.close()
    again = run("digest", *DAY, "--format", "markdown")
    assert "using the existing digest" in again.err
    assert path.read_text(encoding="utf-8") == before
    assert run("digest", *DAY, "--format", "markdown", "--out", "-").out == before
    assert "It came late" in _written(run, "2026-11-21")
    assert "It came late" not in _written(run, "2026-11-22")
    assert "It came late" not in run("digest", *DAY, "--format", "markdown", "--again", "--out", "-").out


def test_a_digest_is_composed_again_if_that_is_asked_for(
    run: Command, filled: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    path = Path(run("digest", *DAY, "--format", "json").out.strip())
    monkeypatch.setattr(composing, "MAX_SECTIONS", 0)
    assert len(json.loads(_again(run, path))["sections"]) == 1
    assert len(json.loads(_again(run, path, "--again"))["sections"]) == 0
    assert len(json.loads(_again(run, path))["sections"]) == 0


def _written(run: Command, day: str) -> str:
    return Path(run("digest", "--date", day, "--format", "markdown").out.strip()).read_text(encoding="utf-8")


def _again(run: Command, path: Path, *options: str) -> str:
    assert run("digest", *DAY, "--format", "json", *options).out.strip() == str(path)
    return path.read_text(encoding="utf-8")


def test_a_day_that_is_not_over_is_not_kept(run: Command, filled: Path) -> None:
    for _ in range(2):
        ended = run("digest", "--date", "now")
        assert ended.status == 0
        assert "first written" not in ended.err
    assert not (filled / "digests" / "written").exists()


def test_a_digest_is_sent_once_to_each_as_it_was_written(run: Command, filled: Path) -> None:
    send = ("digest", "send", *DAY, "--to", f"file:{filled / 'sent'}")
    ended = run(*send)
    assert ended.status == 0
    assert ended.out == ""
    assert f"sent to file:{filled / 'sent'}" in ended.err
    assert "was already sent" in run(*send).err
    assert run(*send, "--again").status == 0
    first, again = (json.loads(line) for line in (filled / "sent" / "digest.jsonl").read_text("utf-8").splitlines())
    assert first == again
    assert first["digest"] == json.loads(run("digest", *DAY, "--format", "json", "--out", "-").out)
    assert (filled / "digests" / "written").exists()


def test_a_digest_that_goes_nowhere_is_a_sentence(run: Command, filled: Path) -> None:
    for arguments, told in (
        ((), "has no recipients"),
        (("--to", "pigeon"), "invalid channel"),
        (("--to", "feed"), "pass --watch NAME"),
        (("--watch", "nobody"), "no watch 'nobody'"),
        (("--date", "tomorrow", "--to", f"file:{filled}"), "is not over"),
    ):
        ended = run("digest", "send", *arguments)
        assert ended.status == 1, ended.err
        assert told in ended.err, ended.err


def test_a_digest_that_no_channel_took_exits_with_status_3(run: Command, filled: Path) -> None:
    ended = run("digest", "send", *DAY, "--to", "mail:ada@example.org")
    assert ended.status == 3
    assert "not sent to mail:ada@example.org: MAIL_SERVER and MAIL_FROM are not set" in ended.err


def test_a_day_that_has_not_begun_has_no_digest(run: Command, filled: Path) -> None:
    ended = run("digest", "--date", "tomorrow", "--out", "-")
    assert ended.status == 1
    assert ended.out == ""
    assert "is in the future; use --date" in ended.err


def test_a_digest_is_written_to_a_file_in_the_format_of_its_ending(run: Command, filled: Path) -> None:
    file = filled / "morning.md"
    assert run("digest", *DAY, "--out", str(file)).out == f"{file}\n"
    assert file.read_text(encoding="utf-8") == run("digest", *DAY, "--format", "md", "--out", "-").out


def test_a_digest_written_before_the_first_crawl_is_composed_again_after_it(run: Command, home: Path) -> None:
    early = run("digest", *DAY, "--format", "markdown")
    assert "is empty; fill it with `aggregator crawl`" in early.err
    assert "No story from this day (UTC) is in the index." in Path(early.out.strip()).read_text(encoding="utf-8")
    fill(home / "index", stories())
    assert "lighthouse" in _written(run, DAY[1])
    assert "using the existing digest" in run("digest", *DAY).err


def test_the_day_of_a_digest_needs_no_option(run: Command, filled: Path) -> None:
    assert run("digest", DAY[1], "--out", "-").out == run("digest", *DAY, "--out", "-").out
    assert run("digest", "20", "november", "2026", "--out", "-").out == run("digest", *DAY, "--out", "-").out
    assert "'sent' is not a date" in run("digest", "sent").err
    assert "not sent to mail:ada@example.org" in run("digest", DAY[1], "--to", "ada@example.org").err


def test_a_file_that_is_no_digest_is_rejected_and_makes_no_folder(run: Command, filled: Path) -> None:
    assert "use one of: .html, .md" in run("digest", *DAY, "--out", str(filled / "morning.pdf")).err
    assert not (filled / "morning.pdf").exists()
    folder = filled / "site.example"
    assert run("digest", *DAY, "--out", str(folder)).out.startswith(f"{folder}/digest-")


def test_a_digest_is_of_one_day(run: Command, filled: Path) -> None:
    assert "give a single day" in run("digest", "--date", "last week").err
