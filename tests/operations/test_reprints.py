"""A reprint that is found later gets the hiding or the promotion of its original, unless it says something else."""

from dataclasses import replace

import pytest

from aggregator.config import Config
from aggregator.index.query.nodes import Exact
from aggregator.model import Notice
from aggregator.operations.corrections.corrector import Corrector
from aggregator.people import load
from aggregator.search.stand_ins import find_stand_ins
from tests.support.backends import put_and_group
from tests.support.durations import HOUR
from tests.support.follow_ups import HOSPITAL, make_report
from tests.support.newsroom import NOON

ORIGINAL = replace(make_report(HOSPITAL), published_precision="minute")
REPRINT = replace(make_report(HOSPITAL, 2, "port"), published_precision="minute")


@pytest.fixture
def corrector(index, tmp_path):
    put_and_group(index, [ORIGINAL])
    config = Config.load().model_copy(update={"digest_dir": tmp_path / "digests"})
    return Corrector(config, index, load, "ada", NOON + HOUR)


def with_sentence(sentence, **fields):
    return replace(REPRINT, body=f"{REPRINT.body}\n\n{sentence}", **fields)


def list_hidden(index, *stories):
    return [story.id for story in index.get([story.id for story in stories]) if story.is_hidden]


def is_corrected(story):
    return story.is_hidden or bool(story.promotion)


@pytest.mark.parametrize("action", ["hide", "promotion"])
@pytest.mark.parametrize(
    "reprint",
    [
        REPRINT,
        replace(REPRINT, published=NOON - HOUR),
        with_sentence("Follow us for more."),
        with_sentence("This material may not be published, broadcast or rewritten."),
        with_sentence("Never miss a story."),
        with_sentence("Dieser Text darf nicht kopiert werden. Lies auch unseren Newsletter.", language="de"),
        with_sentence("No se permite su reproducción.", language="es"),
        with_sentence("Alle rechten voorbehouden.", language="nl"),
    ],
)
def test_a_later_reprint_is_corrected_until_that_is_undone(corrector, index, action, reprint):
    change = corrector.correct(action, ORIGINAL.id)
    (stored,) = put_and_group(index, [reprint])
    assert is_corrected(stored)
    corrector.undo(change.id)
    assert not any(map(is_corrected, index.get([ORIGINAL.id, reprint.id])))


@pytest.mark.parametrize(
    "reprint",
    [
        with_sentence("Her agent later denied the report."),
        with_sentence("She is not in hospital, her spokesman said."),
        with_sentence("Correction: the theatre is open."),
        with_sentence("Su agente lo desmiente.", language="es"),
        with_sentence("Son agent a démenti.", language="fr"),
        with_sentence("Ihr Sprecher hat das bestritten.", language="de"),
        with_sentence("Korrektur: Das Theater ist geöffnet.", language="de"),
        replace(REPRINT, notices=(Notice("retraction", "We have retracted this story."),)),
    ],
)
def test_a_reprint_with_a_denial_or_a_correction_is_not_hidden(corrector, index, reprint):
    corrector.correct("hide", ORIGINAL.id)
    (stored,) = put_and_group(index, [reprint])
    assert not stored.is_hidden
    assert find_stand_ins(index, Exact("site", reprint.site)) == (reprint.id,)


@pytest.mark.parametrize("title", ["Odalys Merrowick in hospital after fall", "Odalys Merrowick won't leave hospital"])
def test_another_headline_alone_does_not_bring_a_hidden_text_back_into_searches(corrector, index, title):
    corrector.correct("hide", ORIGINAL.id)
    (stored,) = put_and_group(index, [replace(REPRINT, title=title)])
    assert not stored.is_hidden
    assert not find_stand_ins(index, Exact("site", stored.site))


def test_an_excerpt_of_a_hidden_story_stays_out_of_searches(corrector, index):
    corrector.correct("hide", ORIGINAL.id)
    excerpt = replace(REPRINT, title="Odalys Merrowick in hospital", body=REPRINT.body.partition("She later")[0])
    put_and_group(index, [excerpt])
    assert not find_stand_ins(index, Exact("site", excerpt.site))


@pytest.mark.parametrize("is_found_later", [True, False])
def test_a_reprint_that_an_editor_shows_stays_shown_and_its_original_hidden(corrector, index, is_found_later):
    if not is_found_later:
        put_and_group(index, [REPRINT])
    corrector.correct("hide", ORIGINAL.id)
    put_and_group(index, [REPRINT])
    assert corrector.correct("show", REPRINT.id).text == "Showed a story again"
    put_and_group(index, [replace(REPRINT, title=f"{REPRINT.title}!", fetched=NOON + 3 * HOUR)])
    assert list_hidden(index, ORIGINAL, REPRINT) == [ORIGINAL.id]
    assert find_stand_ins(index, Exact("site", REPRINT.site)) == (REPRINT.id,)


def test_showing_one_reprint_leaves_the_others_hidden(corrector, index):
    later = make_report(HOSPITAL, 4, "bay")
    corrector.correct("hide", ORIGINAL.id)
    put_and_group(index, [REPRINT])
    corrector.correct("show", REPRINT.id)
    put_and_group(index, [later])
    assert list_hidden(index, ORIGINAL, REPRINT, later) == [ORIGINAL.id, later.id]


def test_a_shown_reprint_can_be_hidden_and_shown_again(corrector, index):
    corrector.correct("hide", ORIGINAL.id)
    put_and_group(index, [REPRINT])
    corrector.correct("show", REPRINT.id)
    corrector.correct("hide", REPRINT.id)
    assert list_hidden(index, ORIGINAL, REPRINT) == [ORIGINAL.id, REPRINT.id]
    corrector.correct("show", REPRINT.id)
    assert list_hidden(index, ORIGINAL, REPRINT) == [ORIGINAL.id]


def test_showing_the_original_shows_its_reprints(corrector, index):
    corrector.correct("hide", ORIGINAL.id)
    put_and_group(index, [REPRINT])
    assert corrector.correct("show", ORIGINAL.id).undone
    assert list_hidden(index, ORIGINAL, REPRINT) == []


def test_an_original_that_took_the_place_of_a_hidden_reprint_stays_hidden(corrector, index):
    corrector.correct("hide", ORIGINAL.id)
    linking = replace(ORIGINAL, original_url=REPRINT.canonical_url, body=f"{ORIGINAL.body} Via Port.")
    put_and_group(index, [replace(linking, text_hash="linking", fetched=NOON + HOUR)])
    put_and_group(index, [REPRINT])
    assert index.get([ORIGINAL.id])[0].duplicate_of == REPRINT.id
    corrector.correct("show", ORIGINAL.id)
    assert list_hidden(index, ORIGINAL, REPRINT) == [REPRINT.id]


def test_hiding_only_a_copy_never_reaches_an_original(corrector, index):
    put_and_group(index, [REPRINT])
    corrector.correct("hide", REPRINT.id)
    earliest = replace(make_report(HOSPITAL, 5, "bay"), published=NOON - HOUR, published_precision="minute")
    put_and_group(index, [earliest])
    assert not any(story.is_hidden for story in index.get([ORIGINAL.id, earliest.id]))
