"""A digest quotes beneath a headline what a page does, and shows no withdrawn story without its mark."""

from dataclasses import replace

import pytest

from aggregator.digest import render
from aggregator.digest.building.updates import update_edition
from aggregator.digest.contents.changes import StoryChange
from aggregator.digest.contents.quotes import CreditedSummary
from aggregator.digest.formats import FILE_FORMATS
from aggregator.digest.rendering.render import headline
from aggregator.model import Absence, Notice
from aggregator.search.ranking.caveat_reading import read_caveats_by_id
from tests.support.digests import compose_digest
from tests.support.durations import HOUR
from tests.support.newsroom import NOON, ODALYS
from tests.support.overnight import CLAIM, DENIAL, NIGHT, make_report
from tests.support.watches import NEXT_MORNING, store_as_event

FIRST = make_report("quay", CLAIM)
CORRECTION = Notice("correction", "Correction: An earlier version said that she owns the ferry. She rents it.")
RETRACTION = Notice("retraction", "We have retracted this story.")
WITHDRAWALS = {"retracted": {"notices": (RETRACTION,)}, "removed": {"absences": (Absence(NIGHT + HOUR, "http 410"),)}}
NEW_HEADLINE = "Odalys Merrowick asks islanders to save her boat"


def update(index, edition, *event):
    store_as_event(index, *event)
    index.refresh()
    return update_edition(index, edition, NEXT_MORNING)


def edit(story, **fields):
    return replace(story, fetched=NIGHT, **{"text_hash": "edited"} | fields)


def read_text(edition, form):
    return " ".join(render(edition, form).replace("\\", "").split())


@pytest.mark.parametrize(
    ("first", "later", "quoted"),
    [
        ("launches a fundraiser for her ferry", [DENIAL.removeprefix(f"{ODALYS.name} ")], [0]),
        ("has welcomed a son", ["says we haven't had a baby"], [0]),
        ("has welcomed a son", ["welcomes a baby boy", "is a mother of a newborn son"], []),
        ("announces a winter tour", ["cancels winter tour", "cancels all dates of her winter tour"], [0]),
        ("cancels winter tour", ["finds promoter and winter tour is back on"] * 2, [0]),
        ("dies at 61", ["is alive, says her agent", "has died, police confirm"], [0, 1]),
        ("is in hospital after a fall", ["dies at 70"], [0]),
    ],
)
def test_a_page_and_a_digest_quote_the_same_stories(index, first, later, quoted):
    first = make_report("quay", f"{ODALYS.name} {first}")
    later = [make_report(f"port{at}", f"{ODALYS.name} {words}", NIGHT + at * HOUR) for at, words in enumerate(later)]
    (event,) = update(index, compose_digest(index, first), first, *later).events
    in_digest = [line.story for line in (*event.updates, event.later) if line]
    on_page = [quote.story for quote in read_caveats_by_id(index, [first.id])[first.id].objections]
    assert in_digest == on_page == [later[position].id for position in quoted]


@pytest.mark.parametrize(
    ("paragraph", "notices", "heading", "is_subject"),
    [
        (CORRECTION.text, (CORRECTION,), "Corrected by its outlet", False),
        ("Editor’s note: This article fell short of our standards.", (), "Note by its outlet", False),
        ("Update: The fundraiser has since reached its goal.", (), "Note by its outlet", True),
    ],
)
def test_a_later_note_is_quoted_in_every_format(index, paragraph, notices, heading, is_subject):
    edited = edit(FIRST, body=f"{FIRST.body}\n\n{paragraph}", notices=notices)
    edition = update(index, compose_digest(index, FIRST), edited)
    assert [line.heading for line in edition.events[0].updates] == [heading]
    assert all(paragraph.partition(": ")[2] in read_text(edition, form) for form in FILE_FORMATS)
    assert (headline(edition) == CLAIM) == is_subject


@pytest.mark.parametrize(
    "note",
    [
        "Editor's note: This story contains discussion of suicide.",
        "Editor's note: Charges are accusations, and all suspects are presumed innocent until proven guilty.",
    ],
)
def test_a_routine_note_is_quoted_and_leaves_the_subject(index, note):
    story = make_report("quay", CLAIM, body=f"{note}\n\n{FIRST.body}", notices=(Notice("update", note),))
    edition = update(index, compose_digest(index, story), story)
    assert [line.sentence for line in edition.events[0].updates] == [note]
    assert headline(edition) == CLAIM


