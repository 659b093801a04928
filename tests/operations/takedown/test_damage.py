"""Damage to a day costs only its own pages, and no takedown hides it or makes it worse."""

import random
import re
import zlib
from contextlib import closing, suppress
from datetime import timedelta

import pytest

from aggregator.digest.storage import FOLDER
from aggregator.errors import ArchiveFull, BadInput
from aggregator.index import open_index
from aggregator.index.query.visibility import ALL_STORED
from aggregator.index.takedowns import Takedown
from aggregator.operations.takedown.forget import take_down
from aggregator.pipeline.archive import packed, runs
from aggregator.pipeline.archive.compaction import compact
from aggregator.pipeline.archive.record_format import GZIP_WBITS, read_gzip_members
from aggregator.runs import replay
from aggregator.utils.files import save
from tests.support.archive_runs import write_past_run
from tests.support.archived_pages import make_archived_page, make_replay_config
from tests.support.inline_crawl import inline_workers

PAGES = [make_archived_page(f"story-{number:02}", f"text {number}", minutes=number) for number in range(12)]
LATER = PAGES[0].fetched + timedelta(days=10)
PAGES_PER_FRAME = 3


@pytest.fixture
def config(tmp_path):
    return make_replay_config(tmp_path)


@pytest.fixture
def index(config):
    with closing(open_index(config.index)) as index:
        yield index


def forget(config, index, url):
    return take_down(config, index, Takedown(url, False, LATER, "desk"))


def salvage_urls(folder):
    """All that another program could get out of the files, without our tables."""
    texts = []
    for path in runs.list_files(folder, runs.DONE):
        content = path.read_bytes()
        for start in re.finditer(rb"\x28\xb5\x2f\xfd|\x1f\x8b\x08", content):
            reader = packed.zstd.ZstdDecompressor() if runs.is_packed(path) else zlib.decompressobj(GZIP_WBITS)
            with suppress(packed.zstd.ZstdError, zlib.error):
                texts.append(reader.decompress(content[start.start() :]))
    return {page.url for page in PAGES if any(page.url.encode() in text for text in texts)}


@pytest.mark.parametrize("pack", [True, False])
@pytest.mark.parametrize("example", range(12))
@pytest.mark.slow
def test_a_damaged_day_is_replayed_packed_and_cleaned(config, index, monkeypatch, rng, pack, example):
    rng, folder = random.Random(rng.random() + example), config.archive_dir
    with write_past_run(folder, *PAGES).open("rb") as file:
        page_bytes = max(len(data) for *_, data in read_gzip_members(file))
    monkeypatch.setattr(packed, "MAX_FRAME_BYTES", PAGES_PER_FRAME * page_bytes)
    compact(folder, LATER, pack=pack)
    (path,) = runs.list_files(folder, runs.DONE)
    content, flips, cuts = bytearray(path.read_bytes()), *rng.choice(((1, 0), (2, 0), (0, 1), (1, 1)))
    for offset in rng.sample(range(len(content)), flips):
        content[offset] ^= 1 << rng.randrange(8)
    path.write_bytes(content[: len(content) - cuts * rng.randint(1, 200)])

    readable = {page.url for page in runs.read_pages(path)}
    assert len(readable) >= len(PAGES) - PAGES_PER_FRAME * (flips + cuts)
    with inline_workers(config):
        replay(config, [path])
    assert {story.url for story in index.scan(ALL_STORED)} == readable

    salvaged = salvage_urls(folder)
    write_past_run(folder, make_archived_page("late", "text", minutes=60))
    compact(folder, LATER, pack=True)
    for page in rng.sample(PAGES, len(PAGES)):
        failure = ""
        try:
            forget(config, index, page.url)
        except ArchiveFull as error:
            failure = str(error)
        salvaged.discard(page.url)
        remaining = salvage_urls(folder)
        assert remaining >= salvaged
        assert page.url not in remaining or (path.name in failure and page.url not in readable)


def test_the_files_after_a_damaged_one_are_cleaned(config, index):
    damaged, later = write_past_run(config.archive_dir, PAGES[0]), write_past_run(config.archive_dir, PAGES[1])
    damaged.write_bytes(b"no archive")
    with pytest.raises(ArchiveFull, match=damaged.name):
        forget(config, index, PAGES[1].url)
    assert (damaged.exists(), later.exists()) == (True, False)


def test_a_damaged_digest_does_not_keep_the_archive_from_being_cleaned(config, index, tmp_path):
    path, config = write_past_run(config.archive_dir, PAGES[0]), config.model_copy(update={"digest_dir": tmp_path})
    save(tmp_path / FOLDER / "all" / "2026-11-23.json", b"{")
    with pytest.raises(BadInput, match="2026-11-23"):
        forget(config, index, PAGES[0].url)
    assert not path.exists()


def test_a_page_in_the_file_of_a_running_crawl_is_reported(config, index):
    with runs.ArchiveWriter(config.archive_dir) as writer:
        writer.write(PAGES[0])
        assert forget(config, index, PAGES[0].url).busy_files == (writer.path,)
        assert forget(config, index, PAGES[1].url).busy_files == ()
