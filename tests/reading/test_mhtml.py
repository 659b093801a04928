from email.mime.image import MIMEImage
from email.mime.multipart import MIMEMultipart
from email.mime.text import MIMEText

import pytest

from aggregator.reading.mhtml import parse_mhtml

URL = "https://www.quaystreet.example/celebrity/zoe-umber"
PAGE = "<!doctype html><title>Zoë Ümber bakes</title>"


def make_mhtml(charset: str = "utf-8", url_header: str = "Snapshot-Content-Location") -> bytes:
    """Return an MHTML file as browsers write it, with a folded Content-Type header and an image after the page."""
    message = MIMEMultipart("related", type="text/html", boundary="----MultipartBoundary--abcdefghijklmnopqrstuvwxyz")
    page, picture = MIMEText(PAGE, "html", charset), MIMEImage(b"\x89PNG", "png")
    (message if url_header == "Snapshot-Content-Location" else page)[url_header] = URL
    message.attach(page)
    message.attach(picture)
    return b"From: <Saved by a browser>\r\n" + message.as_bytes()


@pytest.mark.parametrize("charset", ["utf-8", "iso-8859-1"])
@pytest.mark.parametrize("url_header", ["Snapshot-Content-Location", "Content-Location"])
def test_the_page_and_its_url_are_extracted(charset: str, url_header: str) -> None:
    page = parse_mhtml(make_mhtml(charset, url_header))
    assert page is not None
    assert page.body == PAGE.encode(charset)
    assert page.url == URL
    assert charset in page.content_type


@pytest.mark.parametrize(
    "content",
    [b"", PAGE.encode(), b"<pre>\nContent-Type: multipart/related\n</pre>", b"Content-Type: text/html\n\n<p>x"],
)
def test_other_formats_return_none(content: bytes) -> None:
    assert parse_mhtml(content) is None


def test_a_message_without_html_returns_none() -> None:
    page = parse_mhtml(b"Content-Type: multipart/related; boundary=x\n\n--x\nContent-Type: image/png\n\nx\n--x--\n")
    assert page is None
