"""A number beside a link to a search is the total of that search, on both indexes."""

import re
from contextlib import closing
from dataclasses import replace
from datetime import timedelta
from functools import partial

import pytest

from aggregator.config import Config
from aggregator.demo import PEOPLE
from aggregator.index import open_index
from aggregator.index.query.nodes import Between
from aggregator.people import Gazetteer, load
from aggregator.people.gazetteer.entry import Entry
from aggregator.watch.report import build_report
from aggregator.watch.report.sections import CoverageTotals
from aggregator.web.context import AppContext
from tests.support.backends import BACKENDS, temporary_index
from tests.support.happenings import tag_and_label
from tests.support.newsroom import ODALYS
from tests.support.stories import make_person, make_story, unique_body
from tests.support.web import (
    NOW,
    add_stories,
    get_page,
    get_text,
    list_menu,
    make_app,
    make_app_from_context,
    make_client,
)
from tests.web.examples import CLOCK, extract_stories

PATHS = (
    "/search",
    "/search?copies=true&site=glimmer",
    "/search?q=Odessa+Quill",
    "/search?q=Odessa+Quill&site=glimmer",
    "/search?q=-site:reprinter+-Odessa",
    "/search?q=Rocco+Santabria",
    "/search?happening=split",
    "/search?celebrity=rocco-santabria&since=past+week",
    "/celebrities/odessa-quill",
    "/celebrities/odessa-quill?since=this+month",
    "/report?celebrity=odessa-quill",
)


def reprint(story):
    """Return the story as another outlet prints it an hour later, under its own byline."""
    url, at = f"https://reprinter.example/{story.id}", story.time + timedelta(hours=1)
    times = {"published": at, "first_seen": at, "fetched": at}
    return replace(
        story, id=f"r{story.id}", url=url, canonical_url=url, site="reprinter", authors=("Ada Lind",), **times
    )


@pytest.fixture(scope="module")
def config():
    return Config.load().model_copy(update={"people_file": PEOPLE, "web_rate": 100_000.0})


@pytest.fixture(scope="module")
def stories(config):
    """The demo's stories. An outlet with a story of its own reprints one of them."""
    stories = list({story.id: story for story in extract_stories(config)}.values())
    first, second, *_ = (story for story in stories if "odessa-quill" in story.subject_ids)
    return [*(story for story in stories if story is not first), reprint(first), reprint(second)]


@pytest.fixture(scope="module", params=BACKENDS)
def client(request, tmp_path_factory, config, stories):
    with temporary_index(request, tmp_path_factory.mktemp("demo")) as address, closing(open_index(address)) as index:
        index.put(stories)
        index.refresh()
        yield make_client(make_app_from_context(AppContext(config, index, load(PEOPLE), lambda: CLOCK)))


def read_total(client, url):
    (count,) = get_page(client, url).cssselect(".bar > .count")
    return int(get_text(count).split()[0])


def list_promises(page):
    """Yield the URL and the number of each link to a search that has one."""
    for link in page.cssselect("main a[href^='/search']"):
        holder = next(iter(link.cssselect(".count")), link)
        is_number = holder.get("class") == "count" or re.search(r"\d+ (stor|headline)", get_text(link))
        if is_number and (number := re.search(r"\d+", get_text(holder))):
            yield link.get("href"), int(number[0])


def test_each_number_is_the_total_of_the_search_that_it_opens(client):
    promises = {promise for path in PATHS for promise in list_promises(get_page(client, path))}
    assert {field for url, _ in promises for field in re.findall(r"[?&](\w+)=", url)} >= {"site", "happening", "author"}
    assert {(url, read_total(client, url)) for url, _ in promises} == promises


def test_the_list_of_outlets_promises_no_total(client):
    assert "Stories" not in get_page(client, "/sites").xpath("//th/text()")


def test_beside_a_person_only_their_own_topics_are_offered(index):
    titles = (
        "Odalys's former driver arrested and faces charges of fraud",
        "Odalys is pregnant with her first child",
        "Odalys files for divorce",
    )
    stories = (make_story(f"s{n}", title, unique_body(f"w{n}x"), people=(ODALYS,)) for n, title in enumerate(titles))
    add_stories(index, [*map(tag_and_label, stories)])
    client = make_client(make_app(index))
    assert len(list_menu(get_page(client, "/search"), "Topics")) == 4
    own_topics = list_menu(get_page(client, f"/search?celebrity={ODALYS.id}"), "Topics")
    assert [read_total(client, url) for url in own_topics.values()] == [1, 1]


@pytest.fixture
def later_version_client(index):
    """Odalys has 60 stories with Milo. One more story names her only in a version that another outlet prints."""
    milo, at = make_person("milo-vance"), NOW.now - timedelta(days=2)
    story = partial(make_story, published=at, first_seen=at)
    stories = [story(f"s{n}", f"Odalys {n}", people=(ODALYS, milo), cluster=f"s{n}") for n in range(60)]
    stories.append(story("first", "A dinner", people=(milo,), cluster="first"))
    stories.append(
        story("later", "A dinner", people=(milo, ODALYS), cluster="first", duplicate_of="first", site="glint")
    )
    index.load(stories)
    index.refresh()
    return make_client(make_app(index))


@pytest.mark.parametrize("path", ["/celebrities/{}", "/celebrities/{}?since=this+month", "/report?celebrity={}"])
def test_a_story_counts_for_a_person_whom_only_its_later_version_names(later_version_client, path):
    promises = set(list_promises(get_page(later_version_client, path.format(ODALYS.id))))
    assert {(total, read_total(later_version_client, url)) for url, total in promises} == {(61, 61)}


def test_such_a_version_is_a_story_of_the_report_and_no_reprint(later_version_client, index):
    period = Between(NOW.now - timedelta(days=7), NOW.now)
    gazetteer = Gazetteer.of([Entry.of(ODALYS.id, ODALYS.name, ())])
    (section,) = build_report(index, gazetteer, [ODALYS.id], period, NOW, with_stories=True).people
    assert (section.totals, section.reprints) == (CoverageTotals(stories=61, events=61, outlets=2), 0)
    rows = (
        len(section.story_list),
        sum(row.stories for row in section.outlets),
        sum(day.stories for day in section.chart),
    )
    assert rows == (61, 61, 61)
