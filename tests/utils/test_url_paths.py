"""Classifying URLs as stories, listings, tags, galleries and shops."""

import tomllib

import pytest

from aggregator.utils.urls import is_listing_like, is_story_like
from benchmarks.results import FLOORS
from benchmarks.story_urls import find_rejected, read_non_story_urls


@pytest.mark.parametrize(
    "path",
    [
        "/business/legal/nova-vale-sues-the-harbour-for-noise-1236385727/",
        "/legal/nova-vale-sues-the-harbour",
        "/shop/nova-vale-opens-a-store",
        "/profile/nova-vale-sells-her-boat/",
        "/news/articles/clyxypryrnko",
        "/lighthouse-app/",
        "/409307/harbour-fever",
        "/2026/06/harbour-dinner",
        "/hollywood/2014/04/art-in-movies",
        "/people/2026-11-20/nova-vale",
        "/gallery/stars-of-the-harbour-177426",
        "/2026/10/04/nova-vale-leaves-the-island/3/",
        "/education/archive/2014/04/harbour-schools/361373/",
        "/news/nova-vale-leaves,VGqtssT",
        "/?p=5031",
        "/index.php?id=77",
    ],
)
def test_a_story_url_is_accepted_in_any_section(path: str) -> None:
    url = f"https://news.example.com{path}"
    assert is_story_like(url) is True
    assert is_listing_like(url) is False


@pytest.mark.parametrize(
    "path",
    [
        "/celebrity-news/",
        "/music/music-news/page/2/",
        "/noticias/ultimas-noticias",
        "/tag/nova-vale-and-the-others",
        "/tags/people/nova-vale-1234/",
        "/news/topics/cx1m7zg0gzlt",
        "/photo-gallery/5051234/nova-vale-at-the-gala-17/",
        "/products/limited-edition-cover-print",
        "/2026/11/",
        "/people/2026-11-20",
        "/privacy-policy.html",
        "/?page=2",
        "/",
    ],
)
def test_a_listing_url_is_recognised(path: str) -> None:
    url = f"https://news.example.com{path}"
    assert is_story_like(url) is False
    assert is_listing_like(url) is True


@pytest.mark.parametrize("path", ["/show/the-white-lighthouse/", "/celebrity/nova-vale", "/tv/soaps/harbourenders/"])
def test_the_page_of_a_person_or_a_show_is_not_a_story(path: str) -> None:
    assert not is_story_like(f"https://news.example.com{path}")


def test_a_shop_has_no_stories_on_any_path() -> None:
    url = "https://shop.example.com/nova-vale-leaves-the-island-12345"
    assert is_story_like(url) is False
    assert is_listing_like(url) is True


def test_most_listings_tags_galleries_and_shops_are_rejected() -> None:
    urls = read_non_story_urls()
    assert len(urls) == 100
    assert len(find_rejected(urls)) / len(urls) >= tomllib.loads(FLOORS.read_text())["story_urls"]["refused"]
