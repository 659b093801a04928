"""A watch treats somebody who is not in the gazetteer like somebody who is."""

import pytest

from aggregator.index.query.unknown_names import match_unknown_name
from aggregator.model import Role, Story, UnlinkedName
from aggregator.watch.alerts.urgency import RatedStory, choose_urgent
from aggregator.watch.query.scope import WatchScope
from tests.support.durations import DAY, MINUTE
from tests.support.happenings import tag_and_label
from tests.support.newsroom import NOON, ODALYS, PEOPLE
from tests.support.watches import Subscriber, make_outlet_story

pytestmark = pytest.mark.usefixtures("small_gazetteer")


def make_report(title: str, role: Role = "about", salience: float = 1.0, body: str = "Ida Umber boxed.") -> Story:
    names = (UnlinkedName("Ida Umber", role, salience),)
    return tag_and_label(make_outlet_story("quay", title=title, body=body, names=names))


@pytest.mark.parametrize(("role", "alerts"), [("about", 1), ("mention", 0)])
def test_about_reports_no_passing_mention(subscriber: Subscriber, role: Role, alerts: int) -> None:
    subscriber.watch(query='about:"Ida Umber"')
    subscriber.index.put([make_report("A fair opens", role, 0.4)])
    assert subscriber.check().told == alerts


@pytest.mark.parametrize("query", ['celebrity:"Ida Umber"', f'about:"ida umber" OR about:{ODALYS.id}'])
@pytest.mark.parametrize(
    ("story", "is_urgent"),
    [
        (make_report("Ida Umber files for divorce"), True),
        (make_report("Umber files for divorce"), True),
        (make_report("Jo Umber files for divorce"), False),
        (make_report("Boxer dies at 70", salience=0.5, body="Ida Umber has died at 70."), True),
        (make_report("Ida Umber's father dies at 90"), False),
        (make_report("Tavian files for divorce", "mention", 0.1), False),
        (make_report("Tavian files for divorce", "about", 0.5), False),
    ],
)
def test_only_their_own_grave_news_is_urgent(subscriber: Subscriber, query: str, story: Story, is_urgent: bool) -> None:
    subscriber.config.people_file.write_text(PEOPLE, encoding="utf-8")
    subscriber.watch(query=query, pace="urgent")
    subscriber.index.put([story])
    assert subscriber.check(NOON + MINUTE).told == is_urgent


@pytest.mark.parametrize("role", ["about", "mention"])
def test_only_their_own_stories_make_a_spike(subscriber: Subscriber, role: Role) -> None:
    names = (UnlinkedName("Ida Umber", role, 0.4),)
    stories = [make_outlet_story(f"site{n}", body=f"Ida Umber won {n}.", names=names) for n in range(6)]
    subscriber.index.put([*stories, *(make_outlet_story(f"old{n}", NOON - DAY) for n in range(6))])
    subscriber.index.refresh()
    scope = WatchScope.from_query(match_unknown_name("Ida Umber"))
    assert bool(choose_urgent(subscriber.index, scope, [RatedStory(stories[0], "", NOON)], (), NOON)) == (
        role == "about"
    )
