"""Stories whose addresses change, and pages that are not the story that their address promises."""

import random
from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from aggregator.index import open_index
from aggregator.index.embedded import storage
from aggregator.model import Story
from aggregator.pipeline import story_ids
from aggregator.pipeline.story_ids import StoryIdResolver
from tests.index.stories import START, grouped, held, wire
from tests.invented import events
from tests.pipeline.house import Ended, House
from tests.spiders.paper import Paper, Sheet

NOW = datetime.now(UTC)
TOLD = events(random.Random(7))
NOTICE = """<html><title>quay.example</title><h1>quay.example is for sale</h1>
<p>The domain quay.example may be for sale. Buy this domain today and get a great price from a broker who has helped
thousands of owners to find the right name for their business.</p>
<p>Our team answers all questions within a day, and the transfer is quick and safe. Whoever buys a domain from us gets a
certificate, an address for mail and a guide to the first steps of a shop, and pays in up to twelve parts.</p>
<p>More than nine hundred thousand names are on our list, and new ones come every hour from all over the world.</p>
"""


def page(number: int, *, correction: str = "", canonical: str = "", title: str = "", days: int = -1) -> str:
    """The page of a story, of which each number has its own. days: since its publication, if it tells that."""
    event, chance = TOLD[number], random.Random(number)
    named, paragraphs = event.title(chance), [*event.paragraphs(chance), correction]
    text = "".join(f"<p>{paragraph}</p>" for paragraph in paragraphs)
    head = f'<link rel="canonical" href="{canonical}">' if canonical else ""
    if days >= 0:
        head += f'<meta property="article:published_time" content="{NOW - timedelta(days=days):%Y-%m-%dT%H:%M:%SZ}">'
    title = title or named
    return f'<html lang="en"><title>{title}</title>{head}<article><h1>{title}</h1>{text}</article></html>'


@dataclass(frozen=True, slots=True)
class Crawled:
    """The site after three crawls, what the first two told, and the stories as a replay of the archive finds them."""

    house: House
    paper: Paper
    ended: tuple[Ended, Ended]
    stories: dict[str, Story]
    replayed: dict[str, Story]

    def at(self, path: str) -> Story:
        """The story that the page log knows at an address."""
        id = self.house.record(self.paper.url(path)).story
        return next(story for story in self.stories.values() if story.id == id)


@pytest.fixture(scope="module")
def crawled(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Crawled]:
    with Paper() as paper:
        house = House(tmp_path_factory.mktemp("addresses"), paper.address)
        paper.put("/news/nova-leaves", page(1))
        paper.put("/news/bakery-opens", page(2))
        for number, path in enumerate(("/news/red-boat-sails", "/news/green-lamp-shines", "/news/blue-rope-holds"), 3):
            paper.put(path, page(number, canonical=paper.url("/news/red-boat-sails")))
        paper.put("/news/sold-later", page(6))
        paper.sheets["/news/whole-with-404"] = Sheet(page(7).encode(), 404)
        paper.put("/music/one-more-song", page(8))
        paper.put("/news/one-more-song", page(8))
        paper.put("/news/one-more-song?list=2", page(8))
        due = [path for path in paper.sheets if path != "/feed"]
        paper.put("/news/old-headline", page(9, days=6))
        paper.put("/notices/closed-on-sunday", page(10, days=1))
        paper.put("/notices/closed-last-sunday", page(10, days=8))
        first = [path for path in paper.sheets if path != "/feed"]
        title = TOLD[7].title(random.Random(7))
        feed = paper.feed("/feed", *first)
        link = "</title><link>/news/whole"
        paper.put("/feed", paper.sheets["/feed"].body.decode().replace(f"A story{link}", f"{title}{link}"))
        house.site("quay", feeds=(feed,))
        before = house.crawl()

        paper.sheets["/news/nova-leaves"] = Sheet(b"", 301, {"Location": "/news/nova-quits"})
        paper.put("/news/nova-quits", page(1, correction="Correction: She has quit, and not left."))
        paper.sheets["/news/bakery-opens"] = Sheet(b"gone", 410)
        paper.put("/shops/the-bakery", page(2, correction="It opens at nine."))
        paper.put("/news/sold-later", NOTICE)
        paper.sheets["/news/old-headline"] = Sheet(b"", 301, {"Location": "/news/new-headline"})
        paper.put(
            "/news/new-headline", page(9, days=6, title="What the new headline says", correction="It was Sunday.")
        )
        paper.feed("/feed", "/news/nova-quits", "/shops/the-bakery", "/news/new-headline")
        house.make_due(*map(paper.url, due))
        after = house.crawl()
        house.crawl()

        rebuilt = f"embedded:{house.folder / 'rebuilt'}"
        house.begin("replay", "--all", INDEX=rebuilt).end()
        yield Crawled(house, paper, (before, after), house.stories(), house.stories(rebuilt))


