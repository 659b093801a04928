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


@pytest.mark.parametrize("printed", ["Orrery & Wendle Lead Singer", "Orrery & Wendle's", "Orrery and Wendle Singer"])
def test_a_headline_that_singles_out_a_member_is_her_news_alone(printed):
    tagging = build_tagger("Orrery & Wendle").tag(f"{printed} Tamsin Orrery Dies at 80", "She was at home.", "en")
    assert [mention.person for mention in tagging.mentions] == ["orrery-wendle", "tamsin-orrery"]


@pytest.mark.parametrize(
    ("title", "is_tagged"),
    [
        ("Tamsin Orrery of Orrery & Wendle weds", False),
        ("Tamsin Orrery announces Orrery & Wendle split", True),
        ("Orrery & Wendle arrested after brawl, Tamsin Orrery says", True),
    ],
)
def test_the_other_member_keeps_the_news_of_the_whole_duo(title, is_tagged):
    assert ("caspar-wendle" in list_roles(build_tagger("Orrery & Wendle"), title, "")) == is_tagged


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


def test_two_first_names_that_are_also_a_duo_leave_people_their_roles():
    tagger = build_tagger("Tamsin & Caspar", members=())
    roles = list_roles(tagger, "Tamsin and Caspar step out", "Tamsin Orrery and Caspar Wendle were seen in Ely.")
    assert roles == {"tamsin-caspar": "about", "tamsin-orrery": "about", "caspar-wendle": "about"}


def test_a_duo_and_its_members_are_counted_once_for_each_mention():
    tagging = build_tagger("Orrery & Wendle").tag("A tour", "Fans of Orrery and Wendle love their album.", "en")
    assert sorted(mention.person for mention in tagging.mentions) == ["caspar-wendle", "orrery-wendle", "tamsin-orrery"]


@pytest.mark.parametrize("names", ["Sam Orrery and Wendle Jones", "Sam Orrery and Tom Wendle"])
def test_two_strangers_with_the_names_of_a_duo_are_not_the_duo(names):
    tagger = build_tagger("Orrery & Wendle")
    assert list_roles(tagger, "Orrery and Wendle sued", f"Lawyers {names} were sued by a client.") == {}
    assert "orrery-wendle" in list_roles(tagger, "Orrery and Wendle sued", f"{names} were sued over an album.")
    assert "orrery-wendle" in list_roles(tagger, "Orrery and Wendle sued", f"The duo were sued, said {names}.")


@pytest.mark.parametrize("members", [(), ("tamsin-orrery", "caspar-wendle")])
def test_the_full_names_of_its_members_leave_a_duo_its_story(members):
    tagger = build_tagger("Orrery & Wendle", members=members)
    assert "orrery-wendle" in list_roles(tagger, "Orrery and Wendle sued", "Tamsin Orrery and Caspar Wendle owe rent.")
