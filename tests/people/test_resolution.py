"""Resolving names in invented stories to invented people."""

from collections.abc import Callable

import pytest

from aggregator.people import Gazetteer, Tagger
from tests.support.gazetteer_entries import make_entry

TagIds = Callable[..., set[str]]


@pytest.mark.parametrize(
    ("title", "body", "expected"),
    [
        ("Zelda Quarrymoor’s garden", "", {"zelda-quarrymoor"}),
        ("ZELDA QUARRYMOOR OPENS A SHOP", "", {"zelda-quarrymoor"}),
        ("zelda quarrymoor opens a shop", "", {"zelda-quarrymoor"}),
        ("Quarrymoor paints", "Zelda Quarrymoor, 43, paints. Quarrymoor likes blue.", {"zelda-quarrymoor"}),
        ("Zelda on paint", "The film star Zelda Quarrymoor paints.", {"zelda-quarrymoor"}),
        ("Zelorlo at home", "", {"zelda-quarrymoor", "orlo-vantongeren"}),
        ("Zelda and Orlo at home", "", {"zelda-quarrymoor", "orlo-vantongeren"}),
        ("Zelda & Orlo at home", "", {"zelda-quarrymoor", "orlo-vantongeren"}),
        ("", "We met Zelda and Ibbie Quarrymoor.", {"zelda-quarrymoor", "ib"}),
        ("", "We met Tavish, Zelda & Ibbie Quarrymoor.", {"tavish", "zelda-quarrymoor", "ib"}),
        ("", "We met Tavish, Zelda, and Ibbie Quarrymoor.", {"tavish", "zelda-quarrymoor", "ib"}),
        ("", "Zelda Quarrymoor and her husband Orlo came.", {"zelda-quarrymoor", "orlo-vantongeren"}),
        ("", "Zelda Quarrymoor and her husband, Orly, came.", {"zelda-quarrymoor", "orlo-vantongeren"}),
        ("", "Nim de la Crux left. De la Crux was late.", {"nim-de-la-crux"}),
        ("", "Prince Aldous came. Aldous waved.", {"prince-aldous"}),
        ("", "Aldous, Duke of Marrow, came.", {"prince-aldous"}),
        ("Kitt is back", "", {"kitt-brasher"}),
    ],
)
def test_named_people_are_found(tag_ids: TagIds, title: str, body: str, expected: set[str]) -> None:
    assert tag_ids(title, body) == expected


@pytest.mark.parametrize(
    ("title", "body", "person_id"),
    [
        ("", "The Zelda Quarrymoor Bridge opened.", "zelda-quarrymoor"),
        ("", "The Jane Oddlestone Foundation gave money.", "jane-oddlestone"),
        ("", "She bought a Pell Anvers handbag.", "pell-anvers"),
        ("", "She came wearing Pell Anvers.", "pell-anvers"),
        ("", 'The film "Jane Oddlestone" is long.', "jane-oddlestone"),
        ("", "jane oddlestone stood there, said Mr Smith of Leeds.", "jane-oddlestone"),
        ("", "Jane Oddlestone-Marsh was there.", "jane-oddlestone"),
        ("", "A floor of Marble was laid.", "marble"),
        ("Marble floors are back", "", "marble"),
        ("", "Kitt is back with a new book.", "kitt-brasher"),
        ("Walter Quarrymoor is back", "", "zelda-quarrymoor"),
        ("", "Sam Twinner came by bus.", "sam-twinner-actor"),
        ("", "Orly came late.", "orlo-vantongeren"),
    ],
)
def test_a_name_in_a_misleading_context_is_not_tagged(tag_ids: TagIds, title: str, body: str, person_id: str) -> None:
    assert person_id not in tag_ids(title, body)


def test_the_surname_of_a_stranger_is_rejected_with_a_reason(tagger: Tagger) -> None:
    tagging = tagger.tag("", "Zelda Quarrymoor met Walter Quarrymoor there. The Quarrymoor Museum is shut.")
    assert [(mention.text, mention.rule) for mention in tagging.mentions] == [("Zelda Quarrymoor", "full name")]
    assert [rejected.why for rejected in tagging.rejected] == ["somebody else's name", "a place or an institution"]


def test_the_first_name_of_a_stranger_is_rejected(tagger: Tagger) -> None:
    tagging = tagger.tag("", "Zelda Quarrymoor met Zelda Marsh there.")
    assert [rejected.text for rejected in tagging.rejected] == ["Zelda"]


def test_a_surname_alias_after_an_unknown_first_name_is_not_tagged() -> None:
    tagger = Tagger(Gazetteer.of([make_entry("Orlo Vantongeren", "Vantongeren")]))
    assert len(tagger.tag("", "They saw films by Vantongeren there.").people) == 1
    assert not tagger.tag("", "They saw films by Grumboldo Vantongeren there.").people


