"""When the canonical URL that a page declares is trusted."""

import pytest

from aggregator.utils.urls import (
    canonical,
)
from tests.support.urls import CANONICAL_URL, STORY_URL


@pytest.mark.parametrize(
    ("declared", "is_trusted"),
    [
        ("https://www.example.com/nova-vale-speaks-out-again-4711", True),
        ("/nova-vale-speaks-out-again-4711", True),
        ("https://uk.example.com/nova-vale-speaks-out-again-4711", True),
        ("https://www.example.com/", False),
        ("/", False),
        ("https://www.example.com/celebrity", False),
        ("https://www.example.com/celebrity/news", False),
        ("https://elsewhere.example.org/nova-vale-speaks-out-again-4711", False),
        ("javascript:alert(1)", False),
        ("http://[broken/", False),
        ("", False),
    ],
)
def test_a_declared_url_is_trusted_only_for_a_story_on_the_same_site(declared: str, is_trusted: bool) -> None:
    url = "https://www.example.com/celebrity/news/nova-vale-speaks-out-again"
    assert (canonical(url, declared) != canonical(url)) is is_trusted


@pytest.mark.parametrize("view", ["2", "page/2", "comments", "amp", "print"])
def test_a_subpage_may_declare_its_parent_story(view: str) -> None:
    assert canonical(f"{STORY_URL}/{view}", STORY_URL) == CANONICAL_URL


@pytest.mark.parametrize(
    ("url", "declared"),
    [
        ("https://example.com/read.asp?n=41", "https://example.com/read.asp"),
        ("https://example.com/article?slug=nova-vale-speaks-out", "https://www.example.com/article"),
        ("https://example.com/gossip/show?news_id=7&lang=en", "https://example.com/gossip/show?lang=en"),
        ("https://example.com/index.php?story=8", "https://example.com/"),
        ("https://example.com/?p=4711", "https://example.com/home"),
        ("https://example.com/#!/nova-vale", "https://example.com/"),
    ],
)
def test_a_declared_url_without_the_story_id_is_ignored(url: str, declared: str) -> None:
    assert canonical(url, declared) == canonical(url)


@pytest.mark.parametrize(
    ("url", "declared", "is_trusted"),
    [
        ("/news/nova-vale-speaks-out-again", "/news/ida-quill-sells-her-boat", False),
        ("/2026/11/20/nova-vale-speaks-out", "/2026/11/20/ida-quill-sells-her-boat", False),
        ("/story/40711", "/story/40712", False),
        ("/news/nova-vale-speaks-out-again", "/news/nova-vale-speaks-out-about-her-boat", True),
        ("/news/nova-vale-speaks-out-40711", "/news/her-boat-is-gone-40711", True),
        ("/news/40711", "/news/nova-vale-speaks-out", True),
    ],
)
def test_a_declared_url_of_another_story_is_ignored(url: str, declared: str, is_trusted: bool) -> None:
    host = "https://example.com"
    assert (canonical(host + url, declared) == canonical(host + declared)) is is_trusted


def test_a_declared_url_may_drop_irrelevant_parameters() -> None:
    assert canonical(f"{STORY_URL}?intcmp=top&n=3", STORY_URL) == CANONICAL_URL
    assert canonical("https://example.com/gossip/nova-vale?from=top", "/gossip/nova-vale").endswith("/nova-vale")


def test_the_home_page_may_declare_another_url_for_itself() -> None:
    assert canonical("https://example.com/?x=1", "https://www.example.com/") == "https://example.com/"


def test_a_declared_url_on_another_port_is_ignored() -> None:
    url = "http://127.0.0.1:8901/nova-vale-leaves-the-island"
    assert canonical(url, "http://127.0.0.1:8902/nova-vale-leaves-the-island-4711") == url
