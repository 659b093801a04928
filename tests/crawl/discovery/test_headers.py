"""Normalising response headers for the archive."""

from scrapy.http import Response

from aggregator.fetch.page_headers import lower_headers


def test_length_headers_describe_the_stored_body() -> None:
    headers = {"Transfer-Encoding": "chunked", "Content-Length": "7", "Content-Type": "text/html"}
    response = Response("https://news.example.com/", headers=headers, body=b"<html></html>")
    assert lower_headers(response) == {"content-length": "13", "content-type": "text/html"}


def test_repeated_x_robots_tag_headers_are_joined() -> None:
    headers = {"X-Robots-Tag": ["otherbot: noindex", "nofollow"], "Via": ["a", "b"]}
    response = Response("https://news.example.com/", headers=headers)
    assert lower_headers(response) == {"x-robots-tag": "nofollow, otherbot: noindex", "via": "b"}
