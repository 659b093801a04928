"""The page, the downloads and the API of a digest that has gone out show what was sent."""

import shutil
from dataclasses import replace

import pytest

from aggregator.config import Config
from aggregator.digest import BriefEvent
from aggregator.digest.published import keep_listed_names, load_published
from aggregator.digest.service import DigestService
from aggregator.index.takedowns import Takedown, save_takedown
from aggregator.model import Notice
from aggregator.people.gazetteer.for_visitors import restrict_for_visitors
from aggregator.people.gazetteer.notation import slug
from tests.support.clients import FRIDAY, SMALL, STAR, Agency, make_news
from tests.support.durations import HOUR
from tests.support.forms import DRAFT_PATH
from tests.support.newsroom import NOON
from tests.support.watches import make_outlet_story
from tests.support.web import add_stories

pytestmark = pytest.mark.usefixtures("small_gazetteer")
PAGE = "/digests/2026-11-20"
PATHS = (PAGE, f"{PAGE}/download?format=markdown", f"{PAGE}/download?format=json", f"/api/v1{PAGE}")
QUAY, PIER, LATE = make_outlet_story("quay"), make_outlet_story("pier"), make_outlet_story("late", NOON + HOUR)


@pytest.fixture
def sent(user):
    add_stories(user.index, [QUAY, PIER])
    user.sign_in()
    user.press(user.open(DRAFT_PATH), "Send to all", intro="Good morning")
    add_stories(user.index, [LATE])
    return user


@pytest.mark.parametrize("has_file", [True, False])
def test_a_later_story_is_in_no_view_of_a_sent_digest(sent, settings, has_file):
    if not has_file:
        shutil.rmtree(Config.load().model_copy(update=settings).digest_dir)
    for path in PATHS:
        text = sent.client.get(path).text
        assert [story.title in text for story in (QUAY, PIER, LATE)] == [True, True, False]
        assert "Good morning" in text


def test_a_sent_digest_shows_a_retraction_and_no_story_that_was_taken_down(sent):
    save_takedown(sent.index, Takedown(PIER.canonical_url, False, NOON, "root"))
    add_stories(sent.index, [replace(QUAY, notices=(Notice("retraction", "We have retracted this story."),))])
    for path in PATHS:
        text = sent.client.get(path).text
        assert "We have retracted this story." in text
        assert PIER.title not in text
        assert PIER.url not in text


@pytest.fixture
def general(index, tmp_path):
    agency = Agency(index, tmp_path)
    agency.add(make_news("ferry", f"{STAR} buys a ferry"), make_news("tie", f"{SMALL} wears a tie"))
    index.refresh()
    return DigestService(index, agency.service.config, agency.now, agency.gazetteer)


def test_asking_for_a_digest_that_has_not_gone_out_writes_nothing(general):
    assert load_published(general, FRIDAY) is None
    assert not general.index.list_entries("published-digests")
    assert not general.store.path(FRIDAY).exists()


def test_a_visitor_gets_no_name_that_their_list_of_people_lacks(general):
    general.get_digest(FRIDAY)
    general.published_days.add([FRIDAY])
    for_visitors = restrict_for_visitors(general.gazetteer, frozenset([slug(SMALL)]))
    edition = keep_listed_names(load_published(general, FRIDAY), for_visitors)
    assert [section.name for section in edition.sections] == [STAR]
    assert [*event.people for event in edition.events] == [STAR]


def test_the_watched_people_of_an_earlier_release_are_not_shown(general):
    digest = general.get_digest(FRIDAY)
    general.published_days.add([FRIDAY])
    watched = (BriefEvent("client", "client", "A client sings", "https://a.example/sings", "A"),)
    general.save(replace(digest, edition=replace(digest.edition, watched=watched)))
    assert load_published(general, FRIDAY).watched == ()
