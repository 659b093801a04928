"""A later headline with a negation or a refusal is shown below its item, and changes nothing else."""

from dataclasses import replace
from zoneinfo import ZoneInfo

import pytest

from aggregator.config import Config
from aggregator.digest import Edition, StoredDigest, StoryLink, render
from aggregator.digest.building.updates import update_edition
from aggregator.digest.editing.applying import shorten_event
from aggregator.digest.editing.corrections import correct_edition
from aggregator.digest.formats import FILE_FORMATS
from aggregator.digest.redaction import redact_edition
from aggregator.digest.rendering.render import headline
from aggregator.digest.sending.messages import digest_message
from aggregator.index import Index
from aggregator.model import Absence, Story
from aggregator.operations.corrections.corrector import Corrector
from aggregator.people import load
from aggregator.search.turns.doubts import choose_later_story, is_negative
from tests.support.digests import compose_digest, with_evidence
from tests.support.durations import HOUR
from tests.support.newsroom import NOON, ODALYS
from tests.support.overnight import CLAIM, DENIAL, NIGHT, make_report
from tests.support.watches import NEXT_MORNING, store_as_event

TITLE = "Odalys Merrowick will take a loan, not donations"
FIRST = make_report("quay", CLAIM)
LATER = make_report("port", TITLE, NIGHT)


@pytest.fixture
def edition(index: Index) -> Edition:
    store_as_event(index, FIRST)
    return compose_digest(index)


def update(index: Index, edition: Edition, *stories: Story, first: Story = FIRST) -> Edition:
    store_as_event(index, first, *stories)
    index.refresh()
    return update_edition(index, edition, NEXT_MORNING)


@pytest.mark.parametrize("words", ["Denied Permit", "refuses offer", "plea rejected", "can’t sail", "has no ferry"])
def test_negations_and_refusals_are_negative(words):
    assert is_negative(f"{ODALYS.name} {words}")


@pytest.mark.parametrize(
    "words", ["cancels tour", "calls off tour", "hits No. 1", "is No 1", "ties the knot", "can’t wait"]
)
def test_cancellations_and_similar_words_are_not_negative(words):
    assert not is_negative(f"{ODALYS.name} {words}")


@pytest.mark.parametrize("form", FILE_FORMATS)
def test_every_format_has_the_headline_its_link_and_its_time(index, edition, form):
    text = " ".join(render(update(index, edition, LATER), form).split())
    assert TITLE in text
    assert LATER.url in text
    assert "02:00" in text


@pytest.mark.parametrize("place", ["also", "watched", "since_midnight", "related", "section"])
def test_it_is_shown_wherever_the_headline_is(index, edition, place):
    brief = shorten_event(edition.events[0])
    if place == "related":
        link = StoryLink(FIRST.id, FIRST.title, FIRST.url, "quay")
        edition = replace(edition, events=(), also=(replace(brief, id="other", related=(link,)),))
    elif place == "section":
        edition = replace(compose_digest(index, people=[ODALYS.id]), events=())
    else:
        edition = replace(edition, events=(), **{place: (brief,)})
    edition = update(index, edition, LATER)
    for form in ("html", "markdown", "text", "csv"):
        assert render(edition, form).count("Later headline") == 1


def test_a_chat_message_links_to_it(index, edition):
    _, link = digest_message(update(index, edition, LATER)).headlines
    assert (link.title, link.url, link.note) == (f"Later headline: “{TITLE}”", LATER.url, "port, 21 November, 02:00")


def test_it_is_no_update_and_does_not_count_as_reported(index, edition):
    edition = update(index, edition, LATER)
    assert edition.events[0].updates == ()
    assert headline(edition) == CLAIM
    assert StoredDigest(edition, (FIRST.id,)).reported_ids == {FIRST.id: "shown"}


def test_a_stored_digest_keeps_the_local_time(index, edition):
    edition = update(index, replace(edition, timezone="Asia/Tokyo"), LATER)
    stored = StoredDigest.from_json(StoredDigest(edition, ()).to_json())
    assert stored.edition.events[0].later.time_text == "21 November, 11:00"


def test_a_story_with_only_a_date_gets_no_time(index, edition):
    dated = replace(LATER, published=NOON + 12 * HOUR, published_precision="day")
    assert update(index, edition, dated).events[0].later.time_text == "21 November"


def test_the_latest_of_several_is_shown(index, edition):
    other = make_report("pier", "Odalys Merrowick refuses donations", NIGHT - HOUR)
    assert update(index, edition, other, LATER).events[0].later.story == LATER.id


def test_a_rewritten_headline_is_shown_with_the_time_of_the_edit(index, edition):
    rewritten = replace(FIRST, title=TITLE, fetched=NIGHT, text_hash="rewritten")
    later = update(index, edition, first=rewritten).events[0].later
    assert (later.title, later.at) == (TITLE, NIGHT)


