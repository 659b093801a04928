"""Every headline under a person's name names that person and lies in the period, in every output format.

The stories have the shape of real coverage: a large, old thread about one person, in which another appears twice.
"""

from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace
from datetime import datetime, timedelta
from io import BytesIO
from typing import Any
from zoneinfo import ZoneInfo

import pytest
from openpyxl import load_workbook

from aggregator.digest import compose, gather, render
from aggregator.index import Index, open_index
from aggregator.index.query.nodes import Between, Exact
from aggregator.model import Evidence, Story, TaggedPerson
from aggregator.utils.days import Clock
from aggregator.watch.alerts.detection import find_alerts
from aggregator.watch.alerts.event_loader import EventLoader
from aggregator.watch.bulletin import AlertHistory
from aggregator.watch.report import CoverageReport, build_report, render_html, render_text, report_workbook
from aggregator.watch.watch import Watch
from tests.support.newsroom import NOON, ODALYS, TAVIAN
from tests.support.stories import make_story
from tests.support.web import get_page, get_text, make_app, make_client, make_web_gazetteer

CLOCK = Clock(ZoneInfo("UTC"), NOON + timedelta(hours=6))
WEEK = Between(NOON - timedelta(days=7), None)
ABOUT_TAVIAN = (replace(TAVIAN, role="about", salience=0.9),)
ABOUT_ODALYS = (ODALYS,)


def make_event_story(key: str, title: str, days_ago: float, tags: tuple[TaggedPerson, ...], **fields: Any) -> Story:
    at = NOON - timedelta(days=days_ago)
    defaults = {"site": f"site-{key}", "cluster": key, "published": at, "first_seen": at, "fetched": at}
    return make_story(key, title, f"The text of {key}.", people=tags, **(defaults | fields))


TRIAL = {"thread": "trial"}
ACCUSED = Evidence("allegation", "He is accused of fraud.")
STORIES = (
    *(
        make_event_story(
            f"c{n}", "Tavian Brightwater faces 120 new fraud cases", 30, ABOUT_TAVIAN, cluster="c0", **TRIAL
        )
        for n in range(5)
    ),
    *(
        make_event_story(
            f"b{n}", "Tavian Brightwater is denied bail again", 0.1, ABOUT_TAVIAN + ABOUT_ODALYS, cluster="b0", **TRIAL
        )
        for n in range(3)
    ),
    make_event_story(
        "b3",
        "Odalys Merrowick attends the bail hearing of a friend",
        0.05,
        ABOUT_TAVIAN + ABOUT_ODALYS,
        cluster="b0",
        **TRIAL,
    ),
    make_event_story(
        "party",
        "Old party photos of Tavian Brightwater resurface",
        0.2,
        ABOUT_TAVIAN + ABOUT_ODALYS,
        evidence=ACCUSED,
        **TRIAL,
    ),
    *(
        make_event_story(
            f"t{n}", "Odalys Merrowick announces a world tour", 15, ABOUT_ODALYS, cluster="t0", thread="tour"
        )
        for n in range(3)
    ),
    make_event_story(
        "rome", "Odalys Merrowick opens her world tour in Rome", 3, ABOUT_ODALYS, thread="tour", authors=("Ada Lind",)
    ),
    make_event_story("oslo", "Odalys Merrowick cancels the Oslo date of her tour", 2, ABOUT_ODALYS, thread="tour"),
    make_event_story("list", "The ten richest singers of the year", 0.3, (replace(ODALYS, role="mention"),)),
)


@pytest.fixture(scope="module")
def index(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    with closing(open_index(f"embedded:{tmp_path_factory.mktemp('sections')}")) as index:
        index.load(STORIES)
        index.refresh()
        yield index


@pytest.fixture(scope="module")
def report(index: Index) -> CoverageReport:
    return build_report(index, make_web_gazetteer(), [ODALYS.id], WEEK, CLOCK, with_stories=True)


def assert_headlines_name_odalys(content: str, since: datetime | None) -> None:
    shown_stories = [story for story in STORIES if story.title in " ".join(content.split())]
    assert shown_stories
    assert [story.title for story in shown_stories if ODALYS.name not in story.title] == []
    assert [story.title for story in shown_stories if since and story.time < since] == []


@pytest.mark.parametrize("render_report", [render_text, render_html])
def test_a_report_shows_only_headlines_of_the_period_that_name_the_person(
    report: CoverageReport, render_report: Any
) -> None:
    assert_headlines_name_odalys(render_report(report), WEEK.start)


def test_a_report_leaves_out_a_thread_in_which_only_one_headline_names_the_person(report: CoverageReport) -> None:
    assert [thread.id for thread in report.people[0].threads] == ["tour"]


def test_a_report_quotes_no_allegation_from_a_story_about_somebody_else(report: CoverageReport) -> None:
    assert report.people[0].statements == ()


def test_the_stories_sheet_shows_where_the_person_is_named(report: CoverageReport) -> None:
    rows = list(load_workbook(BytesIO(report_workbook(report)))["Stories"].iter_rows(min_row=2, values_only=True))
    assert len(rows) == report.people[0].totals.stories
    assert {(row[1], ODALYS.name in str(row[4])) for row in rows} == {("headline", True), ("text only", False)}


def test_a_person_page_shows_only_headlines_that_name_the_person(index: Index) -> None:
    assert_headlines_name_odalys(get_text(get_page(make_client(make_app(index)), f"/celebrities/{ODALYS.id}")), None)


def test_a_person_page_shows_no_headline_twice(index: Index) -> None:
    page = get_page(make_client(make_app(index)), f"/celebrities/{ODALYS.id}")
    headlines = [get_text(heading) for heading in page.cssselect("article h2, article h3")]
    assert len(headlines) == len(set(headlines)) == 4


def test_the_front_page_shows_a_follower_only_headlines_that_name_the_person(index: Index) -> None:
    client = make_client(make_app(index))
    client.post("/reader", data={"follows": f"+{ODALYS.id}"})
    (block,) = get_page(client, "/").cssselect(".yours")
    assert_headlines_name_odalys(get_text(block), NOON - timedelta(days=1))


def test_a_digest_shows_only_headlines_of_the_day_that_name_the_person(index: Index) -> None:
    edition = compose(index, gather(index, NOON.date(), CLOCK, [ODALYS.id]), per_person=5)
    assert_headlines_name_odalys(render(edition, "json"), CLOCK.span(NOON.date())[0])


def test_an_alert_has_a_note_if_its_headline_does_not_name_the_person(index: Index) -> None:
    watch = Watch(name="odalys", query=f"about:{ODALYS.id}", channels=("feed",), since=NOON - timedelta(days=1))
    result = find_alerts(
        EventLoader(index, CLOCK.zone), watch, Exact("about", ODALYS.id), AlertHistory(()), {}, CLOCK.now
    )
    assert {alert.story: alert.mention_note for alert in result.alerts} == {
        "b3": "",
        "party": "Only the text of this story names Odalys Merrowick.",
    }
