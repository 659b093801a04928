"""The file of a saved check."""

import gzip
import random
from contextlib import suppress
from pathlib import Path

import pytest
from warcio.archiveiterator import ArchiveIterator

from aggregator.errors import BadInput
from aggregator.pipeline.archive.saved_check import Recording, SavedResponse
from aggregator.utils.files import save
from tests.support.memory import allocating_less_than

URL = "https://news.example/story"


def save_sample(path: Path) -> Recording:
    recording = Recording()
    page = SavedResponse(200, {"content-type": "text/html"}, "<p>Señora Quill</p>".encode())
    recording.answers[URL] += ["timeout", SavedResponse(302, {"location": "/se%C3%B1ora"}, b""), page]
    save(path, recording.to_warc(path.name))
    return recording


def make_gzip_bomb(size_mib: int) -> bytes:
    """The start of a WARC file, followed by so many zeros."""
    return gzip.compress(b"WARC/1.0") + gzip.compress(bytes(1 << 20)) * size_mib


def describe(recording: Recording) -> list[object]:
    return [item if isinstance(item, str) else (item.status, item.body) for item in recording.answers[URL]]


@pytest.mark.parametrize("name", ["check.warc", "check.warc.gz"])
def test_a_recording_is_a_standard_warc_file_and_is_read_back(tmp_path: Path, name: str) -> None:
    saved = save_sample(tmp_path / name)
    loaded = Recording.load(tmp_path / name)
    assert (loaded.at, loaded.answers) == (saved.at, saved.answers)
    with (tmp_path / name).open("rb") as file:
        assert [record.rec_type for record in ArchiveIterator(file)] == ["warcinfo", "metadata", "response", "response"]


@pytest.mark.parametrize("name", ["check.warc", "check.warc.gz"])
def test_a_cut_or_changed_file_is_rejected_or_has_the_same_pages(tmp_path: Path, name: str, rng: random.Random) -> None:
    path = tmp_path / name
    expected = describe(save_sample(path))
    data = path.read_bytes()
    for length in range(0, len(data) - 8, 7):
        path.write_bytes(data[:length])
        with suppress(BadInput):
            assert describe(Recording.load(path)) == expected, length
    for _ in range(150):
        place = rng.randrange(len(data))
        path.write_bytes(data[:place] + b"#" + data[place + 1 :])
        with suppress(BadInput):
            assert set(describe(Recording.load(path))) <= set(expected), place


@pytest.mark.parametrize(
    ("data", "reason"),
    [
        (b"", "no WARC file"),
        (gzip.compress(gzip.compress(b"WARC/1.0")), "no WARC file"),
        (b"WARC/1.0\r\nWARC-Type: warcinfo\r\nContent-Length: 0\r\n\r\n", "damaged, or is no saved check"),
        (make_gzip_bomb(65), "more than 64 MiB"),
    ],
    ids=["empty", "nested", "foreign", "oversized"],
)
def test_another_file_gets_a_clear_error(tmp_path: Path, data: bytes, reason: str) -> None:
    (tmp_path / "file").write_bytes(data)
    with pytest.raises(BadInput, match=reason):
        Recording.load(tmp_path / "file")


def test_an_oversized_file_is_not_unpacked_to_its_end(tmp_path: Path) -> None:
    (tmp_path / "file").write_bytes(make_gzip_bomb(300))
    with allocating_less_than(150_000_000), pytest.raises(BadInput, match="more than"):
        Recording.load(tmp_path / "file")


def test_a_check_that_would_be_too_large_to_load_is_not_saved() -> None:
    recording = Recording()
    recording.answers[URL] += [SavedResponse(200, {}, bytes(1 << 20))] * 65
    with pytest.raises(BadInput, match="save the check of fewer sites"):
        recording.to_warc("check.warc")
