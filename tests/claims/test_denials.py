"""Denials in headlines and in the sentences after an accusation, and words that only look like a claim's label."""

import pytest

from aggregator.claims import label_text

ACCUSATION = "Otto Vane accused of cheating his gardener"


def get_label(title: str, body: str = "") -> str | None:
    evidence, _ = label_text(title, body)
    return evidence.label if evidence else None


@pytest.mark.parametrize(
    "title",
    [
        "Ida Umber Thanks Her Crew, Denies Ferry Rumors",
        "Ida Umber Responds To Critics & Denies Selling The Ferry",
        "Ida Umber Posts Video Denying Ferry Rumors",
        "Ida Umber Speaks Out, Calls Ferry Claims 'Baseless'",
        "Otto Vane Tried To Sell Ferry Before Split, He Denies",
        "Otto Vane Says His Ex Took The Ferry, Ex Denies It",
        "Otto Vane Pleads Not Guilty To Fraud",
        "Otto Vane's Friend Denies Sinking The Ferry",
        "Ida Umber and Otto Vane Deny Split",
        "Ida Umber forced to deny split",
    ],
)
def test_a_headline_reports_a_denial(title: str) -> None:
    assert get_label(title) == "denial"


@pytest.mark.parametrize(
    "title",
    [
        "Radio Host Otto Deny Dies at 80",
        "Radio Legend James Deny Dies at 80",
        "Otto Vane Denied Restraining Order Against Neighbor",
        "Otto Vane Denied Parking Permit",
        "Judge Denies Otto Vane's Restraining Order",
        "Judge Denies Restraining Order Against Otto Vane",
        "Judge Scolds Otto Vane, Denies Delay",
        "Otto Vane Asks For Delay, Judge Denies It",
        "Otto Vane Sells Ferry, Source Denies It",
        "Otto Vane doesn't deny selling the ferry",
    ],
)
def test_a_refusal_a_surname_or_an_unnamed_source_is_not_a_denial(title: str) -> None:
    assert get_label(title) != "denial"


@pytest.mark.parametrize(
    "sentence",
    [
        "Vane's attorney called the claims 'utterly false' on Monday.",
        "A lawyer for Vane said the allegations were untrue.",
        "The actor has described the lawsuit as baseless.",
        "Vane has pleaded not guilty.",
        "He strongly denies the charges.",
    ],
)
def test_a_denial_after_an_accusation_is_used_as_the_evidence(sentence: str) -> None:
    evidence, _ = label_text(ACCUSATION, f"{sentence} The gardener went to court last week.")
    assert evidence.label == "denial"
    assert evidence.sentence == sentence


@pytest.mark.parametrize("body", ["His sister denied the claims.", "Vane has denied the allegations, which were..."])
def test_an_accusation_has_no_label_if_its_denial_cannot_be_shown(body: str) -> None:
    assert get_label(ACCUSATION, body) is None


@pytest.mark.parametrize(
    "title",
    [
        "Ida Umber and Otto Vane Exchange Vows on a Ferry",
        "Ida Umber's Rumored Soap Costs $4, Reviewers Say",
        "Ida Umber Opens Up About Split While Touring In New Song",
    ],
)
def test_a_noun_a_reviewer_or_a_song_is_not_labelled_on_the_record(title: str) -> None:
    assert get_label(title) is None


def test_a_spokesperson_who_confirms_the_news_denies_nothing() -> None:
    body = "An insider says that the deal runs for years. A spokesperson confirmed the deal, but would not discuss it."
    assert get_label("Ida Umber signs new deal with Harbour Pictures", body) != "denial"
