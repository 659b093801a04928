"""Recognises a shop post by the links for which its outlet is paid."""

import re
from collections.abc import Sequence
from itertools import takewhile

from aggregator.happenings.promotions import discloses_commission
from aggregator.reading.data import any_of
from aggregator.reading.page import Reading

MIN_LINKS = 4  # a news story may link the book or the series that it mentions
MIN_PRICES = 2
MAX_PREFACE_LINES = 3
MIN_LINK_CHARS, MAX_LINK_CHARS = 4, 60  # of a link's text, by which it is found in the body
MAX_URL_CHARS = 500
AFFILIATE_URL = re.compile(any_of("affiliate_links", "url patterns"))
CURRENCIES = "$£€"
PRICE = re.compile(rf"[{CURRENCIES}]\d{{1,4}}(?:\.\d\d)?\b(?![,.]\d| ?[mb]illion)|\b\d{{1,4}}(?:,\d\d)? ?€")


def is_shop_post(reading: Reading, body: str, lines: Sequence[str] = ()) -> bool:
    """Return whether a story is a shopping post, whose outlet earns a commission on its links.

    It is one if a disclosure was removed from the start of the body, or if it has prices and several affiliate
    links.
    lines: the lines of the body before it was cleaned.
    """
    if any(map(discloses_commission, takewhile(lambda line: line not in body, lines[:MAX_PREFACE_LINES]))):
        return True
    if sum(map(body.count, CURRENCIES)) < MIN_PRICES or len(PRICE.findall(body)) < MIN_PRICES:  # counting is faster
        return False
    urls = set()
    for link in reading.tree.iter("a"):
        url = link.get("href", "")[:MAX_URL_CHARS]
        if "sponsored" in link.get("rel", "") or AFFILIATE_URL.search(url):
            text = " ".join(link.text_content().split())[:MAX_LINK_CHARS]
            if len(text) >= MIN_LINK_CHARS and text in body:
                urls.add(url)
    return len(urls) >= MIN_LINKS
