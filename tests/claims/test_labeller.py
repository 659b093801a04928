"""Invented stories and their labels."""

import json
from pathlib import Path
from unittest.mock import Mock

import pytest

from aggregator.attribution import Attributor
from aggregator.claims import label_text
from aggregator.claims.quotable import MAX_BODY_CHARS, MAX_SENTENCE_CHARS
from aggregator.model import Claim, Evidence
from tests.support.effort import measure_effort

# Written and labelled by a model, in the manner of many outlets: {title, text, status, basis, denied}.
STORIES = [json.loads(line) for line in Path(__file__).with_name("stories.jsonl").read_text("utf-8").splitlines()]
MAX_EFFORT = 80  # the slowest case measured 16


def get_label(title: str, body: str = "") -> str | None:
    evidence, _ = label_text(title, body)
    return evidence.label if evidence else None


@pytest.mark.parametrize(
    ("title", "body", "label", "status"),
    [
        ("Ida Umber buys a ferry", "“She loves that boat,” an insider told Glimmer.", "unnamed_source", "rumour"),
        ("Ida Umber buys a ferry, friends say", "", "unnamed_source", "rumour"),
        ("Ida Umber buys a ferry", "Ida Umber wanted a ferry for years, we’re told.", "unnamed_source", "rumour"),
        ("Ida Umber reportedly buys a ferry", "", "reportedly", "rumour"),
        ("Ida Umber buys a ferry: report", "", "reportedly", "rumour"),
        ("Ida Umber buys a ferry", "Ida Umber is said to have bought a ferry.", "reportedly", "rumour"),
        ("Ida Umber denies buying a ferry", "", "denial", "denied"),
        ("Ida Umber shuts down ferry rumours", "", "denial", "denied"),
        ("Ida Umber reportedly buys a ferry", "“It is not true!” Ida’s rep told Glimmer.", "denial", "denied"),
        ("Otto Vane accused of fraud", "He denied the allegations on Monday.", "denial", "denied"),
        ("Ida Umber says she is buying a ferry", "", "on_record", "confirmed"),
        ("Ida Umber buys a ferry", "Ida Umber announced that she has bought a ferry.", "on_record", "confirmed"),
        ("Ida Umber on leaving the stage: ‘I was tired’", "", "on_record", "confirmed"),
        ("Ida Umber wears red as she admits to stage fright", "", "on_record", "confirmed"),
        ("Otto Vane Murdered His Gardener", "Otto Vane murdered his gardener last spring.", "allegation", None),
        ("Otto Vane hit with new lawsuit", "“He is furious,” a source said.", "allegation", None),
        ("Ida Umber says Otto Vane assaulted her", "", "allegation", None),
    ],
)
def test_a_label_has_its_status(title: str, body: str, label: str, status: str | None) -> None:
    assert get_label(title, body) == label
    assert label_text(title, body)[1].status == status


@pytest.mark.parametrize(
    ("title", "body"),
    [
        ("Ida Umber is pregnant", ""),
        ("Ida Umber spotted at the harbour", "“She looked happy,” an onlooker said."),
        ("Toxicology report reveals cause of death", ""),
        ("Expert says Ida Umber is unhappy", ""),
        ("Ida Umber reveals first photos of her ferry", ""),
        ("Ida Umber says Otto Vane locked her out", ""),
        ("Ida Umber says Otto Vane was hard to work with", ""),
        ("Ida Umber confirms romance in music video", ""),
        ("Ida Umber family speak out about the ferry", ""),
        ("Ida Umber speaks out", "She is the latest victim of Otto Vane."),
        ("Otto Vane reportedly slapped a waiter", ""),
        ("Otto Vane denied bail", ""),
        ("Judge denies Otto Vane a new trial", ""),
        ("Ida Umber does not deny ferry rumours", ""),
        ("Ida Umber seemingly shuts down ferry rumours", ""),
        ("Ida Umber wins a prize after she denies ferry rumours", ""),
        ("Ida Umber wins a prize", "It rained all night. She denied the claims about a ferry last year."),
        ("Otto Vane found guilty after being charged with fraud", ""),
        ("Murdered singer’s family holds a vigil", ""),
        ("Harbour Lights recap: the captain is accused of fraud", ""),
        ("Ida Umber buys a ferry", "A source told Glimmer that the price was"),
        ("", ""),
    ],
)
def test_no_label_without_a_sentence_that_justifies_it(title: str, body: str) -> None:
    assert label_text(title, body) == (None, Claim(None, "none"))


def test_a_statement_by_the_accusers_lawyer_is_not_a_denial() -> None:
    assert (
        get_label("Otto Vane sued by his driver", "“He will not stay silent,” the driver’s lawyer said.")
        == "allegation"
    )


@pytest.mark.parametrize(
    ("title", "speaker"),
    [
        ("Ida Umber, 41, says she is tired", "Ida Umber"),
        ("Ida Umber’s rep denies ferry rumours", "Ida Umber’s rep"),
        ("Ida Marrowly says she is tired", "Ida Marrowly"),
        ("Tearful Ida Umber says she is tired", ""),
        ("Ida Umber’s sister Zora Quill says she is tired", ""),
    ],
)
def test_a_speaker_is_named_only_if_the_subject_is_a_name(title: str, speaker: str) -> None:
    evidence, _ = label_text(title, "")
    assert evidence
    assert evidence.speaker == speaker


def test_a_quotation_of_several_sentences_stays_with_its_source() -> None:
    sentence = "“It is over. She has left,” a source told E! News."
    body = f"It rained.\n\n{sentence} Nobody knows more."
    evidence, claim = label_text("Ida Umber leaves", body)
    assert evidence == Evidence("unnamed_source", sentence, "body")
    assert claim.evidence
    assert body[claim.evidence.start : claim.evidence.end] == sentence


def test_a_sentence_that_is_too_long_to_show_gives_no_label() -> None:
    assert get_label("Ida Umber leaves", f"A source said that it was {'very ' * MAX_SENTENCE_CHARS}sad.") is None


def test_the_evidence_is_quoted_verbatim_and_contains_its_speaker() -> None:
    labelled = [(story, label_text(story["title"], story["text"])[0]) for story in STORIES]
    assert sum(evidence is not None for _, evidence in labelled) >= len(STORIES) / 3
    for story, evidence in labelled:
        if evidence:
            assert evidence.sentence in story["title" if evidence.field == "title" else "text"]
            assert evidence.speaker in evidence.sentence


def test_no_rumour_or_denied_claim_is_on_the_record() -> None:
    unconfirmed = [story for story in STORIES if story["status"] in ("rumour", "denied")]
    assert [story["title"] for story in unconfirmed if get_label(story["title"], story["text"]) == "on_record"] == []


@pytest.mark.slow
@pytest.mark.parametrize(
    "text",
    ["‘ ", "said ", "a.", "“no ", "A denies ", "\n", "'s ", "\ud800", "a source of ", "İ, who ", "Rep says no. "],
)
def test_repetitive_text_takes_bounded_time(text: str) -> None:
    assert measure_effort(lambda: label_text(text * 50_000, text * 50_000)) < MAX_EFFORT


def test_only_the_start_of_a_long_body_is_searched_for_credits(monkeypatch: pytest.MonkeyPatch) -> None:
    find_credits = Mock(return_value=())
    monkeypatch.setattr(Attributor, "attributions", find_credits)
    label_text("Ida Umber buys a ferry", "The ferry waits for the tide. " * 300)
    _, body = find_credits.call_args.args
    assert len(body) == MAX_BODY_CHARS
