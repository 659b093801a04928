"""Which steps of a running story a person's page folds, and what there is to read beside an event and a story."""

from dataclasses import replace
from datetime import timedelta

import pytest

from aggregator.happenings.detect import detect_in_language
from aggregator.model import Mention
from tests.support.newsroom import NOON, ODALYS
from tests.support.stories import make_story
from tests.support.web import get_page, get_text, list_headlines, make_app, make_client

HER = ODALYS.name
NAME = Mention(ODALYS.id, "title", 0, len(HER), HER, "full name", 1.0)


def make_event(id, deed, hours_ago, outlets=1, **fields):
    title = f"{HER} {deed}"
    defaults = {"people": (ODALYS,), "mentions": (NAME,), "cluster": f"{id}0", "thread": "tour", "language": "en"}
    defaults |= {"published": NOON - timedelta(hours=hours_ago), "happenings": detect_in_language(title, "en", "")}
    return [make_story(f"{id}{n}", title, site=f"site{n}", **(defaults | fields)) for n in range(outlets)]


TOUR = [
    *make_event("rome", "arrives in Rome", 1),
    *make_event("hat", "wears a hat", 2),
    *make_event("plan", "announces a winter tour", 50, 4),
    *make_event("suit", "sued by her promoter for fraud", 60, 3),
    *make_event("band", "hires a brass band", 70, 2),
]


def load(index, *stories):
    index.load(stories)
    index.refresh()
    return make_client(make_app(index))


def list_deeds(page, selector):
    return [get_text(heading).removeprefix(f"{HER} ") for heading in page.cssselect(selector)]


def test_the_three_steps_with_most_outlets_are_shown_and_the_rest_is_folded(index):
    page = get_page(load(index, *TOUR, *make_event("bus", "paints her bus", 80)), f"/celebrities/{ODALYS.id}")
    shown = ["announces a winter tour", "sued by her promoter for fraud", "hires a brass band"]
    assert list_deeds(page, ".rail > article h3") == shown
    assert list_deeds(page, ".rail details h3") == ["wears a hat", "paints her bus"]
    assert get_text(page.cssselect(".rail summary")[0]) == "2 more events in this story"


@pytest.mark.parametrize(
    "deed",
    ["files for divorce", "denies fraud", "settles fraud lawsuit with her promoter", "cancels her winter tour"],
)
def test_major_news_and_a_step_that_answers_a_visible_one_are_never_folded(index, deed):
    page = get_page(load(index, *TOUR, *make_event("turn", deed, 10)), f"/celebrities/{ODALYS.id}")
    assert list_deeds(page, ".rail > article h3")[0] == deed
    assert list_deeds(page, ".rail details h3") == ["wears a hat"]


def test_a_step_that_answers_an_older_main_event_is_not_folded(index):
    outings = [story for n in range(20) for story in make_event(f"walk{n}x", f"walks along canal {n}", n + 1)]
    answer = make_event("answer", "denies fraud", 19.5)
    page = get_page(
        load(index, *outings, *answer, *make_event("suit", "sued for fraud", 90, 4)), f"/celebrities/{ODALYS.id}"
    )
    assert list_deeds(page, "[aria-labelledby=main-events] h3") == ["sued for fraud"]
    assert list_deeds(page, ".rail > article h3")[-1] == "denies fraud"


@pytest.mark.parametrize("path", ["/clusters/plan0", "/stories/plan1"])
def test_the_sidebar_has_the_newest_and_the_largest_other_events(index, path):
    page = get_page(load(index, *TOUR), path)
    assert list_deeds(page, "aside h3") == ["arrives in Rome", "sued by her promoter for fraud", "hires a brass band"]
    assert page.xpath("//a[.='All 5 events']/@href") == ["/threads/tour"]


def test_a_story_is_followed_by_the_other_outlets_that_the_reader_has_not_hidden(index):
    client = load(index, *TOUR)
    client.post("/reader", data={"hidden": "+site2"})
    outlets = get_page(client, "/stories/plan1").cssselect(".card:not(.brief) .outlet")
    assert sorted(map(get_text, outlets)) == ["site0", "site3"]


def test_a_story_of_one_outlet_is_followed_by_the_latest_on_its_person(index):
    client = load(index, *TOUR)
    client.post("/reader", data={"muted": "+plan0"})
    page = get_page(client, "/stories/hat0")
    assert get_text(page.cssselect(".rubric h2")[0]) == f"Latest on {HER}"
    assert list_deeds(page, ".card:not(.brief) h3") == [
        "arrives in Rome",
        "sued by her promoter for fraud",
        "hires a brass band",
    ]


def test_a_story_about_nobody_is_followed_by_the_latest_of_its_outlet(index):
    ferry = make_story("ferry", "A ferry is late", site="site3", cluster="ferry")
    page = get_page(load(index, ferry, *TOUR), "/stories/ferry")
    assert get_text(page.cssselect(".rubric h2")[0]) == "Latest from site3"
    assert list_headlines(page) == [f"{HER} announces a winter tour"]


def test_a_story_shows_no_less_than_its_card(index):
    sentence = "The singer wore a felt hat with three pheasant feathers to the opening of the harbour races on Sunday."
    (story,) = make_event("hat", "wears a hat", 2)
    client = load(index, replace(story, body=sentence))
    assert [get_text(get_page(client, path).cssselect(".excerpt")[0]) for path in ("/", "/stories/hat0")] == [
        sentence
    ] * 2
