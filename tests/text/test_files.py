import gzip
import io
import os
import sys
from pathlib import Path
from threading import Thread
from types import SimpleNamespace

import pytest

from aggregator.errors import BadInput
from aggregator.text.files import STDIN, charset, readable_file, save


@pytest.mark.parametrize("saved", ["utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize("text", ["", "Zoë Ümber"])
def test_a_file_is_read_as_it_was_saved(tmp_path: Path, saved: str, text: str) -> None:
    path = tmp_path / "names"
    path.write_text(text, encoding=saved)
    assert path.read_text(charset(path)) == text


def test_the_other_order_of_bytes_is_read_too(tmp_path: Path) -> None:
    path = tmp_path / "names"
    path.write_bytes("\ufeffZoë".encode("utf-16-be"))
    assert path.read_text(charset(path)) == "Zoë"


def test_what_a_link_leads_to_is_replaced_and_the_link_stays(tmp_path: Path) -> None:
    (tmp_path / "link").symlink_to(tmp_path / "file")
    save(tmp_path / "link", ["Zoë"])
    assert (tmp_path / "link").is_symlink()
    assert (tmp_path / "file").read_text(encoding="utf-8") == "Zoë"


def test_a_pipe_is_written_to_and_stays_a_pipe(tmp_path: Path) -> None:
    pipe, read = tmp_path / "pipe", list[bytes]()
    os.mkfifo(pipe)
    reader = Thread(target=lambda: read.append(pipe.read_bytes()))
    reader.start()
    save(pipe, ["Zoë", "!"])
    reader.join()
    assert read == ["Zoë!".encode()]
    assert pipe.is_fifo()


def test_a_file_is_packed_as_its_name_says_and_unpacked(tmp_path: Path) -> None:
    save(tmp_path / "names.csv.gz", ["Zoë"])
    assert gzip.decompress((tmp_path / "names.csv.gz").read_bytes()) == "Zoë".encode()
    with readable_file(tmp_path / "names.csv.gz") as path:
        assert path.name == "names.csv"
        assert path.read_text(encoding="utf-8") == "Zoë"
    assert not path.exists()


def test_a_damaged_file_is_told(tmp_path: Path) -> None:
    (tmp_path / "names.gz").write_bytes(gzip.compress(b"Ada" * 999)[:-9])
    with pytest.raises(BadInput, match="it is damaged"), readable_file(tmp_path / "names.gz"):
        pass


def test_standard_input_is_a_file(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sys, "stdin", SimpleNamespace(buffer=io.BytesIO(b"Ada")))
    with readable_file(STDIN) as path:
        assert path.read_bytes() == b"Ada"
