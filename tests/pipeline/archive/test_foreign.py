"""Reading the WARC and WACZ files of other programs."""

import gzip
import random
from collections.abc import Iterator
from contextlib import suppress
from datetime import UTC, datetime
from io import BufferedReader, BytesIO
from pathlib import Path

import pytest

from aggregator.model import Page
from aggregator.pipeline.archive.foreign import DamagedArchive, ForeignReader
from aggregator.pipeline.archive.foreign_pages import decode_body
from tests.support.warc_files import HTML, encode_chunked, make_http_response, make_wacz, make_warc_gz, make_warc_record

BODY = b"<html><p>Zora Quill opened a bakery on Monday, with her sister and a brass band.</p></html>"
URL = "https://quay.example/bakery"
RECORDS = (
    make_warc_record("warcinfo", "", b"software: other"),
    make_warc_record("request", URL, b"GET /bakery HTTP/1.1\r\n\r\n"),
    make_warc_record("response", f"<{URL}>", make_http_response(BODY)),  # wget writes the brackets
    make_warc_record("response", URL, make_http_response(encode_chunked(BODY), HTML, "Transfer-Encoding: chunked")),
    make_warc_record(
        "response",
        URL,
        make_http_response(encode_chunked(gzip.compress(BODY)), "Transfer-Encoding: chunked", "Content-Encoding: gzip"),
    ),
    make_warc_record("response", URL, make_http_response(BODY, HTML, "X-Crawler-Content-Encoding: gzip")),
    make_warc_record("metadata", URL, b"outlinks"),
)


def create_reader(folder: Path) -> ForeignReader:
    return ForeignReader(lambda url: "quay" if "quay" in url else "", 1000, folder)


def read_pages(reader: ForeignReader, data: bytes) -> Iterator[Page]:
    return reader.read(BufferedReader(BytesIO(data)))


@pytest.mark.parametrize(
    "data",
    [make_warc_gz(*RECORDS), b"".join(RECORDS), gzip.compress(b"".join(RECORDS)), make_wacz(make_warc_gz(*RECORDS))],
    ids=["by record", "plain", "as a whole", "wacz"],
)
def test_every_packaging_and_encoding_gives_the_whole_page(tmp_path: Path, data: bytes) -> None:
    pages = [decode_body(page, 1000) for page in read_pages(create_reader(tmp_path), data)]
    expected = URL, BODY, "quay", datetime(2026, 11, 2, 10, tzinfo=UTC), True
    assert [(page.url, page.body, page.site, page.fetched, page.is_history) for page in pages] == [expected] * 4


def test_other_responses_are_counted_by_reason(tmp_path: Path) -> None:
    reader = create_reader(tmp_path)
    data = make_warc_gz(
        make_warc_record("response", "https://other.example/", make_http_response(BODY)),
        make_warc_record("response", URL, make_http_response(BODY * 20)),
        make_warc_record("response", URL, make_http_response(BODY), "WARC-Truncated: length"),
        make_warc_record("response", URL, make_http_response(BODY, status="404 Not Found")),
        make_warc_record("response", URL, make_http_response(b"GIF89a", "Content-Type: image/gif")),
        make_warc_record("response", URL, make_http_response(BODY), date="never"),
    )
    assert list(read_pages(reader, data)) == []
    assert reader.counts.skipped == {"other site": 1, "too large": 1, "truncated": 1, "not a page": 3}


@pytest.mark.parametrize(
    ("data", "page_count", "reason"),
    [
        (make_warc_gz(*RECORDS[:4])[:-30], 1, "end is missing"),
        (b"".join(RECORDS[:4])[:-30], 1, "cut off"),
        (RECORDS[2] + b"something else\r\n", 1, "not a WARC record"),
        (gzip.compress(b"WARC/1.0\r\n" + bytes(3 << 20)), 0, "do not end"),
        (gzip.compress(RECORDS[2] + b"WARC/1.0\r\n" + bytes(3 << 20)), 1, "do not end"),
        (b"", 0, "not a WARC or WACZ"),
        (BODY, 0, "not a WARC or WACZ"),
        (make_wacz(BODY, "notes.txt"), 0, "without a WARC"),
        (make_wacz(RECORDS[2])[:-40], 0, "not a readable WACZ"),
    ],
    ids=range(9),
)
def test_damage_is_reported_after_the_pages_before_it(
    tmp_path: Path, data: bytes, page_count: int, reason: str
) -> None:
    pages: list[Page] = []
    with pytest.raises(DamagedArchive, match=reason):
        pages.extend(read_pages(create_reader(tmp_path), data))
    assert [page.body for page in pages] == [BODY] * page_count


