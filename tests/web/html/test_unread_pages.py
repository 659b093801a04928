"""Paging through the tab "Unread" while reading."""

from datetime import timedelta
from functools import partial
from random import Random

from aggregator.index import Index
from tests.support.newsroom import ODALYS
from tests.support.stories import make_story
from tests.support.watches import make_outlet_story
from tests.support.web import NOW, add_stories, get_page, make_app, make_client

EVENT_COUNT = 70


def test_no_unread_event_is_skipped_or_repeated(index: Index, rng: Random) -> None:
    add_stories(index, [make_outlet_story(f"site{number}") for number in range(EVENT_COUNT)])
    client = make_client(make_app(index))
    seen, paths = [], ["/?show=unread"]
    while paths and len(seen) <= EVENT_COUNT:
        page = get_page(client, paths[0])
        ids = sorted(set(page.xpath("//a/@data-event")))
        seen += ids
        client.post("/reader", data={"read": [f"+{id}" for id in ids if rng.random() < 0.7]})
        paths = page.xpath("//a[@rel='next']/@href")
    assert len(seen) == len(set(seen)) == EVENT_COUNT


def test_a_page_after_an_event_that_is_gone_begins_the_list_again(index: Index) -> None:
    add_stories(index, [make_outlet_story("quay")])
    page = get_page(make_client(make_app(index)), "/?show=unread&page=2&after=gone")
    assert set(page.xpath("//a/@data-event")) == {make_outlet_story("quay").id}


def test_the_unread_pages_lead_back_only_to_the_first(index: Index) -> None:
    add_stories(index, [make_outlet_story(f"site{number}") for number in range(EVENT_COUNT)])
    client = make_client(make_app(index))
    (second,) = get_page(client, "/?show=unread").xpath("//a[@rel='next']/@href")
    page = get_page(client, second)
    assert not page.xpath("//a[@rel='prev']")
    assert page.xpath("//a[.='First page']/@href") == ["/?show=unread"]


def test_a_followed_person_s_story_is_new_until_its_own_event_is_read(index: Index) -> None:
    report = partial(make_story, published=NOW.now - timedelta(hours=2))
    hers = report("hers", "Odalys sings", people=(ODALYS,), cluster="hers")
    later_version = report("later", "A dinner", people=(ODALYS,), cluster="dinner", duplicate_of="dinner")
    index.load(
        [
            hers,
            report("other", "A race", cluster="other"),
            report("dinner", "A dinner", cluster="dinner"),
            later_version,
        ]
    )
    index.refresh()
    client = make_client(make_app(index))
    client.post("/reader", data={"follows": f"+{ODALYS.id}"})
    counts = []
    for event in ("other", "hers", "dinner"):
        client.post("/reader", data={"read": f"+{event}"})
        counts += get_page(client, "/").xpath("//section[@aria-labelledby='follow']//li/span/text()")
    assert counts == ["2 new stories", "1 new story", "nothing new"]
