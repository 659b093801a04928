"""No limit cuts a withdrawal, a sentence is printed once, and mentions come after all own news."""

from dataclasses import replace

import pytest

from aggregator.digest import render
from aggregator.digest.contents.items import BriefEvent
from aggregator.digest.sending.chat import list_chat_items
from aggregator.happenings.labels import label_happenings
from tests.support.clients import SMALL, STAR, STRANGER, make_news
from tests.support.digests import with_evidence
from tests.support.editions import CHANGE, EDITION
from tests.support.overnight import NIGHT

pytestmark = pytest.mark.usefixtures("small_gazetteer")
FORMS = ("html", "markdown", "text")


@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize("what", ["retracted", "removed"])
def test_only_corrections_are_counted(form, what):
    withdrawals = tuple(replace(CHANGE, what=what, title=f"Withdrawn {number}") for number in range(7))
    text = render(replace(EDITION, changes=(CHANGE,) * 6 + withdrawals), form)
    assert all(change.title in text for change in withdrawals)
    assert "And 1 more." in text


def test_the_atom_file_of_the_general_digest_has_the_further_headlines():
    brief = BriefEvent("regatta", "oars", "A regatta is rowed", "https://news.example/regatta", "Quay")
    assert f"<title>{brief.title}</title>" in render(replace(EDITION, also=(brief,)), "atom")


@pytest.mark.parametrize("form", [*FORMS, "atom", "chat"])
def test_a_labelled_sentence_that_names_the_person_is_printed_once(agency, form):
    sentence = f"It has been reported that {SMALL} keeps the owls"
    story = make_news("owls", f"{STRANGER} is furious", f"{sentence}.")
    labelled = with_evidence(replace(story, body=""), "reportedly", f"{sentence}.")
    agency.add(replace(labelled, body=story.body), make_news("ferry", f"{STAR} buys a ferry"))
    text = str(list_chat_items(agency.digest())) if form == "chat" else agency.read(form)
    assert "Reportedly" in text
    assert text.count(sentence) == 1


@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize("max_events", [13, 3])
@pytest.mark.parametrize(("arrested", "is_first"), [(STRANGER, False), (SMALL, True)])
def test_only_a_clients_own_arrest_opens_the_digest(agency, form, max_events, arrested, is_first):
    agency.settings["digest_events"] = max_events
    ferry = make_news("ferry", f"{STAR} buys a ferry")
    arrest = label_happenings(make_news("cell", f"{arrested} is arrested", f"{STAR} was a guest.", NIGHT))
    agency.add(ferry, arrest)
    text = agency.read(form)
    assert (text.index(arrest.url) < text.index(ferry.url)) == is_first
