"""A story keeps its id when its URL changes, and is not overwritten by an unrelated page at its URL."""

import gc
import random
from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from aggregator.index import open_index
from aggregator.index.embedded import storage
from aggregator.model import Story
from aggregator.pipeline.posts.moves import MoveTracker
from tests.support.backends import put_and_group
from tests.support.invented_events import make_events
from tests.support.mock_site import MockResponse, MockSite
from tests.support.project import CommandResult, Project
from tests.support.stories import START, count_stories_in_memory, make_wire_story

NOW = datetime.now(UTC)
EVENTS = make_events(random.Random(7))
DOMAIN_FOR_SALE = """<html><title>quay.example</title><h1>quay.example is for sale</h1>
<p>The domain quay.example may be for sale. Buy this domain today and get a great price from a broker who has helped
thousands of owners to find the right name for their business.</p>
<p>Our team answers all questions within a day, and the transfer is quick and safe. Whoever buys a domain from us gets a
certificate, an address for mail and a guide to the first steps of a shop, and pays in up to twelve parts.</p>
<p>More than nine hundred thousand names are on our list, and new ones come every hour from all over the world.</p>
"""


def make_story_html(number: int, *, correction: str = "", canonical: str = "", title: str = "", days: int = -1) -> str:
    """Return a story page whose text depends on *number*. days: its age; if negative, the page has no date."""
    event, rng = EVENTS[number], random.Random(number)
    event_title, paragraphs = event.make_title(rng), [*event.make_paragraphs(rng), correction]
    text = "".join(f"<p>{paragraph}</p>" for paragraph in paragraphs)
    head = f'<link rel="canonical" href="{canonical}">' if canonical else ""
    if days >= 0:
        head += f'<meta property="article:published_time" content="{NOW - timedelta(days=days):%Y-%m-%dT%H:%M:%SZ}">'
    title = title or event_title
    return f'<html lang="en"><title>{title}</title>{head}<article><h1>{title}</h1>{text}</article></html>'


@dataclass(frozen=True, slots=True)
class FinishedCrawl:
    """A project after three crawls. results: of the first two. replayed_stories: rebuilt from the archive."""

    project: Project
    site: MockSite
    results: tuple[CommandResult, CommandResult]
    stories: dict[str, Story]
    replayed_stories: dict[str, Story]

    def story_at(self, path: str) -> Story:
        """Return the story that the page log has for a path."""
        story_id = self.project.page_record(self.site.url(path)).story
        return next(story for story in self.stories.values() if story.id == story_id)


@pytest.fixture(scope="module")
def crawl(tmp_path_factory: pytest.TempPathFactory) -> Iterator[FinishedCrawl]:
    with MockSite() as site:
        project = Project(tmp_path_factory.mktemp("addresses"), site.address)
        site.put("/news/nova-leaves", make_story_html(1))
        site.put("/news/bakery-opens", make_story_html(2))
        for number, path in enumerate(("/news/red-boat-sails", "/news/green-lamp-shines", "/news/blue-rope-holds"), 3):
            site.put(path, make_story_html(number, canonical=site.url("/news/red-boat-sails")))
        site.put("/news/sold-later", make_story_html(6))
        site.responses["/news/whole-with-404"] = MockResponse(make_story_html(7).encode(), 404)
        site.put("/music/one-more-song", make_story_html(8))
        site.put("/news/one-more-song", make_story_html(8))
        site.put("/news/one-more-song?list=2", make_story_html(8))
        due_paths = [path for path in site.responses if path != "/feed"]
        site.put("/news/old-headline", make_story_html(9, days=6))
        site.put("/notices/closed-on-sunday", make_story_html(10, days=1))
        site.put("/notices/closed-last-sunday", make_story_html(10, days=8))
        listed_paths = [path for path in site.responses if path != "/feed"]
        title = EVENTS[7].make_title(random.Random(7))
        feed = site.add_feed("/feed", *listed_paths)
        link = "</title><link>/news/whole"
        site.put("/feed", site.responses["/feed"].body.decode().replace(f"A story{link}", f"{title}{link}"))
        project.add_site("quay", feeds=(feed,))
        first_result = project.crawl()

        site.responses["/news/nova-leaves"] = MockResponse(b"", 301, {"Location": "/news/nova-quits"})
        site.put("/news/nova-quits", make_story_html(1, correction="Correction: She has quit, and not left."))
        site.responses["/news/bakery-opens"] = MockResponse(b"gone", 410)
        site.put("/shops/the-bakery", make_story_html(2, correction="It opens at nine."))
        site.put("/news/sold-later", DOMAIN_FOR_SALE)
        site.responses["/news/old-headline"] = MockResponse(b"", 301, {"Location": "/news/new-headline"})
        site.put(
            "/news/new-headline",
            make_story_html(9, days=6, title="What the new headline says", correction="It was Sunday."),
        )
        site.add_feed("/feed", "/news/nova-quits", "/shops/the-bakery", "/news/new-headline")
        project.make_due(*map(site.url, due_paths))
        second_result = project.crawl()
        project.crawl()

        rebuilt = f"embedded:{project.folder / 'rebuilt'}"
        project.run("replay", "--all", INDEX=rebuilt)
        yield FinishedCrawl(project, site, (first_result, second_result), project.stories(), project.stories(rebuilt))


