"""A page that is read again with a wrong charset never garbles the text that is stored for it."""

from dataclasses import replace

import pytest

from aggregator.model import Fetch, Notice
from aggregator.reading.extract import text_hash
from aggregator.revisions.marks import story_marks
from aggregator.revisions.merge import as_revision, merge_story
from tests.support.stories import day, make_story

TEXT = "Inés Peñalver didn’t buy the lighthouse, as her agent told us on Monday."
UNREADABLE = TEXT.encode("cp1252").decode(errors="replace")
MOJIBAKE = TEXT.encode().decode("cp1252")
BROKEN_APOSTROPHE = TEXT.replace("’", "\ufffd")  # this has the same hash


def make_reading(body, at=1, **fields):
    return make_story("a", "A lighthouse", body, at=at, text_hash=text_hash("A lighthouse", body), **fields)


@pytest.mark.parametrize("garbled", [UNREADABLE, MOJIBAKE, BROKEN_APOSTROPHE])
def test_a_replay_keeps_a_readable_text(garbled):
    stored = merge_story(None, make_reading(TEXT))
    assert merge_story(stored, make_reading(garbled)) == stored


@pytest.mark.parametrize("garbled", [UNREADABLE, MOJIBAKE])
def test_a_replay_repairs_a_garbled_text(garbled):
    stored = merge_story(None, make_reading(garbled))
    assert merge_story(stored, make_reading(TEXT)).body == TEXT


@pytest.mark.parametrize("text", [TEXT, UNREADABLE, MOJIBAKE])
def test_a_replay_changes_a_text_that_gets_no_worse(text):
    stored = merge_story(None, make_reading(f"Advertisement {text}"))
    assert merge_story(stored, make_reading(text)).body == text


def test_a_replay_keeps_a_readable_earlier_revision():
    stored = merge_story(merge_story(None, make_reading(TEXT)), make_reading("She did buy it.", at=2))
    assert merge_story(stored, make_reading(UNREADABLE)) == stored


def test_a_recheck_that_reads_the_archived_page_again_keeps_its_text_as_a_revision():
    stored = merge_story(None, make_reading(TEXT))
    recheck = make_reading(UNREADABLE, at=2)
    checked = replace(recheck, fetches=(Fetch(day(1), recheck.text_hash),), revisions=(as_revision(recheck),))
    merged = merge_story(stored, checked)
    assert [revision.body for revision in merged.revisions] == [TEXT]
    assert [edit.kind for edit in merged.edits] == ["unverified"]


def test_a_retraction_arrives_although_its_reading_is_garbled():
    stored = merge_story(None, make_reading(TEXT))
    notice = Notice("retraction", "We have retracted this story.")
    merged = merge_story(stored, make_reading(f"{notice.text}\n\n{UNREADABLE}", notices=(notice,)))
    assert (merged.body, merged.notices, list(story_marks(merged))) == (TEXT, (notice,), ["retracted"])


def test_no_order_of_replays_garbles_a_text(rng):
    for _ in range(30):
        texts = {at: f"{TEXT} It cost {rng.randrange(3)} pounds." for at in range(1, 5)}
        stored = None
        for at, text in texts.items():
            stored = merge_story(stored, make_reading(text, at))
        replayed = stored
        for at in rng.choices(list(texts), k=6):
            text = texts[at].replace(TEXT, rng.choice([TEXT, UNREADABLE, MOJIBAKE]))
            replayed = merge_story(replayed, make_reading(text, at))
        assert (replayed.body, replayed.revisions, replayed.edits) == (stored.body, stored.revisions, stored.edits)
