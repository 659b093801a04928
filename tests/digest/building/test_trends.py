from datetime import date

from aggregator.index import Index
from tests.support.digests import compose_digest, make_daily_stories, make_story_about
from tests.support.durations import DAY
from tests.support.newsroom import NOON, make_full_story
from tests.support.stories import make_named_person, unique_body

IDA = "Ida Umber"


def test_a_person_with_more_stories_than_usual_trends_with_a_two_week_chart(index: Index) -> None:
    today = [make_story_about("Odalys Merrowick", number) for number in range(9)] + [
        make_story_about("Tavian Brightwater", 0)
    ]
    (trend,) = compose_digest(
        index, *make_daily_stories("Odalys Merrowick"), *make_daily_stories("Tavian Brightwater"), *today
    ).trends
    assert trend.id == "odalys-merrowick"
    assert trend.name == "Odalys Merrowick"
    assert trend.stories == 9
    assert trend.days == (*(1,) * 13, 9)
    assert 1 < trend.expected < 9


def test_a_digest_for_a_single_celebrity_has_no_trends_or_newcomers(index: Index) -> None:
    today = [make_story_about("Odalys Merrowick", n, site=f"site{n}", newcomer=IDA) for n in range(9)]
    stories = *make_daily_stories("Odalys Merrowick"), *make_daily_stories("Tavian Brightwater"), *today
    assert compose_digest(index, *stories).trends
    edition = compose_digest(index, *stories, people=["odalys-merrowick"])
    assert edition.trends == ()
    assert edition.newcomers == ()


def test_a_comeback_has_the_date_of_the_previous_story(index: Index) -> None:
    before = make_story_about("Odalys Merrowick", 0, NOON - 40 * DAY)
    (comeback,) = compose_digest(
        index, before, make_story_about("Odalys Merrowick", 1), make_story_about("Odalys Merrowick", 2)
    ).returns
    assert comeback.name == "Odalys Merrowick"
    assert comeback.stories == 2
    assert comeback.last == date(2026, 10, 11)


def test_recent_new_or_only_mentioned_people_are_not_comebacks(index: Index) -> None:
    old = [make_story_about(name, 0, NOON - 40 * DAY) for name in ("Odalys Merrowick", "Wrenna Foxglove")]
    mentioned = make_full_story(
        "aside", body=unique_body("aside"), people=[make_named_person("Wrenna Foxglove", "mention")]
    )
    recent = make_story_about("Odalys Merrowick", 1, NOON - 20 * DAY)
    today = make_story_about("Odalys Merrowick", 2), make_story_about("Tavian Brightwater", 0)
    assert compose_digest(index, *old, recent, mentioned, *today).returns == ()


def test_a_name_in_enough_stories_and_outlets_is_a_newcomer(index: Index) -> None:
    stories = [make_story_about("", number, site=f"site{number % 2}", newcomer=IDA) for number in range(3)]
    (newcomer,) = compose_digest(index, *stories).newcomers
    assert newcomer.name == IDA
    assert newcomer.stories == 3
    assert newcomer.outlets == ("site0", "site1")
    assert compose_digest(index, is_known=lambda name: name == IDA).newcomers == ()


def test_a_name_with_too_few_outlets_or_stories_or_with_earlier_stories_is_not_a_newcomer(index: Index) -> None:
    one_outlet = [make_story_about("", number, newcomer="Bram Osterley") for number in range(4)]
    few = [make_story_about("", number, site=f"site{number}", newcomer="Wrenna Foxglove") for number in range(2)]
    before = [make_story_about("", number, NOON - 3 * DAY, site=f"site{number}", newcomer=IDA) for number in range(3)]
    again = [make_story_about("", number, site=f"site{number}", newcomer=IDA) for number in range(3)]
    assert compose_digest(index, *one_outlet, *few, *before, *again).newcomers == ()