def test_random_damage_raises_no_other_error(tmp_path: Path, rng: random.Random) -> None:
    for _ in range(400):
        data = bytearray(rng.choice((b"".join(RECORDS), make_warc_gz(*RECORDS), make_wacz(b"".join(RECORDS)))))
        start = rng.randrange(len(data))
        data[start : start + rng.randrange(20)] = rng.randbytes(rng.randrange(20))
        with suppress(DamagedArchive):
            assert len(list(read_pages(create_reader(tmp_path), bytes(data)))) <= 4


def test_a_page_that_is_too_large_when_unpacked_stays_packed() -> None:
    page = Page(
        URL, gzip.compress(BODY * 20), "quay", datetime(2026, 11, 2, tzinfo=UTC), headers={"content-encoding": "gzip"}
    )
    assert decode_body(page, 1000) == page


ARTICLE = b"<html><body><article><p>Zora Quill opened a bakery on Monday.</p><p>Her sister came.</p></article>"
WHOLE = ARTICLE + b"</body></html>"
CHUNKED, GZIPPED = "Transfer-Encoding: chunked", "Content-Encoding: gzip"


def make_response_record(body: bytes, *headers: str, warc_headers: tuple[str, ...] = ()) -> bytes:
    return make_warc_record("response", URL, make_http_response(body, HTML, *headers), *warc_headers)


PARTIAL_RECORDS = {
    "shorter than announced": make_response_record(ARTICLE[:65], f"Content-Length: {len(WHOLE)}"),
    "inside a chunk": make_response_record(encode_chunked(WHOLE)[:80], CHUNKED),
    "between chunks": make_response_record(encode_chunked(ARTICLE[:65]).removesuffix(b"0\r\n\r\n"), CHUNKED),
    "half of the gzip data": make_response_record(gzip.compress(WHOLE)[:70], GZIPPED),
    "inside a sentence, without a length": make_response_record(ARTICLE[:45]),
    "after a paragraph, without a length": make_response_record(ARTICLE[:65]),
    "with a length that was rewritten": make_response_record(ARTICLE[:45], "Content-Length: 45"),
    "first segment": make_response_record(ARTICLE[:65], warc_headers=("WARC-Segment-Number: 1",)),
}
WHOLE_RECORDS = {
    "wrong length": make_response_record(WHOLE + b"<!-- cached -->", "Content-Length: 900"),
    "wrong length of gzip": make_response_record(gzip.compress(ARTICLE), GZIPPED, "Content-Length: 900"),
    "nonsense as length": make_response_record(ARTICLE, "Content-Length: ²"),
    "stored decoded": make_response_record(ARTICLE, GZIPPED, "Content-Length: 60"),
    "stored without chunks": make_response_record(ARTICLE, CHUNKED),
    "no last chunk": make_response_record(encode_chunked(WHOLE).removesuffix(b"0\r\n\r\n"), CHUNKED),
    "trailer after the chunks": make_response_record(encode_chunked(ARTICLE)[:-2] + b"Age: 1\r\n\r\n", CHUNKED),
    "no gzip checksum": make_response_record(gzip.compress(WHOLE)[:-8], GZIPPED),
    "optional end tags left out": make_response_record(ARTICLE + b"<p>Quay News"),
    "sloppy but as announced": make_response_record(
        b"<div>" + ARTICLE + b"Quay", f"Content-Length: {len(ARTICLE) + 9}"
    ),
}


@pytest.mark.parametrize("case", PARTIAL_RECORDS)
def test_a_page_that_is_plainly_cut_is_skipped_and_counted(tmp_path: Path, case: str) -> None:
    reader = create_reader(tmp_path)
    assert [page.body for page in read_pages(reader, PARTIAL_RECORDS[case] + RECORDS[2])] == [BODY]
    assert reader.counts.skipped == {"truncated": 1}


@pytest.mark.parametrize("case", WHOLE_RECORDS)
def test_a_whole_page_is_kept_despite_odd_headers_or_markup(tmp_path: Path, case: str) -> None:
    (page,) = read_pages(create_reader(tmp_path), WHOLE_RECORDS[case])
    assert ARTICLE in decode_body(page, 1000).body
