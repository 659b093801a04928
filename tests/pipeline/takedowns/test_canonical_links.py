"""A takedown parses few archived pages, and still finds those that declare one of its URLs."""

from datetime import UTC, datetime
from random import Random
from urllib.parse import quote

import pytest

from aggregator.model import Page
from aggregator.pipeline.takedowns.canonical_links import declares_any, may_declare_any
from aggregator.reading import Reading

HOST = "https://paper.example"
STORY = f"{HOST}/news/ida-umberquill-sings"
PATHS = ("/news/ida-umberquill-sings", "/2026/11/Zoë's-café-opens", "/новости/ида-поёт-снова", "/a/1234567")
ENDINGS = ("/2", "/2/", "/page/2", "/2/amp", "/2/index.html", "/2?id=7&section=arts", "/2?utm_source=mail")
TAGS = (
    '<link rel="canonical" href="{}">',
    '<LINK\nHREF = "{}" REL=Canonical />',
    """<link title='News > Arts' lang=it's rel="canonical" href="{}">""",
    """<script>write('<link href="' + url)</script><link rel="canonical" href=" {} ">""",
)


def make_page(url: str, head: str, encoding: str = "utf-8") -> Page:
    text = f'<html><head><meta charset="{encoding}">{head}</head><body><a href="{STORY}/2">Page 2</a></body></html>'
    body = text.encode(encoding, "xmlcharrefreplace")
    return Page(url=url, body=body, site="paper", fetched=datetime(2026, 11, 20, tzinfo=UTC))


def respell(character: str, rng: Random) -> str:
    if character == "/" or rng.random() < 0.8:
        return character
    escaped = "".join(f"%{byte:02x}" for byte in character.encode())
    return rng.choice((escaped, f"&#{ord(character)};", f"&#x{ord(character):x};", f"{character}\n"))


def make_random_page(rng: Random) -> Page:
    path = rng.choice(PATHS)
    spelling = "".join(respell(character, rng) for character in path)
    start = rng.choice((HOST + spelling, f"//WWW.paper.example{spelling}", spelling, quote(path), "."))
    host = rng.choice((HOST, "http://m.paper.example", "https://cdn.ampproject.org/c/s/paper.example", "file://"))
    url = host + rng.choice(("/?p=1041", f"{path}/print", f"{quote(path)}/"))
    tag = rng.choice(TAGS).format(start + rng.choice(ENDINGS))
    return make_page(url, tag, rng.choice(("utf-8", "utf-16", "windows-1251", "shift_jis")))


def test_a_second_page_is_found_however_its_link_is_written(rng: Random) -> None:
    declaring = 0
    for _ in range(400):
        page = make_random_page(rng)
        url = Reading.open(page).story.canonical_url
        assert may_declare_any(page, {url, f"{STORY}/2"}), (page.url, page.body)
        declaring += url.endswith("/2")
    assert declaring > 100


@pytest.mark.parametrize(
    "url", [f"{HOST}/news/ida-umberquill-weds/2", "https://other.example/news/ida-umberquill-sings"]
)
def test_another_story_is_not_parsed_although_it_links_to_the_story(url: str) -> None:
    assert not may_declare_any(make_page(url, TAGS[0].format(url)), {STORY, f"{STORY}/2"})


def test_only_the_canonical_link_counts() -> None:
    assert not declares_any(make_page(f"{HOST}/?p=7", f'<link rel="next" href="{STORY}">'), {STORY})


def test_a_huge_character_reference_does_not_hide_the_link() -> None:
    head = TAGS[0].format(STORY) + f'<link title="&#{"1" * 5000};">'
    assert declares_any(make_page(f"{HOST}/?p=7", head), {STORY})
