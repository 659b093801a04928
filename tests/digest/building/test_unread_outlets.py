"""A digest for chosen people names the outlets that could not be read."""

from datetime import UTC, datetime, time

import pytest

from aggregator.crawl.discovery.state import DiscoveryState
from aggregator.digest.formats import FILE_FORMATS
from aggregator.digest.sending.chat import list_chat_items
from aggregator.index.takedowns import Takedown, save_takedown
from aggregator.search.sites import store_site_names
from tests.support.clients import FRIDAY, SMALL, STAR, any_of_names, make_news, on_both_indexes
from tests.support.durations import DAY, HOUR

pytestmark = pytest.mark.usefixtures("small_gazetteer")
START = datetime.combine(FRIDAY, time(), UTC)
END = START + DAY
MORNING = END + 5 * HOUR
DOWN = DiscoveryState(looked=MORNING, worked=START - HOUR, failing_since=START)
FERRY = make_news("ferry", f"{STAR} buys a ferry")
SENTENCE = "Stories may be missing from outlets that could not be read in full: "


def add_site(agency, name="Tattler", state=DOWN):
    store_site_names(agency.index, {name.lower(): name})
    state.save(agency.index, name.lower())


@pytest.mark.parametrize(
    ("state", "is_named"),
    [
        pytest.param(DOWN, True, id="down all day"),
        pytest.param(DiscoveryState(looked=MORNING, failing_since=START), True, id="never worked"),
        pytest.param(DiscoveryState(looked=MORNING, worked=START + HOUR, failing_since=MORNING), True, id="daily"),
        pytest.param(DiscoveryState(looked=MORNING, worked=MORNING, unfilled_gap=(START, END)), True, id="gap"),
        pytest.param(DiscoveryState(looked=MORNING, worked=MORNING), False, id="caught up"),
        pytest.param(DiscoveryState(looked=MORNING, worked=END - HOUR, failing_since=END), False, id="down later"),
        pytest.param(DiscoveryState(looked=START - HOUR, failing_since=START - DAY), False, id="no longer tried"),
        pytest.param(DiscoveryState(looked=START - HOUR, worked=START - HOUR), False, id="not due"),
        pytest.param(DiscoveryState(looked=END + DAY, failing_since=END + DAY), False, id="added later"),
        pytest.param(DiscoveryState(looked=MORNING, worked=START - DAY), False, id="earlier release"),
    ],
)
def test_only_an_outlet_that_was_tried_in_vain_or_has_a_gap_is_named(agency, state, is_named):
    agency.add(FERRY)
    add_site(agency, state=state)
    assert agency.digest().unread_outlets == (("Tattler",) if is_named else ())


@on_both_indexes
def test_every_format_names_the_outlet(agency):
    agency.add(FERRY)
    add_site(agency)
    assert [form for form in FILE_FORMATS if "Tattler" not in agency.read(form)] == []
    assert list_chat_items(agency.digest())[-1].title == f"{SENTENCE}Tattler."


def test_the_three_latest_outages_are_named_and_the_others_are_counted(agency):
    for days, name in enumerate(["Echo", "Dial", "Chime", "Bugle", "Argus"], 1):
        add_site(agency, name, DiscoveryState(looked=MORNING, worked=START - days * DAY, failing_since=START))
    assert f"{SENTENCE}Echo, Dial, Chime and 2 others." in agency.read()
    assert "Echo, Dial, Chime und 2 weitere." in agency.read(language="de")


@pytest.mark.parametrize(
    ("sites", "outlets"),
    [("site:bugle", ("Bugle",)), ("-site:bugle", ("Tattler",)), ("(site:bugle OR site:echo)", ("Bugle",))],
)
def test_an_outlet_that_the_watch_leaves_out_is_not_named(agency, sites, outlets):
    add_site(agency)
    add_site(agency, "Bugle")
    agency.ask(f"{any_of_names(STAR, SMALL)} {sites}")
    assert agency.digest().unread_outlets == outlets


def test_a_top_list_for_one_person_has_the_sentence(agency):
    agency.add(FERRY)
    add_site(agency)
    agency.choose(STAR)
    agency.settings["digest_events"] = 3
    assert SENTENCE in agency.read()


def test_a_site_that_was_taken_down_is_not_named(agency):
    add_site(agency)
    save_takedown(agency.index, Takedown("tattler", True, agency.now, "root"))
    assert agency.digest().unread_outlets == ()


def test_a_digest_without_chosen_people_names_no_outlet(agency):
    agency.add(FERRY)
    add_site(agency)
    agency.ask("ferry")
    assert agency.digest().unread_outlets == ()
