"""Searches, digests and alerts give an outlet the same name."""

import pytest

from aggregator.config import Config
from aggregator.digest import render
from aggregator.model import HEADLINE, Attribution
from aggregator.python_api.mcp_server import AssistantTools
from aggregator.python_api.news import NewsIndex
from aggregator.search.analytics.cluster_loading import load_cluster
from aggregator.search.sites import find_outlet_names, load_outlets, store_site_names
from aggregator.web.context import AppContext
from tests.support.durations import HOUR
from tests.support.newsroom import NOON
from tests.support.overnight import CLAIM, make_report
from tests.support.watches import make_digest_service, store_as_event
from tests.support.web import NOW, add_event, make_app_from_context, make_client, make_web_gazetteer

NAME = "The Quay Tattler"
LISTED_URL = "https://www.bravotv.com/an-invented-story"


def list_names(subscriber, story):
    """Return the outlet of a story in its digest and in its alert."""
    store_site_names(subscriber.index, {"quay": NAME})
    store_as_event(subscriber.index, story)
    subscriber.watch(query="ferry")
    subscriber.check()
    edition = make_digest_service(subscriber).get_digest(NOON.date()).edition
    (alert,) = subscriber.messages()[0]["alerts"]
    assert edition.events[0].lead.outlet in render(edition, "text")
    return [edition.events[0].lead.outlet, alert["outlet"]]


@pytest.mark.parametrize("fields", [{"publisher": "Harbour Media"}, {"url": LISTED_URL, "canonical_url": LISTED_URL}])
def test_the_name_in_the_spec_comes_before_the_page_and_the_table(subscriber, fields):
    story = make_report("quay", CLAIM, **fields)
    assert list_names(subscriber, story) == [NAME, NAME]
    assert find_outlet_names(subscriber.index, [story]) == {"quay": NAME}


@pytest.mark.parametrize(("site", "kind"), [("pier.example", "article"), ("quay", HEADLINE)])
def test_a_story_from_the_feed_of_another_site_keeps_its_outlet(subscriber, site, kind):
    story = make_report(site, CLAIM, kind=kind, publisher="The Pier")
    assert list_names(subscriber, story) == ["The Pier", "The Pier"]


def test_programs_and_pages_use_the_name_in_the_spec(index, tmp_path):
    url = "https://www.tmz.com/an-invented-story"  # a credit to a broadcaster would not make it first
    listed = load_outlets().find_by_url(url)
    first = make_report("quay", CLAIM, url=url, canonical_url=url)
    credit = Attribution(listed.name, "outlet_itself", 0, 5, "Odaly", "title", listed.id, "first reported by")
    later = [make_report(site, CLAIM, NOON + HOUR, attributions=(credit,)) for site in ("pier", "dock")]
    add_event(index, first, *later)
    store_site_names(index, {"quay": NAME})
    config = Config.load().model_copy(update={"index": f"embedded:{tmp_path / 'index'}"})

    with NewsIndex(config) as news:
        event = news.event(first.id)
        sources = AssistantTools(news).event(first.id)["sources"]
    assert event.first == load_cluster(index, event.id, NOON).first == NAME
    assert sources[0]["quoted"]["outlet"] == NAME

    context = AppContext(config, index, make_web_gazetteer(), lambda: NOW, site_names={"quay": NAME})
    client = make_client(make_app_from_context(context))
    for path in ("/search?q=ferry", f"/clusters/{event.id}", f"/stories/{first.id}"):
        page = client.get(path).text
        assert NAME in page
        assert listed.name not in page.replace(f"credits {listed.name}", "")  # the name that the others have printed
