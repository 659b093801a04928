"""Normalising response headers for the archive."""

import gzip

import pytest
from scrapy.http import HtmlResponse, Request, Response

from aggregator.fetch.page_headers import lower_headers
from aggregator.fetch.transfer.bodies import Bodies
from aggregator.reading.charset import decode

URL = "https://news.example.com/"
OLD_PAGE = '<html><meta charset="windows-1251"><p>Аглая Ветлугина</p></html>'


def test_length_headers_describe_the_stored_body() -> None:
    headers = {"Transfer-Encoding": "chunked", "Content-Length": "7", "Content-Type": "text/html"}
    response = Response("https://news.example.com/", headers=headers, body=b"<html></html>")
    assert lower_headers(response) == {"content-length": "13", "content-type": "text/html"}


def test_repeated_x_robots_tag_headers_are_joined() -> None:
    headers = {"X-Robots-Tag": ["otherbot: noindex", "nofollow"], "Via": ["a", "b"]}
    response = Response("https://news.example.com/", headers=headers)
    assert lower_headers(response) == {"x-robots-tag": "nofollow, otherbot: noindex", "via": "b"}


@pytest.mark.parametrize("header", [None, "text/html", "text/html; charset=windows-1251"])
def test_the_encoding_that_a_middleware_gives_a_response_counts(header: str | None) -> None:
    response = HtmlResponse(URL, headers={"Content-Type": header}, body=OLD_PAGE, encoding="utf-8")
    assert decode(response.body, lower_headers(response)) == OLD_PAGE


@pytest.mark.parametrize("header", ["text/html", "text/html; charset=Windows-1251", "text/html;charset=latin1"])
def test_the_content_type_of_an_ordinary_response_stays_as_it_was_sent(header: str) -> None:
    response = HtmlResponse(URL, headers={"Content-Type": header}, body=OLD_PAGE.encode("cp1251"))
    assert lower_headers(response) == {"content-type": header}


def test_compressed_bytes_do_not_decide_the_charset() -> None:
    sent = HtmlResponse(URL, headers={"Content-Type": "text/html"}, body=gzip.compress(OLD_PAGE.encode("cp1251")))
    response = Bodies(10_000).process_response(Request(URL), sent)
    assert decode(response.body, lower_headers(response)) == OLD_PAGE
