"""Paging through the tab "Unread" while reading."""

from random import Random

from aggregator.index import Index
from tests.support.watches import make_outlet_story
from tests.support.web import add_stories, get_page, make_app, make_client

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