def test_every_story_is_stored_once(crawled: Crawled) -> None:
    titles = sorted(story.title for story in crawled.stories.values())
    numbers = (*range(1, 9), 10, 10)  # a notice is printed every week
    assert titles == sorted(["What the new headline says", *(TOLD[n].title(random.Random(n)) for n in numbers)])


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("/news/nova-leaves", "/news/nova-quits"),
        ("/news/bakery-opens", "/shops/the-bakery"),
        ("/news/old-headline", "/news/new-headline"),
    ],
)
def test_a_story_that_moves_keeps_its_history_and_is_found_at_both_addresses(
    crawled: Crawled, old: str, new: str
) -> None:
    story = crawled.at(new)
    assert crawled.at(old) == story
    assert story.canonical_url == crawled.paper.url(new)
    assert story.revision == 2
    assert story.removed is None


def test_a_story_under_two_sections_or_with_two_queries_is_one(crawled: Crawled) -> None:
    assert (
        crawled.at("/music/one-more-song")
        == crawled.at("/news/one-more-song")
        == crawled.at("/news/one-more-song?list=2")
    )


def test_a_page_of_a_sold_domain_is_not_written_over_a_story(crawled: Crawled) -> None:
    assert crawled.at("/news/sold-later").revision == 1
    assert crawled.ended[1].account["quay"]["dropped"] == {"gone": 1, "soft_404": 1}


def test_the_account_tells_of_mistaken_statuses_and_of_moved_stories(crawled: Crawled) -> None:
    first, second = (ended.account["quay"] for ended in crawled.ended)
    assert first["mistaken"] == 1
    assert first["moved"] == 2
    assert first["failed"] == {}
    assert second["moved"] == 2


def test_a_replay_of_the_archive_finds_the_same_stories(crawled: Crawled) -> None:
    def told(story: Story) -> tuple[object, ...]:
        return story.title, story.body, story.revision, story.first_seen, story.canonical_url, story.removed

    assert sorted(map(told, crawled.replayed.values())) == sorted(map(told, crawled.stories.values()))


def test_few_copies_are_held_at_once_however_many_there_are(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for module, name, most in (
        (story_ids, "DUPLICATES_PER_BATCH", 5),
        (storage, "CHUNK_SIZE", 5),
        (storage, "MAX_CACHED_GET", 0),
        (storage, "MAX_CACHED_SCAN", 0),
    ):
        monkeypatch.setattr(module, name, most)
    index = open_index(f"embedded:{tmp_path / 'index'}")
    stories = (wire(f"s{number}", "notice", site="copied") for number in range(60))
    grouped(index, [replace(one, canonical_url=f"https://news.example/{one.id}/notice") for one in stories])
    known = StoryIdResolver(index)
    known._sites.add("copied")
    found, most = [], 0
    for pair in known._find_moved_duplicates(START):
        found.append(pair)
        most = max(most, held("copied"))
    assert len(found) == 59
    assert 0 < most <= 15
    index.close()
