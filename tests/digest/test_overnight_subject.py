"""A chosen person's major news since midnight gives the subject of that morning's digest."""

from dataclasses import replace

import pytest

from aggregator.digest.layout.printed import mark_known
from aggregator.digest.rendering.render import headline
from aggregator.happenings.labels import label_happenings
from aggregator.model import Notice
from tests.support.clients import QUIET, SMALL, STAR, STRANGER, THINGS, make_news
from tests.support.durations import HOUR
from tests.support.newsroom import NOON
from tests.support.overnight import NIGHT

pytestmark = pytest.mark.usefixtures("small_gazetteer")
MINOR, WEDDING, ARREST, DEATH = "buys a ferry", "marries in secret", "arrested at the harbour", "dies at 61"
FERRY_TITLE = f"{STAR} {MINOR}"


def make_report(site, title, at=NOON):
    return label_happenings(make_news(site, title, at=at))


def read_subject(agency):
    return headline(agency.service.composer.prepare_for_sending(agency.digest()))


@pytest.mark.parametrize(
    ("day", "night", "is_of_night"),
    [
        (MINOR, MINOR, False),
        (MINOR, WEDDING, True),
        (WEDDING, WEDDING, False),
        (WEDDING, ARREST, True),
        (ARREST, WEDDING, False),
        (ARREST, ARREST, True),
        (ARREST, DEATH, True),
        (DEATH, ARREST, False),
        (DEATH, DEATH, False),
    ],
)
def test_the_graver_news_gives_the_subject(agency, day, night, is_of_night):
    of_day, of_night = make_report("quay", f"{STAR} {day}"), make_report("port", f"{SMALL} {night}", NIGHT)
    agency.add(of_day, of_night)
    assert read_subject(agency) == (of_night if is_of_night else of_day).title


@pytest.mark.parametrize("is_top_list", [False, True])
def test_a_death_that_follows_the_stored_digest_comes_before_other_news_of_the_night(agency, is_top_list):
    agency.choose(STAR, SMALL, QUIET)
    agency.settings["digest_events"] = 3 if is_top_list else 13
    agency.add(make_report("quay", FERRY_TITLE))
    agency.digest()
    for name, news in ((STAR, WEDDING), (STAR, ARREST), (SMALL, "sued for fraud")):
        agency.add_event(*(make_report(f"{thing}{len(news)}", f"{name} {news}", NIGHT) for thing in THINGS[:5]))
    agency.add(make_report("port", f"{QUIET} {DEATH}", NIGHT))
    assert read_subject(agency) == f"{QUIET} {DEATH}"


def test_the_death_of_somebody_else_is_not_the_subject(agency):
    tribute = make_report("port", f"{STRANGER} {DEATH}, and {SMALL} pays tribute", NIGHT)
    agency.add(make_report("quay", FERRY_TITLE), tribute)
    assert read_subject(agency) == FERRY_TITLE


def test_a_death_that_was_taken_back_is_not_the_subject(agency):
    agency.add(make_report("quay", FERRY_TITLE), make_report("port", f"{SMALL} {DEATH}", NIGHT))
    agency.add(make_report("pier", f"{SMALL} is alive, says his agent", NIGHT + HOUR))
    assert read_subject(agency) == FERRY_TITLE


def test_a_death_that_was_retracted_is_not_the_subject(agency):
    death = make_report("port", f"{SMALL} {DEATH}", NIGHT)
    agency.add(make_report("quay", FERRY_TITLE), death)
    assert headline(agency.digest()) == death.title
    agency.add(replace(death, fetched=NIGHT + HOUR, notices=(Notice("retraction", "We have retracted this."),)))
    assert headline(agency.digest()) == FERRY_TITLE


def test_news_that_the_reader_has_had_is_not_the_subject(agency):
    death = make_report("port", f"{SMALL} {DEATH}", NIGHT)
    agency.add(make_report("quay", FERRY_TITLE), death)
    assert headline(mark_known(agency.digest(), frozenset([death.id]))) == FERRY_TITLE


def test_a_story_from_which_an_editor_removed_the_person_is_not_the_subject(agency):
    death = make_report("port", f"{SMALL} {DEATH}", NIGHT)
    agency.add(make_report("quay", FERRY_TITLE), death)
    agency.digest()
    agency.correct("remove-person", death, SMALL)
    assert headline(agency.digest()) == FERRY_TITLE


@pytest.mark.parametrize("is_one_event", [False, True])
@pytest.mark.parametrize("denial", [f"Police say they did not arrest {STAR}", f"Police deny arrest of {STAR}"])
@pytest.mark.parametrize("repeats", [0, 2])
def test_an_arrest_that_was_denied_is_not_the_subject(agency, denial, is_one_event, repeats):
    arrest = f"{STAR} arrested after bar fight"
    reports = [make_report("port", arrest, NIGHT - HOUR), make_report("pier", denial, NIGHT + HOUR)]
    reports += (make_report(site, arrest, NIGHT + 2 * HOUR) for site in THINGS[:repeats])
    agency.add(make_report("quay", FERRY_TITLE))
    if is_one_event:
        agency.add_event(*reports)
    else:
        agency.add(*reports)
    assert read_subject(agency) == FERRY_TITLE


@pytest.mark.parametrize(
    ("later", "is_subject"),
    [
        (f"{STAR} falls victim to death hoax", False),
        (f"{STAR} hit by cruel hoax", False),
        (f"Stars pay tribute to {STAR}", True),
    ],
)
def test_a_word_of_doubt_keeps_a_death_out_of_the_subject_and_a_tribute_does_not(agency, later, is_subject):
    death = make_report("port", f"{STAR} {DEATH}", NIGHT - HOUR)
    agency.add(make_report("quay", FERRY_TITLE))
    agency.add_event(death, make_report("pier", later, NIGHT + HOUR))
    assert read_subject(agency) == (death.title if is_subject else FERRY_TITLE)
