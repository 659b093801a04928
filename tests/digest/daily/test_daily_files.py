"""The files that the job `digest` writes, and what it does while a template is broken."""

from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace
from pathlib import Path

import pytest

from aggregator.config import Config
from aggregator.digest import Format
from aggregator.digest.daily.job import NotSent
from aggregator.digest.delivery import send_digest
from aggregator.digest.rendering.own_templates import BadTemplate
from aggregator.digest.sending.log import DigestLog
from aggregator.digest.service import DigestService
from aggregator.digest.storage import DigestStore, stored_paths, write_record
from aggregator.index import open_index
from aggregator.index.takedowns import Takedown
from aggregator.operations.jobs import maintenance
from aggregator.operations.takedown.forget import take_down
from tests.support.backends import temporary_index
from tests.support.durations import DAY
from tests.support.newsroom import NOON
from tests.support.own_templates import BROKEN, FOOTER, write_template
from tests.support.power_cuts import FlushedDisk
from tests.support.watches import NEXT_MORNING, Subscriber, make_outlet_story

pytestmark = pytest.mark.usefixtures("small_gazetteer")
FRIDAY = NOON.date()
QUAY, PIER = make_outlet_story("quay"), make_outlet_story("pier")
NOTHING_TO_DO = "all are written and sent"


@pytest.fixture(params=["embedded"])
def desk(request: pytest.FixtureRequest, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Subscriber]:
    monkeypatch.setattr("aggregator.config.project.home", lambda: tmp_path)
    settings = {"digest_dir": tmp_path, "digest_to": (f"file:{tmp_path / 'sent'}",), "timezone": "UTC"}
    with temporary_index(request, tmp_path) as address, closing(open_index(address)) as index:
        yield Subscriber(index, Config.load().model_copy(update=settings), tmp_path / "sent")


def run_job(desk: Subscriber, days_later: int = 0) -> str:
    return maintenance.digest(desk.index, desk.config, NEXT_MORNING + days_later * DAY)


def friday_file(desk: Subscriber, extension: str) -> Path:
    return desk.config.digest_dir / f"digest-{FRIDAY}.{extension}"


@pytest.mark.parametrize(
    ("desk", "form"),
    [
        ("embedded", "html"),
        ("embedded", "text"),
        pytest.param("elasticsearch", "html", marks=pytest.mark.elasticsearch),
    ],
    indirect=["desk"],
)
def test_the_repair_brings_the_missed_files_and_messages(desk: Subscriber, tmp_path: Path, form: Format) -> None:
    desk.watch(pace="digest")
    desk.index.put([QUAY, make_outlet_story("dock", NOON + DAY)])
    name = write_template(tmp_path, form, BROKEN).name
    for days in (0, 1):
        with pytest.raises(NotSent) as failure:
            run_job(desk, days)
        assert str(failure.value) == f"templates/{name}, line 2: 'misspelt' is undefined; correct the template"
    assert not desk.messages("digest")
    write_template(tmp_path, form)
    run_job(desk, 1)
    assert sum(FOOTER in path.read_text("utf-8") for path in tmp_path.glob("digest-*")) == 2
    for series in ("digest", "harbour"):
        assert [len(message["digest"]["events"]) for message in desk.messages(series)] == [2]
    assert run_job(desk, 1) == NOTHING_TO_DO


def test_broken_markdown_stops_neither_the_html_nor_the_message(desk: Subscriber, tmp_path: Path) -> None:
    desk.index.put([QUAY])
    write_template(tmp_path, "markdown", BROKEN)
    with pytest.raises(NotSent):
        run_job(desk)
    assert friday_file(desk, "html").exists()
    assert desk.messages("digest")


def test_deleting_a_broken_template_brings_the_news_of_a_day_that_was_empty(desk: Subscriber, tmp_path: Path) -> None:
    run_job(desk)
    desk.index.put([QUAY])
    template = write_template(tmp_path, "html", BROKEN)
    with pytest.raises(NotSent):
        run_job(desk)
    template.unlink()
    run_job(desk)
    assert QUAY.title in friday_file(desk, "html").read_text("utf-8")


def test_a_stored_day_gets_its_html_once_and_keeps_its_other_file(desk: Subscriber, tmp_path: Path) -> None:
    desk.index.put([QUAY])
    write_template(tmp_path, "markdown")
    DigestService(desk.index, desk.config, NEXT_MORNING).get_digest(FRIDAY)
    friday_file(desk, "md").write_text("mine", "utf-8")
    run_job(desk)
    friday_file(desk, "html").unlink()
    assert run_job(desk) == NOTHING_TO_DO
    assert friday_file(desk, "md").read_text("utf-8") == "mine"


def test_news_replaces_an_empty_digest_unless_it_was_edited(desk: Subscriber, tmp_path: Path) -> None:
    write_template(tmp_path, "markdown")
    write_template(tmp_path, "text")
    run_job(desk)
    friday_file(desk, "txt").write_text("mine", "utf-8")
    desk.index.put([QUAY])
    run_job(desk)
    assert QUAY.title in friday_file(desk, "md").read_text("utf-8")
    assert friday_file(desk, "txt").read_text("utf-8") == "mine"


@pytest.mark.parametrize(("days_later", "is_written"), [(6, True), (7, False)])
def test_a_new_template_reaches_seven_days_back(
    desk: Subscriber, tmp_path: Path, days_later: int, is_written: bool
) -> None:
    run_job(desk)
    write_template(tmp_path, "markdown")
    run_job(desk, days_later)
    assert friday_file(desk, "md").exists() == is_written


