"""Sites that refuse programs give their headlines, and are not asked again and again."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime
from email.utils import format_datetime
from pathlib import Path

import pytest

from aggregator.model import Story
from tests.newsroom import BODY
from tests.pipeline.house import Ended, House
from tests.spiders.paper import Paper, Sheet

STORIES = 9
TEXT = "".join(f"<p>{paragraph}</p>" for paragraph in BODY.split("\n\n")) * 3


def feed(paper: Paper, *, has_text: bool = False) -> str:
    """A feed that says a lot of its stories; their pages are refused. Its URL."""
    now = format_datetime(datetime.now(UTC))
    text = f"<content:encoded><![CDATA[{TEXT}]]></content:encoded>" if has_text else ""
    items = "".join(
        f"<item><title>Odalys Merrowick bakes loaf {n}</title><link>{paper.url(f'/story/loaf-{n}')}</link>"
        f"<description>She took loaf {n} out of the oven at dawn.</description><pubDate>{now}</pubDate>{text}</item>"
        for n in range(STORIES)
    )
    space = 'xmlns:content="http://purl.org/rss/1.0/modules/content/"'
    paper.put("/feed", f'<rss version="2.0" {space}><channel><title>Quay</title>{items}</channel></rss>')
    for n in range(STORIES):
        paper.sheets[f"/story/loaf-{n}"] = Sheet(b"<h1>Forbidden</h1>", 403)
    return paper.url("/feed")


def walls(paper: Paper, other: Paper) -> None:
    """Have three stories lead to the home page, to a sign-in, and to a page of another host that is no story."""
    paper.put("/", "".join(f"<h2><a href='/story/loaf-{n}'>Loaf {n}</a></h2><p>{BODY}</p>" for n in range(9)))
    paper.put("/login?to=1", "<title>Sign in</title><h1>Sign in</h1><p>Please log in to continue reading.</p>")
    other.put("/soup", "<title>Welcome</title><p>Your story begins in five seconds. Until then: soup!</p>")
    for n, address in enumerate(("/", "/login?to=1", other.url("/soup"))):
        paper.sheets[f"/story/loaf-{n}"] = Sheet(b"", 302, {"Location": address})


@dataclass(frozen=True, slots=True)
class Crawled:
    """What crawls of sites came to: one refuses programs, one has a feed with whole texts, one leads elsewhere."""

    house: House
    ended: Ended
    shut: Paper
    told: Paper
    led: Paper

    def stories(self, site: str) -> list[Story]:
        """Those of one site."""
        return [story for story in self.house.stories().values() if story.site == site]


@pytest.fixture(scope="module")
def crawled(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Crawled]:
    folder: Path = tmp_path_factory.mktemp("headlines")
    with Paper() as shut, Paper() as told, Paper() as led, Paper() as other:
        house = House(folder, shut.address, told.address, led.address, other.address)
        house.site("led", feeds=(feed(led),))
        walls(led, other)
        house.site("shut", feeds=(feed(shut),))
        house.site("told", feeds=(feed(told, has_text=True),), has_whole_feed=True)
        yield Crawled(house, house.crawl(CONCURRENT_REQUESTS_PER_DOMAIN="1"), shut, told, led)


def test_every_story_that_was_offered_is_there_once_as_a_headline(crawled: Crawled) -> None:
    stories = crawled.stories("shut")
    assert sorted(story.title for story in stories) == [f"Odalys Merrowick bakes loaf {n}" for n in range(STORIES)]
    assert {story.kind for story in stories} == {"headline"}
    assert "took loaf 3 out of the oven" in " ".join(story.body for story in stories)


def test_a_site_that_refuses_is_not_asked_for_all_its_pages(crawled: Crawled) -> None:
    asked = [path for path, _ in crawled.shut.asked if path.startswith("/story/")]
    assert 3 <= len(asked) < STORIES
    headlines = crawled.ended.account["shut"]["headlines"]
    assert headlines == {"http 403": len(asked), "not asked": STORIES - len(asked)}
    assert crawled.ended.account["shut"]["pending"] == 0


def test_a_feed_with_whole_texts_is_read_in_place_of_the_pages(crawled: Crawled) -> None:
    assert [path for path, _ in crawled.told.asked if path.startswith("/story/")] == []
    stories = crawled.stories("told")
    assert len(stories) == STORIES
    assert {story.kind for story in stories} == {"story"}
    assert all("bought eleven more for his film crew" in story.body for story in stories)


def test_a_story_that_leads_to_a_wall_or_the_home_page_is_a_headline_at_its_own_address(crawled: Crawled) -> None:
    addresses = {story.canonical_url: story.kind for story in crawled.stories("led")}
    assert addresses == {crawled.led.url(f"/story/loaf-{n}"): "headline" for n in range(STORIES)}
