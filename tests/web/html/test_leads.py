"""A card or a line of the front page leads with a story that its list matches."""

from datetime import timedelta

import pytest

from aggregator.model import Claim, Evidence
from tests.support.newsroom import NOON, ODALYS
from tests.support.paging import follow_pages
from tests.support.stories import make_story
from tests.support.web import get_page, get_text, make_app, make_client

DAYS = "since=2026-11-15&until=2026-11-16"
SENTENCE = "Her spokesman denied that she has bought a lighthouse."
TITLE = "Odalys Merrowick buys a lighthouse on the northern coast"


def make_report(id, title, days_ago, cluster="event", **fields):
    at = NOON - timedelta(days=days_ago)
    times = {"published": at, "first_seen": at, "fetched": at}
    return make_story(id, title, url=f"https://{id}.example/", site=id, cluster=cluster, **times, **fields)


IN_PERIOD = (make_report("early", "A tower is sold", 4.5), make_report("quay", "Somebody gets a tower", 4.4))
LATER = (
    *(make_report(id, TITLE, 1.5, people=(ODALYS,)) for id in ("event", "dock", "pier")),
    make_report("faro", "Odalys Merrowick compra un faro en la costa del norte", 1.5, language="es"),
)


def open_pages(index, *stories):
    index.load(stories)
    index.refresh()
    return make_client(make_app(index))


def list_leads(page):
    """Return the sites of the headlines, without those of the fairs."""
    links = page.xpath("//main//*[self::h2 or self::h3]/a/@href[starts-with(., 'https://')]")
    return [link.removeprefix("https://").removesuffix(".example/") for link in links if "fair" not in link]


def test_an_event_that_the_ranking_has_not_read_leads_with_a_story_of_the_period(index):
    fairs = [make_report(f"fair{n}", f"Fair {n} opens", 4, cluster=f"fair{n}") for n in range(170)]
    client = open_pages(index, *fairs, IN_PERIOD[0], *LATER)
    pages = follow_pages(
        lambda path: get_page(client, path or f"/?{DAYS}"),
        lambda page: next(iter(page.xpath("//a[@rel='next']/@href")), None),
    )
    assert [lead for page in pages for lead in list_leads(page)] == ["early"]


@pytest.mark.parametrize("days", [DAYS, "day=2026-11-16", "since=2026-10-01&until=2026-11-16"])
@pytest.mark.parametrize(("hidden", "lead"), [("early", "quay"), ("quay", "early")])
def test_neither_a_hidden_outlet_nor_a_language_brings_a_story_of_another_day(index, days, hidden, lead):
    client = open_pages(index, *IN_PERIOD, *LATER)
    client.post("/reader", data={"hidden": f"+{hidden}"})
    client.headers["accept-language"] = "es"
    assert list_leads(get_page(client, f"/?{days}")) == [lead]


@pytest.mark.parametrize("days", ["since=2026-11-15", "since=2026-10-01"])
@pytest.mark.parametrize(("chosen", "lead"), [("site=early", "early"), ("site=quay", "quay"), ("language=es", "faro")])
def test_the_lead_matches_the_filters(index, days, chosen, lead):
    assert list_leads(get_page(open_pages(index, *IN_PERIOD, *LATER), f"/?{days}&{chosen}")) == [lead]


def test_a_denial_of_another_day_still_stands_beneath_the_lead(index):
    claim = make_report("event", TITLE, 4.5, people=(ODALYS,))
    denied = {"evidence": Evidence("denial", SENTENCE), "main_claim": Claim("denied", "spokesperson", "spokesperson")}
    denial = make_report("dock", "Odalys Merrowick denies buying a lighthouse", 1, people=(ODALYS,), **denied)
    page = get_page(open_pages(index, claim, denial), f"/?{DAYS}&site=event")
    assert list_leads(page) == ["event"]
    assert "denie" in get_text(page.cssselect("article")[0])


@pytest.mark.parametrize("words", [f"tower&{DAYS}", f"sold&{DAYS}", "tower"])
def test_in_a_search_a_hidden_outlet_gives_way_to_a_match_or_a_story_of_the_period(index, words):
    client = open_pages(index, *IN_PERIOD, *LATER)
    client.post("/reader", data={"hidden": "+early"})
    assert list_leads(get_page(client, f"/search?q={words}")) == ["quay"]