@pytest.mark.parametrize("folder", [".", "another-machine"])
def test_a_later_file_lacks_what_was_taken_down(desk: Subscriber, tmp_path: Path, folder: str) -> None:
    desk.index.put([QUAY, PIER])
    run_job(desk)
    config = desk.config.model_copy(update={"digest_dir": tmp_path / folder})
    take_down(config, desk.index, Takedown(QUAY.canonical_url, is_site=False, at=NEXT_MORNING, by="ada"))
    write_template(tmp_path, "markdown")
    run_job(desk)
    text = friday_file(desk, "md").read_text("utf-8")
    assert QUAY.title not in text
    assert PIER.title in text


def test_a_failed_attempt_to_send_again_does_not_use_up_a_late_story(desk: Subscriber, tmp_path: Path) -> None:
    desk.index.put([QUAY])
    run_job(desk)
    desk.index.put([replace(PIER, fetched=NEXT_MORNING)])
    template = write_template(tmp_path, "html", BROKEN)
    service = DigestService(desk.index, desk.config, NEXT_MORNING)
    with pytest.raises(BadTemplate):
        list(send_digest(service, FRIDAY, service.recipients(FRIDAY), again=True))
    template.unlink()
    run_job(desk, 1)
    assert desk.messages("digest")[-1]["digest"]["events"][0]["lead"]["title"] == PIER.title


def test_the_log_names_a_preview_that_is_not_replaced(desk: Subscriber, tmp_path: Path, caplog) -> None:
    write_template(tmp_path, "markdown")
    desk.index.put([QUAY])
    preview = friday_file(desk, "md")
    preview.parent.mkdir(exist_ok=True)
    preview.write_text("mine", "utf-8")
    run_job(desk)
    assert preview.read_text("utf-8") == "mine"
    assert f"{preview.name} is older than its digest" in caplog.text


def test_without_a_recipient_nothing_is_called_sent(desk: Subscriber) -> None:
    desk.index.put([QUAY])
    config = desk.config.model_copy(update={"digest_to": ()})
    summaries = [maintenance.digest(desk.index, config, NEXT_MORNING) for _ in range(2)]
    assert summaries == [f"digest-{FRIDAY}.html", "all are written; the general digest has no recipient"]


def empty_the_records(desk: Subscriber) -> list[Path]:
    paths = stored_paths(desk.config.digest_dir)
    for path in paths:
        path.write_bytes(b"")
    return paths


def test_a_damaged_record_stops_no_later_digest(desk: Subscriber, caplog: pytest.LogCaptureFixture) -> None:
    desk.index.put([QUAY, make_outlet_story("dock", NOON + DAY)])
    run_job(desk)
    friday_file(desk, "html").write_text("edited")
    (record,) = empty_the_records(desk)
    assert run_job(desk) == NOTHING_TO_DO
    assert f"digest-{FRIDAY + DAY}.html" in run_job(desk, 1)
    assert [len(message["digest"]["events"]) for message in desk.messages("digest")] == [1, 1]
    assert friday_file(desk, "html").read_text() == "edited"
    assert str(record) in caplog.text


def test_an_unsent_day_with_a_damaged_record_is_still_sent(desk: Subscriber, tmp_path: Path) -> None:
    desk.watch(pace="digest")
    desk.index.put([QUAY, make_outlet_story("dock", NOON + DAY)])
    template = write_template(tmp_path, "text", BROKEN)
    with pytest.raises(NotSent):
        run_job(desk)
    template.unlink()
    records = empty_the_records(desk)
    run_job(desk, 1)
    for series in ("digest", "harbour"):
        assert [len(message["digest"]["events"]) for message in desk.messages(series)] == [2]
    assert [record.read_bytes() for record in records] == [b"", b""]


def test_a_damaged_record_that_the_index_does_not_know_loses_no_story(desk: Subscriber) -> None:
    desk.index.put([QUAY, make_outlet_story("dock", NOON - DAY)])
    write_record(DigestStore(desk.config.digest_dir, "UTC").path(FRIDAY - DAY), "")
    run_job(desk)
    assert [len(message["digest"]["events"]) for message in desk.messages("digest")] == [2]


def test_the_files_and_messages_survive_a_power_cut(
    desk: Subscriber, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    desk.index.put([QUAY])
    config = desk.config.model_copy(update={"digest_dir": tmp_path / "digests"})
    disk = FlushedDisk(tmp_path, monkeypatch)
    maintenance.digest(desk.index, config, NEXT_MORNING)
    assert disk.find_losses(config.digest_dir) == []
    assert disk.find_losses(tmp_path / "sent") == []


def test_the_summary_names_a_delivery_that_was_cut_off_until_it_is_repeated(desk: Subscriber) -> None:
    desk.index.put([QUAY])
    log = DigestLog(desk.index, "digest", desk.config.digest_to[0])
    log.record_start(FRIDAY, "id", NEXT_MORNING, resend=False, ignore_backoff=False)
    for _ in range(2):
        assert f"digest of {FRIDAY} not yet sent to" in run_job(desk)
    assert "not yet" not in run_job(desk, 1)
    assert run_job(desk, 1) == NOTHING_TO_DO


def test_the_summary_names_a_delivery_that_waits_for_its_retry(desk: Subscriber) -> None:
    desk.index.put([QUAY])
    desk.folder.touch()
    with pytest.raises(NotSent):
        run_job(desk)
    assert "the last attempt failed" in run_job(desk)


def test_the_summary_names_a_watch_in_its_quiet_hours_if_it_has_news(desk: Subscriber) -> None:
    desk.watch(pace="digest", quiet="00:00-12:00")
    desk.index.put([QUAY])
    run_job(desk)
    assert run_job(desk).endswith("(the watch is in its quiet hours)")
    assert "not yet" not in run_job(desk, 1)
