"""The capitals of a name of ordinary words show whether it means a project's own band."""

import pytest

from tests.support.own_bands import build_tagger, list_roles

TAGGER = build_tagger("Open Water")
FILLER = "It rained all day. " * 30


@pytest.mark.parametrize(
    ("title", "body"),
    [
        ("Four friends part", "The four friends behind Open Water have gone their separate ways."),
        ("A driver sues", "Open Water owe him wages."),
        ("A driver sues", "Yesterday Open Water paid him."),
        ("A fair opens", f"{FILLER}Among the guests were Open Water."),
        ("A fair opens", f"{FILLER}\n\nThese came:\n\n- Al Fenn\n\n- Bo Reed\n\n- Open Water"),
        ("Tamsin Orrery buys a boat", "Orrery, who founded Open Water, paid in coins."),
        ("Open Water split after ten years", ""),
        ("Ruben Saltmarsh quits Open Water", "He has had enough."),
        ("Open Water Sued By Their Former Driver", "A driver wants his wages."),
        ("Exclusive: Open Water Sued By Driver", "A driver wants his wages."),
        ("Former Driver Sues Open Water", "He says that Open Water owe him wages."),
        ("Former Driver Sues Open Water Over Wages", ""),
        ("Drummer Of Open Water Dies At 61", "The band said that their drummer, who played on all three albums, died."),
        ("Tamsin Orrery Quits Open Water", "Tamsin Orrery has had enough."),
        ("Rockers Open Water Announce Split", "The band said that their tour and album are off."),
        ("Label Drops Open Water", "Their third album sold badly, and so did the tour and its songs."),
        ("Why Open Water Fans Love The New Album", ""),
        ("Former Open Water Drummer Dies At 54", "He died at his home on Sunday, his family said."),
        ("Fan Dies At An Open Water Concert In Ely", "A man collapsed on Friday night."),
        ("Friday Guide: New Music From Open Water, Al Fenn And More", "These are the releases of the week."),
        ("Al Fenn And Open Water Smash A Record", "Their song tops the charts, and so does the album."),
        ("Tamsin Orrery Unfollows Open Water Over Wages", ""),
    ],
)
def test_the_band_is_tagged(title, body):
    assert "open-water" in list_roles(TAGGER, title, body)


@pytest.mark.parametrize(
    ("title", "body"),
    [
        ("Lake gets a lifeguard", "The Skerry Open Water Swimming Club has paid for one."),
        ("Lake gets a lifeguard", "She won the Skerry Open Water last year."),
        ("Lake gets a lifeguard", "Open water is cold."),
        ("Open Water Swimming Is The Craze Of The Year", "Open water swimming is said to improve sleep."),
        ("Open Water Swimming Club Gets A Grant", "The Open Water Swimming Club will buy a boat."),
        ("Singer Dives Into Open Water In New Music Video", "The song is from his new album."),
        ("Why Open Water Swimming Is The Craze Of The Year", ""),
        ("Man Drowns In Open Water Near Pier", "He was found on Monday."),
        ("Swimmers Brave Open Water", "It was cold."),
        ("Lost On The Open Water For Days", ""),
        ("Swimmer Sets An Open Water Record", "She trains to the songs of her favourite album."),
        ("Man Found Dead In Malibu Open Water", ""),
    ],
)
def test_ordinary_words_and_longer_names_are_not_the_band(title, body):
    assert list_roles(TAGGER, title, body) == {}


@pytest.mark.parametrize("title", ["Open Day At The Fair", "Fair Runs Short Of Fresh Water"])
def test_one_word_of_the_name_makes_no_subject_of_a_passing_mention(title):
    assert list_roles(TAGGER, title, f"{FILLER}Among the guests were Open Water.") == {"open-water": "mention"}


def test_a_condition_that_the_user_wrote_needs_words_about_music():
    tagger = build_tagger("Open Water", "Open Water {music}")
    assert list_roles(tagger, "Four friends part", "The friends behind Open Water have parted.") == {}
    assert list_roles(tagger, "A fair opens", f"{FILLER}The album of Open Water was on sale.") == {}
    assert list_roles(tagger, "A record", "The album of Open Water is out.") == {"open-water": "mention"}


def test_a_name_of_one_word_needs_words_about_music():
    assert list_roles(build_tagger("Lighthouse"), "Four friends part", "The friends behind Lighthouse parted.") == {}