def test_every_story_is_stored_once(crawl: FinishedCrawl) -> None:
    titles = sorted(story.title for story in crawl.stories.values())
    numbers = (*range(1, 9), 10, 10)  # a notice is printed every week
    assert titles == sorted(["What the new headline says", *(EVENTS[n].make_title(random.Random(n)) for n in numbers)])


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("/news/nova-leaves", "/news/nova-quits"),
        ("/news/bakery-opens", "/shops/the-bakery"),
        ("/news/old-headline", "/news/new-headline"),
    ],
)
def test_a_moved_story_keeps_its_history_and_is_found_at_both_urls(crawl: FinishedCrawl, old: str, new: str) -> None:
    story = crawl.story_at(new)
    assert crawl.story_at(old) == story
    assert story.canonical_url == crawl.site.url(new)
    assert story.revision == 2
    assert story.removed is None


def test_a_story_under_two_sections_or_two_queries_is_stored_once(crawl: FinishedCrawl) -> None:
    story = crawl.story_at("/news/one-more-song")
    assert crawl.story_at("/music/one-more-song") == story
    assert crawl.story_at("/news/one-more-song?list=2") == story


def test_a_domain_for_sale_page_does_not_overwrite_a_story(crawl: FinishedCrawl) -> None:
    assert crawl.story_at("/news/sold-later").revision == 1
    assert crawl.results[1].stats["quay"]["dropped"] == {"gone": 1, "soft_404": 1}


def test_the_stats_count_wrong_statuses_and_moved_stories(crawl: FinishedCrawl) -> None:
    first, second = (result.stats["quay"] for result in crawl.results)
    assert first["mistaken"] == 1
    assert first["moved"] == 2
    assert first["failed"] == {}
    assert second["moved"] == 2


def test_a_replay_of_the_archive_finds_the_same_stories(crawl: FinishedCrawl) -> None:
    def key_fields(story: Story) -> tuple[object, ...]:
        return story.title, story.body, story.revision, story.first_seen, story.canonical_url, story.removed

    assert sorted(map(key_fields, crawl.replayed_stories.values())) == sorted(map(key_fields, crawl.stories.values()))


def test_finding_moved_duplicates_keeps_few_stories_in_memory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for module, name, limit in (
        (storage, "CHUNK_SIZE", 5),
        (storage, "MAX_CACHED_GET", 0),
        (storage, "MAX_CACHED_SCAN", 0),
    ):
        monkeypatch.setattr(module, name, limit)
    gc.collect()
    gc.freeze()  # so that counting stories does not walk through the objects of earlier tests
    index = open_index(f"embedded:{tmp_path / 'index'}")
    stories = (make_wire_story(f"s{number}", "notice", site="copied") for number in range(60))
    put_and_group(index, [replace(story, canonical_url=f"https://news.example/{story.id}/notice") for story in stories])
    tracker = MoveTracker(index, batch_size=5)
    tracker._sites.add("copied")
    moved_pairs, peak_in_memory = [], 0
    for pair in tracker._find_moved_duplicates(START):
        moved_pairs.append(pair)
        peak_in_memory = max(peak_in_memory, count_stories_in_memory("copied"))
    assert len(moved_pairs) == 59
    assert 0 < peak_in_memory <= 15
    index.close()
