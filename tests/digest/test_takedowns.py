"""A stored digest never gives out a story that was taken down, even if `forget` has not cleaned it."""

from contextlib import closing
from dataclasses import replace

import pytest

from aggregator.config import Config
from aggregator.digest.contents.placeholder import PLACEHOLDER
from aggregator.digest.delivery import send_digest
from aggregator.digest.service import DigestService
from aggregator.digest.storage import DigestStore
from aggregator.index import open_index
from aggregator.index.takedowns import Takedown, lift_takedown, save_takedown
from aggregator.operations.takedown import forget
from aggregator.utils import files
from tests.support.backends import temporary_index
from tests.support.durations import DAY
from tests.support.newsroom import NOON
from tests.support.watches import NEXT_MORNING, Killed, Subscriber, make_outlet_story

pytestmark = pytest.mark.usefixtures("small_gazetteer")
FRIDAY = NOON.date()
QUAY, PIER = make_outlet_story("quay"), make_outlet_story("pier")
OF_STORY = Takedown(QUAY.canonical_url, is_site=False, at=NEXT_MORNING, by="ada")
OF_SITE = Takedown("quay", is_site=True, at=NEXT_MORNING, by="ada")
OF_OTHER_STORY = replace(OF_STORY, what="https://dock.example/other")
OF_OTHER_SITE = replace(OF_SITE, what="dock")
SPRING = NEXT_MORNING + 120 * DAY
both_kinds = pytest.mark.parametrize("takedown", [OF_STORY, OF_SITE], ids=["story", "site"])


@pytest.fixture(params=["embedded"])
def desk(request, tmp_path, monkeypatch):
    monkeypatch.setattr("aggregator.config.project.home", lambda: tmp_path)
    settings = {"digest_dir": tmp_path / "digests", "digest_to": (f"file:{tmp_path / 'sent'}",), "timezone": "UTC"}
    with temporary_index(request, tmp_path) as address, closing(open_index(address)) as index:
        index.put([QUAY, PIER])
        index.refresh()
        yield Subscriber(index, Config.load().model_copy(update=settings), tmp_path / "sent")


def open_digests(desk, now=NEXT_MORNING, **settings):
    return DigestService(desk.index, desk.config.model_copy(update=settings), now)


def list_headlines(digests):
    return {event.lead.title for event in digests.get_digest(FRIDAY).edition.events}


def find_files_with(folder, words):
    return [path.name for path in folder.rglob("*") if path.is_file() and words in path.read_text("utf-8")]


def cut_off(desk, takedown, step, monkeypatch):
    def die(*_):
        raise Killed

    monkeypatch.setattr(forget, step, die)
    with pytest.raises(Killed):
        forget.take_down(desk.config, desk.index, takedown)


@both_kinds
@pytest.mark.parametrize("step", ["_clean_index", "_remove_traces"])
def test_nothing_is_given_out_after_a_takedown_that_was_cut_off(desk, tmp_path, monkeypatch, takedown, step):
    digests = open_digests(desk)
    stored, _ = digests.load_uncorrected(FRIDAY)
    cut_off(desk, takedown, step, monkeypatch)

    assert list_headlines(digests) == {PLACEHOLDER, PIER.title}
    list(send_digest(digests, FRIDAY, digests.recipients(FRIDAY)))
    digests.write_file(desk.config.digest_dir / "friday.md", stored.edition, "markdown")
    assert {*find_files_with(tmp_path / "sent", PIER.title)} == {"digest.jsonl"}
    assert find_files_with(tmp_path / "sent", QUAY.title) == []
    assert find_files_with(desk.config.digest_dir, QUAY.title) == [f"{FRIDAY}.json"]  # the next try cleans this one


@both_kinds
@pytest.mark.parametrize("method", ["save", "save_export"])
def test_a_takedown_just_before_a_digest_is_stored_leaves_nothing_of_the_story(desk, monkeypatch, takedown, method):
    write = getattr(DigestStore, method)

    def take_down_and_write(store, content):
        monkeypatch.setattr(DigestStore, method, write)
        forget.take_down(desk.config, desk.index, takedown)
        write(store, content)

    monkeypatch.setattr(DigestStore, method, take_down_and_write)
    if method == "save":
        open_digests(desk).get_digest(FRIDAY)
    else:
        open_digests(desk).export(FRIDAY - DAY, FRIDAY, save=True)
    assert find_files_with(desk.config.digest_dir, PIER.title) == [f"{FRIDAY}.json"]
    assert find_files_with(desk.config.digest_dir, QUAY.title) == []


@both_kinds
def test_a_takedown_just_before_a_file_is_written_leaves_nothing_of_the_story(desk, monkeypatch, takedown):
    def take_down_and_save(*arguments):
        monkeypatch.setattr("aggregator.digest.files.folder.save", files.save)
        forget.take_down(desk.config, desk.index, takedown)
        files.save(*arguments)

    digests = open_digests(desk)
    stored, _ = digests.load_uncorrected(FRIDAY)
    monkeypatch.setattr("aggregator.digest.files.folder.save", take_down_and_save)
    digests.write_file(desk.config.digest_dir / "friday.md", stored.edition, "markdown")
    assert "friday.md" in find_files_with(desk.config.digest_dir, PIER.title)
    assert find_files_with(desk.config.digest_dir, QUAY.title) == []


@pytest.mark.parametrize(
    ("takedown", "now", "index_months", "headline"),
    [
        (OF_SITE, NEXT_MORNING, 0, PLACEHOLDER),
        (OF_SITE, SPRING, 0, PLACEHOLDER),
        (OF_SITE, SPRING, 12, PLACEHOLDER),
        (OF_STORY, SPRING, 3, PLACEHOLDER),
        (OF_OTHER_STORY, NEXT_MORNING, 3, PLACEHOLDER),
        (OF_OTHER_SITE, SPRING, 3, QUAY.title),
        (OF_OTHER_STORY, SPRING, 3, QUAY.title),
        (OF_OTHER_STORY, SPRING, 0, QUAY.title),  # INDEX_MONTHS has been changed since
        (None, NEXT_MORNING, 0, QUAY.title),
    ],
)
def test_a_missing_story_counts_as_taken_down_unless_it_may_have_expired(desk, takedown, now, index_months, headline):
    open_digests(desk).get_digest(FRIDAY)
    desk.index.delete([QUAY.id])
    if takedown:
        save_takedown(desk.index, takedown)
    assert list_headlines(open_digests(desk, now, index_months=index_months)) == {headline, PIER.title}


def test_the_cut_off_takedown_of_a_site_covers_stories_that_could_have_expired(desk, monkeypatch):
    open_digests(desk).get_digest(FRIDAY)
    cut_off(desk, OF_SITE, "_remove_traces", monkeypatch)
    desk.index.delete([PIER.id])
    assert list_headlines(open_digests(desk, SPRING, index_months=3)) == {PLACEHOLDER, PIER.title}


def test_a_story_that_returns_to_the_index_returns_to_the_stored_digest(desk):
    digests = open_digests(desk)
    digests.get_digest(FRIDAY)
    save_takedown(desk.index, OF_SITE)
    lift_takedown(desk.index, OF_SITE.what, NEXT_MORNING, "ada", "a mistake")
    desk.index.delete([QUAY.id])
    desk.index.put([replace(PIER, removed=NEXT_MORNING, fetched=NEXT_MORNING)])  # this gives the digest an update
    desk.index.refresh()
    assert list_headlines(digests) == {PLACEHOLDER, PIER.title}
    desk.index.put([QUAY])
    assert list_headlines(digests) == {QUAY.title, PIER.title}