def test_a_summary_from_another_story_goes_when_that_gets_a_note(index):
    other = make_report("port", CLAIM)
    edition = compose_digest(index, FIRST)
    summary = CreditedSummary(other.id, other.url, "port", "She launched the fundraiser on Monday.")
    edition = replace(edition, events=(replace(edition.events[0], summary=summary),))
    assert update(index, edition, FIRST, other).events[0].summary == summary
    note = "Editor's note: We are sorry. Ms Merrowick has no ferry, and we were misled by a hoax account."
    noted = edit(other, body=f"{note}\n\n{other.body}")
    assert update(index, edition, FIRST, noted).events[0].summary is None


def test_a_new_headline_stands_beside_another_later_one_and_leaves_the_subject(index):
    negative = make_report("port", "Odalys Merrowick will take a loan, not donations", NIGHT)
    edition = update(index, compose_digest(index, FIRST), edit(FIRST, title=NEW_HEADLINE), negative)
    for form in FILE_FORMATS:
        assert NEW_HEADLINE in read_text(edition, form)
        assert negative.title in read_text(edition, form)
    assert headline(edition) == CLAIM


@pytest.mark.parametrize("what", WITHDRAWALS)
def test_a_withdrawn_story_is_marked_or_left_out_wherever_it_stands(index, what):
    denial = make_report("port", DENIAL, NOON + HOUR)
    store_as_event(index, FIRST, make_report("dock", CLAIM), denial)
    edition = compose_digest(index)
    (event,) = edition.events
    change = StoryChange(denial.id, DENIAL, denial.url, "port", "corrected", NOON, CORRECTION.text)
    event = replace(event, lead=replace(event.lead, id=FIRST.id, title=CLAIM))
    assert event.quote.story == denial.id
    edition = replace(edition, events=(event,), changes=(change,))

    edition = update(index, edition, FIRST, replace(denial, fetched=NIGHT, **WITHDRAWALS[what]))
    (event,), (section,) = edition.events, edition.sections
    assert event.quote is None
    assert denial.id not in [link.id for link in event.others]
    assert [(line.overtakes, line.what) for line in section.updates] == [(denial.id, what)]
    assert [change.what for change in edition.changes] == [what]


def test_a_removed_lead_is_marked_beside_the_retraction_of_another_report(index):
    retracted = make_report("port", CLAIM, fetched=NIGHT, notices=(RETRACTION,))
    edition = update(index, compose_digest(index, FIRST), replace(FIRST, **WITHDRAWALS["removed"]), retracted)
    assert [line.what for line in edition.events[0].updates] == ["removed", "retracted"]


def test_a_retraction_from_before_the_digest_is_not_quoted(index):
    early = NOON - 20 * HOUR
    retracted = make_report("port", CLAIM, early, fetched=early, first_seen=early, notices=(RETRACTION,))
    assert update(index, compose_digest(index, FIRST), FIRST, retracted).events[0].updates == ()


@pytest.mark.parametrize(("outlet", "is_credited"), [("Port", False), ("Dock", True)])
def test_an_outlet_that_has_retracted_its_story_is_not_called_first(index, outlet, is_credited):
    edition = compose_digest(index, FIRST)
    event = replace(edition.events[0], by=outlet, broke=f"{outlet} had it first", is_first_established=True)
    retracted = make_report("port", CLAIM, fetched=NIGHT, notices=(RETRACTION,))
    edition = update(index, replace(edition, events=(event,)), FIRST, retracted)
    assert (f"first at {outlet}" in render(edition, "text")) == is_credited
    assert (f"{outlet} had it first" in render(edition, "atom")) == is_credited


def test_an_update_line_does_not_let_a_headline_with_a_note_into_the_subject(index):
    notes = ("Editor’s note: This article fell short of our standards.", "Update: The fundraiser has since ended.")
    edition = update(index, compose_digest(index, FIRST), edit(FIRST, body="\n\n".join((FIRST.body, *notes))))
    assert [line.is_objection for line in edition.events[0].updates] == [True, False]
    assert headline(edition) != CLAIM
