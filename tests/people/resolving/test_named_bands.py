"""A project's band that is named after its members leaves them their stories."""

import pytest

from tests.support.own_bands import build_tagger, list_roles


@pytest.mark.parametrize(
    ("name", "printed"),
    [
        ("Tamsin Orrery and the Lanterns", "Tamsin Orrery and the Lanterns"),
        ("Tamsin Orrery and the Lanterns", "Tamsin Orrery & the Lanterns"),
        ("The Tamsin Orrery Band", "Tamsin Orrery Band"),
        ("Tamsin and the Lanterns", "Tamsin and the Lanterns"),
    ],
)
def test_the_band_and_the_member_whom_it_names_are_both_subjects(name, printed):
    roles = list_roles(build_tagger(name), f"{printed} cancel their tour", "Orrery has lost her voice.")
    assert roles == {name.lower().replace(" ", "-"): "about", "tamsin-orrery": "about"}


def test_a_duo_of_surnames_leaves_a_story_to_both_members():
    roles = list_roles(build_tagger("Orrery & Wendle"), "Orrery and Wendle to divorce", "They married in 2009.")
    assert roles == {"orrery-wendle": "about", "tamsin-orrery": "about", "caspar-wendle": "about"}


def test_a_surname_alone_is_the_member_and_not_the_duo():
    tagging = build_tagger("Orrery & Wendle").tag("Orrery & Wendle cancel a tour", "On Monday, Orrery fell ill.", "en")
    assert [mention.person for mention in tagging.mentions if mention.field == "body"] == ["tamsin-orrery"]


def test_the_member_is_tagged_where_the_band_is_rejected():
    tagger = build_tagger("Tamsin Orrery Band", "Tamsin Orrery Band {music}")
    assert list_roles(tagger, "Tamsin Orrery Band buy a bus", "It is red.") == {"tamsin-orrery": "about"}


def test_a_teaser_tags_neither():
    body = "The fair opened.\n\nRead more: Tamsin Orrery Band cancel a tour"
    assert list_roles(build_tagger("Tamsin Orrery Band"), "A fair", body) == {}


@pytest.mark.parametrize("name", ["Tamsin Orrery Band", "Orrery & Wendle"])
def test_a_band_without_listed_members_leaves_people_their_stories_too(name):
    roles = list_roles(build_tagger(name, members=()), f"{name} cancel a tour", "Tamsin Orrery has lost her voice.")
    assert roles["tamsin-orrery"] == "about"
