from email.mime.image import MIMEImage
from email.mime.multipart import MIMEMultipart
from email.mime.text import MIMEText

import pytest

from aggregator.reading.mhtml import parse_mhtml

URL = "https://www.quaystreet.example/celebrity/zoe-umber"
PAGE = "<!doctype html><title>Zoë Ümber bakes</title>"


def file(charset: str = "utf-8", where: str = "Snapshot-Content-Location") -> bytes:
    """As a browser writes it: the type is on several lines, and a picture follows the page."""
    message = MIMEMultipart("related", type="text/html", boundary="----MultipartBoundary--abcdefghijklmnopqrstuvwxyz")
    page, picture = MIMEText(PAGE, "html", charset), MIMEImage(b"\x89PNG", "png")
    (message if where == "Snapshot-Content-Location" else page)[where] = URL
    message.attach(page)
    message.attach(picture)
    return b"From: <Saved by a browser>\r\n" + message.as_bytes()


@pytest.mark.parametrize("charset", ["utf-8", "iso-8859-1"])
@pytest.mark.parametrize("where", ["Snapshot-Content-Location", "Content-Location"])
def test_the_page_of_a_single_file_is_found_with_its_address(charset: str, where: str) -> None:
    found = parse_mhtml(file(charset, where))
    assert found is not None
    assert found.body == PAGE.encode(charset)
    assert found.url == URL
    assert charset in found.content_type


@pytest.mark.parametrize(
    "other", [b"", PAGE.encode(), b"<pre>\nContent-Type: multipart/related\n</pre>", b"Content-Type: text/html\n\n<p>x"]
)
def test_other_files_are_none(other: bytes) -> None:
    assert parse_mhtml(other) is None


def test_a_message_without_a_page_is_none() -> None:
    assert (
        parse_mhtml(b"Content-Type: multipart/related; boundary=x\n\n--x\nContent-Type: image/png\n\nx\n--x--\n")
        is None
    )