def test_a_surname_hyphenated_to_an_unknown_name_is_not_tagged(tagger: Tagger) -> None:
    body = "Ida Quarrymoor-Sambelu spoke. Her aunt is Zelda Quarrymoor. Quarrymoor-Sambelu left."
    assert [mention.text for mention in tagger.tag("", body).mentions] == ["Zelda Quarrymoor"]
    body = "Zelda Quarrymoor met Jane Oddlestone. The Quarrymoor-Oddlestone talks went well."
    assert [mention.text for mention in tagger.tag("", body).mentions][2:] == ["Quarrymoor"]


def test_a_strangers_first_name_is_rejected_in_a_heading_too(tag_ids: TagIds) -> None:
    quotation = "“It was a long day for all of us, and we are glad that it is over,” said the advocate Zeq Mbelu."
    assert tag_ids("", f"{quotation}\n\n— Advocate Zeq Mbelu\n\nThe court will sit again.") == set()
    assert tag_ids("", "Zeq Wins Again\n\nThe crowd was glad, as everybody told the press.") == {"zelda-quarrymoor"}


def test_a_first_name_after_a_title_is_read_with_the_following_surname(shipped_tagger: Tagger) -> None:
    def tag_names(body: str) -> list[str]:
        return [person.name for person in shipped_tagger.tag("", body).people]

    assert tag_names("The examiner Dr. Laura Sambelu spoke on Saturday.") == []
    assert tag_names("China's President Xi Jinping spoke on Saturday.") == ["Xi Jinping"]
    assert tag_names("They came with Princess Diana Frances in a car.") == ["Princess Diana"]


def test_a_famous_surname_is_tagged_unless_someone_else_in_the_story_has_it(tag_ids: TagIds) -> None:
    assert tag_ids("", "The crowd at the harbour cheered Falkenrath on Monday.") == {"ondine-falkenrath"}
    assert tag_ids("", "The baker Ida Falkenrath came. The crowd cheered Falkenrath on Monday.") == set()
    assert tag_ids("", "The crowd cheered at Falkenrath Bridge.") == set()


def test_a_common_first_name_of_a_relative_needs_a_kinship_word(tag_ids: TagIds) -> None:
    assert tag_ids("", "Jane Oddlestone and her brother, Peter, came.") == {"jane-oddlestone", "peter-oddlestone"}
    assert tag_ids("", "Jane Oddlestone met her brother there; later Peter came.") == {"jane-oddlestone"}
    assert tag_ids("", "Jane Oddlestone spoke to Peter.") == {"jane-oddlestone"}
    assert tag_ids("", "Jane Oddlestone and her brother Peter Marsh came.") == {"jane-oddlestone"}


def test_a_first_name_shared_by_two_relatives_is_not_tagged(tag_ids: TagIds) -> None:
    assert tag_ids("", "Jed Oddlestone and his son Peter came.") == {"jed"}


def test_a_first_name_paired_with_a_strangers_full_name_is_not_tagged(tagger: Tagger) -> None:
    tagging = tagger.tag("", "Zelda Quarrymoor came. The architects Zelda and Walter Marsh built the hall.")
    assert len(tagging.mentions) == 1
    tagging = tagger.tag("", "Zelda Quarrymoor came. Then Zelda and Jane Oddlestone left.")
    assert len(tagging.mentions) == 3


def test_a_contraction_is_not_a_short_form() -> None:
    tagger = Tagger(Gazetteer.of([make_entry("Donald Quarrymoor", fame=3)]))
    assert len(tagger.tag("", "Donald Quarrymoor waved. “Don’t go,” said Don.").mentions) == 2


def test_a_lower_case_short_form_is_not_a_name(tagger: Tagger) -> None:
    tagging = tagger.tag("", "Swift Lake came. It was a swift walk round the lake.")
    assert [mention.text for mention in tagging.mentions] == ["Swift Lake"]


def test_a_short_form_that_is_an_ordinary_word_is_rejected_in_a_headline(tagger: Tagger) -> None:
    tagging = tagger.tag("Nurses Welcome The Swift Return Of Spring", "Swift Lake came. We met Swift Lake.")
    assert {mention.field for mention in tagging.mentions} == {"body"}
    assert "an ordinary word" in {rejected.why for rejected in tagging.rejected}


@pytest.mark.parametrize(
    ("body", "why"),
    [
        ("Zelda Quarrymoor came to see the Grand Quarrymoor Baths.", "part of a longer name"),
        ("Zelda Quarrymoor paid for Zelda Park.", "a place or an institution"),
        ("Pell Anvers came. She wore Pell Anvers jeans.", "a brand"),
        ("A song by bands like marble.", "not capitalised"),
    ],
)
def test_a_rejected_name_has_a_reason(tagger: Tagger, body: str, why: str) -> None:
    assert why in {rejected.why for rejected in tagger.tag("", body).rejected}