@pytest.mark.parametrize(
    "story",
    [
        pytest.param(make_report("port", TITLE, NOON - HOUR), id="earlier"),
        pytest.param(replace(LATER, title="Odalys Merrowick in Not", language="de"), id="German"),
        pytest.param(replace(LATER, absences=(Absence(NIGHT + HOUR, "http 410"),)), id="removed"),
        pytest.param(make_report("port", DENIAL, NIGHT), id="quoted as a denial"),
        pytest.param(with_evidence(LATER, "denial", DENIAL), id="its text is quoted as a denial"),
    ],
)
def test_other_stories_give_no_line(index, edition, story):
    assert update(index, edition, story).events[0].later is None


def test_a_negative_headline_gets_no_line(index):
    first = make_report("quay", "Odalys Merrowick refuses donations for her ferry")
    assert update(index, compose_digest(index, first), LATER, first=first).events[0].later is None


def test_a_takedown_removes_the_line(index, edition):
    assert redact_edition(update(index, edition, LATER), lambda id, url: url == LATER.url) == edition


def hide(index: Index, story: Story) -> None:
    config = Config.load()
    Corrector(config, index, lambda: load(config.people_file), "ada", NEXT_MORNING).correct("hide", story.id)


@pytest.mark.usefixtures("small_gazetteer")
def test_hiding_its_story_removes_the_line(index, edition):
    updated = update(index, edition, LATER)
    hide(index, LATER)
    assert correct_edition(index, updated) == edition
    assert update_edition(index, updated, NEXT_MORNING) == edition


@pytest.mark.usefixtures("small_gazetteer")
@pytest.mark.parametrize(("title", "has_line"), [(CLAIM, True), ("Odalys Merrowick refuses donations", False)])
def test_the_line_passes_to_the_successor_of_a_hidden_lead(index, edition, title, has_line):
    updated = update(index, edition, make_report("pier", title, NOON + HOUR), LATER)
    hide(index, FIRST)
    assert (TITLE in render(correct_edition(index, updated), "html")) == has_line


def test_a_negation_of_the_news_comes_before_a_later_one_of_something_else():
    planned = make_report("quay", "Odalys Merrowick plans a concert")
    taken_back = make_report("port", "Odalys Merrowick will focus on family, not concert", NIGHT)
    other = make_report("pier", "Fans can't find Odalys Merrowick", NIGHT + HOUR)
    assert choose_later_story(planned, [taken_back, other], ZoneInfo("UTC")) == taken_back


RETELLING = "Odalys Merrowick starts a fundraiser: ‘I will never forget this’"


@pytest.mark.parametrize(
    ("site", "title", "zone", "is_shown"),
    [
        pytest.param("port", RETELLING, "UTC", False, id="retelling"),
        pytest.param("port", RETELLING, "Asia/Tokyo", True, id="after local midnight"),
        pytest.param("quay", RETELLING, "UTC", True, id="same outlet"),
        pytest.param("port", DENIAL, "UTC", True, id="denial"),
        pytest.param("port", "Odalys Merrowick did not launch a fundraiser", "UTC", True, id="negation"),
    ],
)
def test_another_outlets_headline_of_the_same_day_must_deny_the_news(site, title, zone, is_shown):
    story = replace(make_report(site, title, NOON + 5 * HOUR), id="later")
    assert (choose_later_story(FIRST, [story], ZoneInfo(zone)) == story) == is_shown


@pytest.mark.parametrize(
    ("news", "reversal", "last", "count"),
    [
        ("dies at 61", "is alive, says her agent", "confirmed dead", 2),
        ("dies at 61", "is not dead", "has died, police confirm", 2),
        ("dies at 61", "is alive, says her agent", "dies in boat accident", 1),
        ("arrested after fight", "released without charge", "charged with assault", 2),
    ],
)
def test_a_confirmation_follows_what_took_the_news_back(index, news, reversal, last, count):
    first = make_report("quay", f"{ODALYS.name} {news}")
    store_as_event(index, first)
    later = [
        make_report("port", f"{ODALYS.name} {reversal}", NIGHT),
        make_report("pier", f"{ODALYS.name} {last}", NIGHT + HOUR),
    ]
    edition = update(index, compose_digest(index), *later, first=first)
    assert [line.story for line in edition.events[0].updates] == [story.id for story in later[:count]]
    for form in FILE_FORMATS:
        assert all(story.url in render(edition, form) for story in later[:count])


def make_confirmed_death() -> list[Story]:
    titles = ["dies at 61", "is alive, says her agent", "is not dead", "has died at 61, police confirm"]
    return [
        make_report(f"site{hour}", f"{ODALYS.name} {title}", NOON + hour * HOUR) for hour, title in enumerate(titles)
    ]


def test_no_older_denial_follows_a_confirmation(index):
    first, *later = make_confirmed_death()
    store_as_event(index, first)
    (event,) = update(index, compose_digest(index), *later, first=first).events
    assert event.updates[-1].story == later[-1].id
    assert event.later is None


@pytest.mark.usefixtures("small_gazetteer")
def test_a_confirmation_that_becomes_the_lead_is_not_taken_back(index):
    first, survival, _, confirmation = make_confirmed_death()
    store_as_event(index, first)
    edition = update(index, compose_digest(index), survival, confirmation, first=first)
    hide(index, first)
    (event,) = correct_edition(index, edition).events
    assert (event.lead.id, event.updates) == (confirmation.id, ())
