import pytest

from aggregator.search.names import NameMatch, NameRecogniser


def told(found: tuple[NameMatch, ...]) -> list[tuple[str, str, bool]]:
    return [(one.text, " ".join(one.people), one.is_sure) for one in found]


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
def test_people_are_named_by_any_alias_as_a_couple_and_as_a_group(
    names: NameRecogniser, query: str, text: str, people: str, kind: str
) -> None:
    (one,) = names.find_names(query.split())
    assert one.text == text
    assert " ".join(one.people) == people
    assert one.kind == kind
    assert one.is_sure is True
    assert one.meant == ""
    assert " ".join(query.split()[one.start : one.end]).startswith(text)


@pytest.mark.parametrize("query", ["", "divorce", "the of", "milo vance stadium", "ada", "_ ' ’s", "divorce _"])
def test_other_words_name_nobody(names: NameRecogniser, query: str) -> None:
    assert names.find_names(query.split()) == ()


def test_two_first_names_in_a_row_do_not_take_one_from_a_longer_name(names: NameRecogniser) -> None:
    assert told(names.find_names(["zora", "milo", "vance"])) == [
        ("zora", "zora-quill", True),
        ("milo vance", "milo-vance", True),
    ]
    assert told(names.find_names(["zora", "milo"])) == [("zora milo", "zora-quill milo-vance", True)]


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
def test_a_first_name_or_a_surname_is_sure_unless_it_is_a_part_of_a_longer_name(
    names: NameRecogniser, query: str, is_sure: bool
) -> None:
    assert [one.is_sure for one in names.find_names(query.split())] == [is_sure]


def test_a_group_that_is_called_by_ordinary_words_is_not_sure(names: NameRecogniser) -> None:
    assert told(names.find_names(["office", "divorce"])) == [("office", "kit-ambrose ada-thornby", False)]
    assert told(names.find_names(["the", "office"])) == [("the office", "kit-ambrose ada-thornby", True)]


def test_two_names_that_need_the_same_topic_make_each_other_sure(names: NameRecogniser) -> None:
    assert told(names.find_names(["storm", "flicker", "feud"])) == [
        ("storm", "storm", True),
        ("flicker", "flicker", True),
    ]


@pytest.mark.parametrize(
    ("query", "is_sure"),
    [("storm", True), ("the storm", True), ("storm album", True), ("storm in the mill", False), ("mill storm", False)],
)
def test_a_name_that_is_a_word_too_is_sure_where_nothing_speaks_for_the_word(
    names: NameRecogniser, query: str, is_sure: bool
) -> None:
    assert told(names.find_names(query.split())) == [("storm", "storm", is_sure)]


@pytest.mark.parametrize(
    ("query", "people", "meant"),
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
def test_a_misspelt_name_is_guessed(names: NameRecogniser, query: str, people: str, meant: str) -> None:
    (one,) = names.find_misspelt_names(query.split(), lambda word: False)
    assert " ".join(one.people) == people
    assert one.meant == meant


def test_a_word_that_stories_have_is_not_taken_for_a_name(names: NameRecogniser) -> None:
    assert names.find_misspelt_names(["ziloquil"], lambda word: True) == ()


@pytest.mark.parametrize("query", ["wedding", "zebra cull", "licker", "zora gown", "ada bakery"])
def test_what_is_not_like_a_name_is_not_taken_for_one(names: NameRecogniser, query: str) -> None:
    assert all(not one.meant for one in names.find_misspelt_names(query.split(), lambda word: False))


def test_a_name_that_is_spelt_right_is_left_alone(names: NameRecogniser) -> None:
    both = names.find_misspelt_names(["milo", "vance", "and", "adda", "thornby"], lambda word: False)
    assert [(one.text, one.meant) for one in both] == [("milo vance", ""), ("adda thornby", "Ada Thornby")]
