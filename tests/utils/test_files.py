import gzip
import io
import os
import sys
from pathlib import Path
from threading import Thread
from types import SimpleNamespace

import pytest

from aggregator.errors import BadInput
from aggregator.utils.files import STDIN, charset, readable_file, save


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize("text", ["", "Zoë Ümber"])
def test_the_encoding_of_a_file_is_detected(tmp_path: Path, encoding: str, text: str) -> None:
    path = tmp_path / "names"
    path.write_text(text, encoding=encoding)
    assert path.read_text(charset(path)) == text


def test_big_endian_utf_16_is_detected(tmp_path: Path) -> None:
    path = tmp_path / "names"
    path.write_bytes("\ufeffZoë".encode("utf-16-be"))
    assert path.read_text(charset(path)) == "Zoë"


def test_saving_to_a_symlink_replaces_its_target(tmp_path: Path) -> None:
    (tmp_path / "link").symlink_to(tmp_path / "file")
    save(tmp_path / "link", ["Zoë"])
    assert (tmp_path / "link").is_symlink()
    assert (tmp_path / "file").read_text(encoding="utf-8") == "Zoë"


def test_saving_to_a_named_pipe_writes_to_the_pipe(tmp_path: Path) -> None:
    pipe, received = tmp_path / "pipe", list[bytes]()
    os.mkfifo(pipe)
    reader = Thread(target=lambda: received.append(pipe.read_bytes()))
    reader.start()
    save(pipe, ["Zoë", "!"])
    reader.join()
    assert received == ["Zoë!".encode()]
    assert pipe.is_fifo()


def test_a_gz_file_is_compressed_and_decompressed(tmp_path: Path) -> None:
    save(tmp_path / "names.csv.gz", ["Zoë"])
    assert gzip.decompress((tmp_path / "names.csv.gz").read_bytes()) == "Zoë".encode()
    with readable_file(tmp_path / "names.csv.gz") as path:
        assert path.name == "names.csv"
        assert path.read_text(encoding="utf-8") == "Zoë"
    assert not path.exists()


def test_a_damaged_gz_file_raises_an_error(tmp_path: Path) -> None:
    (tmp_path / "names.gz").write_bytes(gzip.compress(b"Ada" * 999)[:-9])
    with pytest.raises(BadInput, match="it is damaged"), readable_file(tmp_path / "names.gz"):
        pass


def test_standard_input_can_be_read_as_a_file(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sys, "stdin", SimpleNamespace(buffer=io.BytesIO(b"Ada")))
    with readable_file(STDIN) as path:
        assert path.read_bytes() == b"Ada"