def test_a_surname_after_an_unknown_first_name_in_a_headline_is_not_tagged(tagger: Tagger) -> None:
    assert tagger.tag("Big day as Grumbold Quarrymoor wins the cup for his town", "").people == ()


@pytest.mark.parametrize(
    "title", ["Zelda Freeman Opens Shop", "Masks stolen from Zelda hospital", "Rendi-Quarrymoor wins"]
)
def test_a_name_that_is_part_of_another_name_in_a_headline_is_not_tagged(tag_ids: TagIds, title: str) -> None:
    assert tag_ids(title) == set()


@pytest.mark.parametrize("title", ["Zelda Debuts New Song", "Why Zelda Is Back", "ZELDA SINGS", "Quarrymoor Is Back"])
def test_a_first_name_or_surname_alone_is_not_tagged(tag_ids: TagIds, title: str) -> None:
    assert tag_ids(title) == set()


def test_a_story_alias_is_tagged_once_the_story_has_the_full_name(tagger: Tagger) -> None:
    tagging = tagger.tag("", "Orlo Vantongeren came. Orly waved.")
    assert [mention.text for mention in tagging.mentions] == ["Orlo Vantongeren", "Orly"]


def test_an_ordinary_word_is_tagged_near_words_of_its_topic(tag_ids: TagIds) -> None:
    assert tag_ids("", "The singer Marble released a new album.") == {"marble"}


def test_an_ordinary_word_is_tagged_near_a_linked_person(tag_ids: TagIds) -> None:
    assert tag_ids("", "Orlo Vantongeren met Marble again.") == {"orlo-vantongeren", "marble"}


def test_a_common_first_name_needs_two_words_of_its_topic_and_no_other_name_beside_it(tag_ids: TagIds) -> None:
    assert tag_ids("", "At the palace Edwin met the duchess.") == {"prince-edwin"}
    assert tag_ids("", "At the palace Edwin met the gardener.") == set()
    assert tag_ids("", "At the palace Edwin Smith met the duchess.") == set()
    assert tag_ids("", "Long ago King Edwin left the throne and the palace.") == set()


def test_namesakes_are_distinguished_by_topic(tag_ids: TagIds) -> None:
    assert tag_ids("", "Sam Twinner sang a song at the concert.") == {"sam-twinner-singer"}
    assert tag_ids("", "Sam Twinner is in a film by a young director.") == {"sam-twinner-actor"}


def test_a_family_name_refers_to_the_members_in_the_story(tagger: Tagger) -> None:
    tagging = tagger.tag("", "Zelda Quarrymoor and Ibbie Quarrymoor came. The Quarrymoors left.")
    family = {mention.person for mention in tagging.mentions if mention.text == "Quarrymoors"}
    assert family == {"zelda-quarrymoor", "ib"}


def test_a_shared_surname_refers_to_the_person_named_last(tagger: Tagger) -> None:
    tagging = tagger.tag("", "Zelda Quarrymoor came. Ibbie Quarrymoor sat. Quarrymoor smiled.")
    assert tagging.mentions[-1].person == "ib"


def test_a_shared_surname_in_the_title_refers_to_the_person_named_most(tagger: Tagger) -> None:
    tagging = tagger.tag("Quarrymoor wins", "Ibbie Quarrymoor came. Zelda Quarrymoor won. Zelda Quarrymoor wept.")
    assert tagging.mentions[0].person == "zelda-quarrymoor"


def test_a_surname_alone_is_not_tagged_without_the_full_name(tag_ids: TagIds) -> None:
    assert tag_ids("Quarrymoor wins", "It was a good day for the club.") == set()


def test_a_surname_hyphenated_with_the_spouses_is_tagged(tag_ids: TagIds) -> None:
    assert tag_ids("", "Zelda Quarrymoor-Vantongeren sang.") == {"zelda-quarrymoor"}
    assert tag_ids("", "Zelda Quarrymoor-Lindgarth sang.") == set()


def test_a_name_followed_by_no_relation_is_not_tagged(tag_ids: TagIds) -> None:
    assert tag_ids("", "Jane Oddlestone, no relation to the actress, runs a bakery.") == set()


def test_the_shipped_gazetteer_tags_a_factual_story(shipped_tagger: Tagger) -> None:
    title = "Swift ends tour in Vancouver"
    body = "Taylor Swift ended her tour in December 2024.\n\nSwift, 34, thanked the band. Fans of Ed Sheeran came too."
    tagging = shipped_tagger.tag(title, body)
    assert [(person.name, person.role) for person in tagging.people] == [
        ("Taylor Swift", "about"),
        ("Ed Sheeran", "mention"),
    ]
