"""Recognising people, couples and groups in a query."""

import pytest

from aggregator.people import Gazetteer
from aggregator.people.gazetteer.entry import Entry
from aggregator.search.names.name_recognition import NameMatch, NameRecogniser


def summarise(matches: tuple[NameMatch, ...]) -> list[tuple[str, str, bool]]:
    return [(match.text, " ".join(match.people), match.is_sure) for match in matches]


@pytest.mark.parametrize(
    ("query", "text", "people", "kind"),
    [
        ("zora quill divorce", "zora quill", "zora-quill", "person"),
        ("ZQ", "ZQ", "zora-quill", "person"),
        ("Zora Quill’s gown", "Zora Quill", "zora-quill", "person"),
        ("gown of zóra quill", "zóra quill", "zora-quill", "person"),
        ("milo thorn", "milo thorn", "milo-vance", "person"),
        ("the duchess of ober", "duchess of ober", "ada-thornby", "person"),
        ("quill", "quill", "zora-quill", "person"),
        ("ziloquill", "ziloquill", "zora-quill milo-vance", "couple"),
        ("milo and zora", "milo and zora", "milo-vance zora-quill", "couple"),
        ("the ambroses", "the ambroses", "kit-ambrose lia-ambrose", "group"),
        ("ambroses", "ambroses", "kit-ambrose lia-ambrose", "group"),
        ("rowan ellery", "rowan ellery", "rowan-ellery-actor rowan-ellery-singer", "person"),
    ],
)
def test_people_couples_and_groups_are_recognised_by_any_alias(
    recogniser: NameRecogniser, query: str, text: str, people: str, kind: str
) -> None:
    (match,) = recogniser.find_names(query.split())
    assert match.text == text
    assert " ".join(match.people) == people
    assert match.kind == kind
    assert match.is_sure is True
    assert match.meant == ""
    assert " ".join(query.split()[match.start : match.end]).startswith(text)


@pytest.mark.parametrize("query", ["", "divorce", "the of", "milo vance stadium", "ada", "_ ' ’s", "divorce _"])
def test_other_words_are_not_recognised_as_names(recogniser: NameRecogniser, query: str) -> None:
    assert recogniser.find_names(query.split()) == ()


def test_a_full_name_wins_over_a_pair_of_first_names(recogniser: NameRecogniser) -> None:
    assert summarise(recogniser.find_names(["zora", "milo", "vance"])) == [
        ("zora", "zora-quill", True),
        ("milo vance", "milo-vance", True),
    ]
    assert summarise(recogniser.find_names(["zora", "milo"])) == [("zora milo", "zora-quill milo-vance", True)]


@pytest.mark.parametrize(
    ("query", "is_sure"),
    [
        ("quill", True),
        ("quill divorce", True),
        ("divorce quill", True),
        ("linda quill", False),
        ("selena", True),
        ("selena divorce", True),
        ("selena and tim", True),
        ("selena zappetini", False),
    ],
)
def test_a_partial_name_is_certain_unless_it_is_part_of_another_name(
    recogniser: NameRecogniser, query: str, is_sure: bool
) -> None:
    assert [match.is_sure for match in recogniser.find_names(query.split())] == [is_sure]


def test_a_group_named_by_common_words_is_uncertain_without_its_article(recogniser: NameRecogniser) -> None:
    assert summarise(recogniser.find_names(["office", "divorce"])) == [("office", "kit-ambrose ada-thornby", False)]
    assert summarise(recogniser.find_names(["the", "office"])) == [("the office", "kit-ambrose ada-thornby", True)]


def test_two_names_with_the_same_topic_make_each_other_certain(recogniser: NameRecogniser) -> None:
    assert summarise(recogniser.find_names(["storm", "flicker", "feud"])) == [
        ("storm", "storm", True),
        ("flicker", "flicker", True),
    ]


@pytest.mark.parametrize(
    ("query", "is_sure"),
    [("storm", True), ("the storm", True), ("storm album", True), ("storm in the mill", False), ("mill storm", False)],
)
def test_a_name_that_is_also_a_word_depends_on_its_context(
    recogniser: NameRecogniser, query: str, is_sure: bool
) -> None:
    assert summarise(recogniser.find_names(query.split())) == [("storm", "storm", is_sure)]


@pytest.mark.parametrize(
    ("query", "people", "correction"),
    [
        ("zora qiull", "zora-quill", "Zora Quill"),
        ("zorra quil gown", "zora-quill", "Zora Quill"),
        ("quilly", "zora-quill", ""),
        ("ziloquil", "zora-quill milo-vance", "ziloquill"),
        ("adathornby", "ada-thornby", "Ada Thornby"),
        ("zora quel", "zora-quill", "Zora Quill"),
        ("flickar", "flicker", "Flicker"),
        ("ada thornbey divorce", "ada-thornby", "Ada Thornby"),
    ],
)
def test_a_misspelt_name_is_corrected(recogniser: NameRecogniser, query: str, people: str, correction: str) -> None:
    (match,) = recogniser.find_misspelt_names(query.split(), lambda word: False)
    assert " ".join(match.people) == people
    assert match.meant == correction


def test_a_word_that_occurs_in_stories_is_not_corrected_to_a_name(recogniser: NameRecogniser) -> None:
    assert recogniser.find_misspelt_names(["ziloquil"], lambda word: True) == ()


@pytest.mark.parametrize("query", ["wedding", "zebra cull", "licker", "zora gown", "ada bakery"])
def test_words_unlike_any_name_are_not_corrected(recogniser: NameRecogniser, query: str) -> None:
    assert all(not match.meant for match in recogniser.find_misspelt_names(query.split(), lambda word: False))


def test_a_correctly_spelt_name_is_not_corrected(recogniser: NameRecogniser) -> None:
    matches = recogniser.find_misspelt_names(["milo", "vance", "and", "adda", "thornby"], lambda word: False)
    assert [(match.text, match.meant) for match in matches] == [("milo vance", ""), ("adda thornby", "Ada Thornby")]


def test_swapped_letters_that_give_another_real_name_are_not_corrected_if_a_story_has_it() -> None:
    recogniser = NameRecogniser(Gazetteer.of([Entry.of("kristen-ambrose", "Kristen Ambrose", (), fame=3)], [], [], []))

    def correct(text: str) -> list[str]:
        return [match.meant for match in recogniser.find_misspelt_names(text.split(), lambda _: True) if match.meant]

    assert correct("kirsten ambrose") == []
    assert correct("kristen amborse") == ["Kristen Ambrose"]
