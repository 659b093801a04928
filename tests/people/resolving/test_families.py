"""Couples, families and relatives who are named in part. Asterisks mark the names to tag."""

import pytest

from aggregator.people import Gazetteer, Tagger
from aggregator.people.gazetteer.entry import Alias, Relationship
from aggregator.people.resolving.relatives import follows_kinship_word
from tests.support.gazetteer_entries import make_entry
from tests.support.marked_names import Example, in_body, in_title, locate_name, mark_mentions
from tests.support.stories import make_story

SIBLINGS = (Relationship("sibling", "koko-vantree"), Relationship("sibling", "ibbie-marrowby"))
CHILDREN = tuple(
    Relationship("child", id)
    for id in (
        "peter-quorn",
        "pimlo-quorn",
        "wimlo-quorn",
        "dorvo-quorn",
        "thimble-quorn",
        "will-quorn",
        "tuesday-quorn",
    )
)
PEOPLE = (
    make_entry("Zelda Quarrymoor", "Zeq", fame=3, links=(Relationship("spouse", "orlo-vantongeren"),)),
    make_entry(
        "Orlo Vantongeren",
        Alias("Big Orly", frozenset({"story"})),
        Alias("Vanto", frozenset({"music"})),
        fame=2,
        links=(Relationship("sibling", "ulmo-vantongeren"),),
    ),
    make_entry("Ulmo Vantongeren"),
    make_entry("Tavish Quarrymoor"),
    make_entry("Kimbra Vantree", "Kiki V", fame=3, links=SIBLINGS),
    make_entry("Koko Vantree"),
    make_entry("Kayo Vantree"),
    make_entry("Ibbie Marrowby"),
    make_entry("Jorla Quorn", links=CHILDREN),
    make_entry("Peter Quorn"),
    make_entry("Pimlo Quorn", born=2020, fame=2),
    make_entry("Wimlo Quorn", born=2002),
    make_entry("Dorvo Quorn", born=2003),
    make_entry("Thimble Quorn"),
    make_entry("Will Quorn"),
    make_entry("Tuesday Quorn"),
    make_entry("Brolo Hamvik", fame=3, links=(Relationship("spouse", "vika-hamvik"),)),
    make_entry("Vika Hamvik", fame=3),
    make_entry("Nimla Crux", fame=2, links=(Relationship("spouse", "pelko-anvers"),)),
    make_entry("Pelko Anvers", fame=2),
    make_entry("Prince Aldous", "Duke of Marrow", occupations=("royal",)),
    make_entry("Dwell Johnsby"),
    make_entry("Dwell Stone Tarn"),
    make_entry("Sam Twinner", slug="sam-1", needs=frozenset({"film"})),
    make_entry("Sam Twinner", slug="sam-2", needs=frozenset({"music"})),
    make_entry("The Zorbles"),
    make_entry("Quay Zorbles", occupations=("band",)),
    make_entry("Al Tarnow", needs=frozenset({"music"})),
    make_entry("Orlo Swan"),
)
TAGGER = Tagger(Gazetteer.of(PEOPLE))
TEASER = "It rained.\n\nRead more:"
END = "\n\nThen all went home."


@pytest.mark.parametrize(
    ("example", "expected"),
    [
        (in_body("She came with her son *Zeq* today."), True),
        (in_body("She came with her son, *Zeq*, today."), True),
        (in_body("She came with her son little *Zeq* today."), True),
        (in_body("Her son came with *Zeq* today."), False),
        (in_body("She saw her son. *Zeq* left."), False),
        (in_body("She came with her Son *Zeq* today."), True),
        (in_body("Vino el hermano de *Zeq* ayer.", "es"), False),
        (in_body("Vino su hermano *Zeq* ayer.", "es"), True),
        (in_body("Hermano *Zeq* vino ayer.", "es"), True),
        (in_body("En Gran Hermano *Zeq* ganó ayer.", "es"), False),
        (in_title("Llega Con Hermano *Zeq* Ayer", "es"), True),
        (in_body("Gestern kam ihre Tante *Zeq* vorbei.", "de"), True),
    ],
    ids=str,
)
def test_a_kinship_word_shortly_before_a_name_is_detected(example, expected):
    assert follows_kinship_word(*locate_name(example)) is expected


@pytest.mark.parametrize(
    "example",
    [
        in_body("*Zelda Quarrymoor* came with *Orlo* today."),
        in_body("*Zelda Quarrymoor* came with *Big Orly* today."),
        in_body("*Zelda Quarrymoor* came with *Vanto* today."),
        in_body("*Zelda Quarrymoor* came with orlo today."),
        in_body("*Zelda Quarrymoor* came to Orlo Hospital today."),
        in_body(f"*Zelda Quarrymoor* came.\n\nRead more: Orlo paints{END}"),
        Example("Town Cheers Orlo Hoggestan Again", "*Zelda Quarrymoor* came."),
    ],
    ids=str,
)
def test_a_relative_is_tagged_by_a_rare_first_name_or_a_nickname(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example",
    [
        in_body("They saw *Jorla Quorn* but Peter thanked *Jorla Quorn* later."),
        in_body("*Jorla Quorn* came with Peter today."),
        in_body("*Jorla Quorn* came with Thimble today."),
        in_body("*Jorla Quorn* came on Tuesday again."),
        in_body("They met *Jorla Quorn* and *Peter* today."),
        in_body("They met *Jorla Quorn*, *Peter* and others."),
        in_body("They met *Peter*, *Jorla Quorn* and others."),
        in_body("They met *Jorla Quorn*. Peter left."),
        in_body("They met Peter. *Jorla Quorn* left."),
        in_body("*Jorla Quorn* came with her son Will today."),
        in_title("*Jorla Quorn* comes with Peter today"),
        in_title("*Jorla Quorn* llega con *Peter* al estreno", "es"),
        in_body("*Jorla Quorn* llega con Peter al estreno.", "es"),
    ],
    ids=str,
)
def test_a_relative_with_a_common_first_name_needs_more_evidence(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example",
    [
        in_body("*Jorla Quorn* came with *Pimlo* today."),
        in_body("*Jorla Quorn* came with *Wimlo* today."),
        in_body("*Jorla Quorn* came with Dorvo today."),
    ],
    ids=str,
)
def test_a_child_is_tagged_only_if_well_known_or_an_adult(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example",
    [
        in_body("*Jorla Quorn* came. They met *Jorla Quorn*'s son *Peter* there."),
        in_body("*Jorla Quorn* came. They met *Dwell Johnsby*'s son Peter there."),
        in_body("*Jorla Quorn* came. They met Hoggestan's son Peter there."),
        in_body("*Jorla Quorn* came. They met Hoggestan's eldest son Peter there."),
        in_body("*Jorla Quorn* came. They met the vlogstar's son *Peter* there."),
        in_body("*Jorla Quorn* came. They met the Singer's son *Peter* there."),
        in_body("*Jorla Quorn* came to Hoggestan's with son *Peter* today."),
        in_body("*Jorla Quorn* came to Hoggestan's. Son *Peter* stayed."),
    ],
    ids=str,
)
def test_a_possessive_decides_whose_relative_is_meant(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example",
    [
        in_title("*Zelda Quarrymoor* and *Kayo Vantree* meet brother Brelk again"),
        in_title("*Zelda Quarrymoor* and her brother *Tavish* go home"),
        in_title("*Zelda Quarrymoor* and her brother, *Tavish*, go home"),
        in_title("*Zelda Quarrymoor* sees her brother: Tavish goes home"),
        in_title("*Zelda Quarrymoor* and her brother tavish go home"),
        in_title("*Zelda Quarrymoor* and her brother Tavish Hoggestan go home"),
        in_title("*Zelda Quarrymoor* and her brother *Tavish Quarrymoor* go home"),
        in_title("*Zelda Quarrymoor* and her brother Brelk go home"),
    ],
    ids=str,
)
def test_a_headline_may_leave_out_the_surname_of_a_relative_who_is_not_linked(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example",
    [
        in_body("They met *Zelda Quarrymoor*, *Kayo* and *Kimbra Vantree* there."),
        in_body("They met *Kayo*, *Koko* and *Kimbra Vantree* there."),
        in_body("They met *Kayo*, *Koko*, and *Kimbra Vantree* there."),
        in_body("They met *Kayo* & *Kimbra Vantree* there."),
        in_body("They met *Kayo* and *Kiki V* there."),
        in_body("They met Kayo and *Koko* and *Kimbra Vantree* there."),
        in_body("They met Kayo. *Kimbra Vantree* left."),
        in_body("They met kayo and *Kimbra Vantree* there."),
        in_body("They met Brelk and *Kimbra Vantree* there."),
        in_body("They met Kayo and #*KimbraVantree* there."),
    ],
    ids=str,
)
def test_first_names_listed_before_a_relative_are_tagged(example):
    assert mark_mentions(TAGGER, example) == example


def test_a_relative_with_another_surname_is_found_in_a_family_list():
    mentions = TAGGER.tag("", "They met Ibbie, Kayo and Kimbra Vantree there.").mentions
    assert [mention.rule for mention in mentions] == ["family list", "family list", "full name"]


@pytest.mark.parametrize(
    "example",
    [
        in_title("Town cheers Sir Zelda and Orlo again"),
        in_title("*Zelda and Orlo* go home"),
        in_title("*Zelda & Orlo* go home"),
        in_title("Zelda and Orlo Hoggestan go home"),
        in_title("Town Cheers Brelk Zelda and Orlo Again"),
        in_title("Town cheers Paul Zelda and Orlo again"),
        in_title("Zelda and Brelk go home"),
        in_body("They met Zelda and Orlo there."),
        in_body("*Ulmo Vantongeren* met *Zelda and Orlo* there."),
        in_body(f"*Ulmo Vantongeren* came.\n\nRead more: Zelda and Orlo paint{END}"),
    ],
    ids=str,
)
def test_the_first_names_of_a_couple_are_tagged_together(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example",
    [
        in_title("*Zelda* sings while *Orlo* waits"),
        in_title("Nimla sings while Pelko waits"),
        in_title("Zelda sings while Vika waits"),
        in_title("Zelda sings while orlo waits"),
        in_title("'Zelda' wins while Orlo waits"),
        in_title("Zelda Hospital opens while Orlo waits"),
        in_title("Zelda Hoggestan Sings While Orlo Waits"),
        in_title("Sir Zelda sings while Orlo waits"),
        in_title("Reader plays Zelda while Orlo waits"),
    ],
    ids=str,
)
def test_separate_first_names_in_a_headline_need_a_linked_pair_with_a_famous_member(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example",
    [
        in_body("They met the *Hamviks* there."),
        in_body("They met the hamviks there."),
        in_body("They met two Hamviks there."),
        in_body(f"{TEASER} the Hamviks paint{END}"),
        in_body("Ayer llegaron los *Hamvik* a casa.", "es"),
        in_body("Gestern kamen die *Hamviks* vorbei.", "de"),
    ],
    ids=str,
)
def test_a_plural_surname_after_the_article_tags_the_couple(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example",
    [
        in_body('They met *Dwell "Rocky" Johnsby* there.'),
        in_body('They met *Dwell "Stone" Tarn* there.'),
        in_body('They met dwell "Rocky" johnsby there.'),
        in_body('They met Sam "Rocky" Twinner there.'),
        in_body('They met 12 "Rocky" Johnsby fans.'),
        in_body('They met Dwell "Rocky" 12 times.'),
        in_body(f'{TEASER} Dwell "Rocky" Johnsby paints{END}'),
    ],
    ids=str,
)
def test_a_nickname_may_stand_inside_a_full_name(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example",
    [
        in_body("Well done, #*DwellJohnsby*!"),
        in_body("Well done, #*TheZorbles*!"),
        in_body("Well done, #*RealDwellJohnsby*!"),
        in_body("Well done, #BrelkHoggestan!"),
        in_body(f"{TEASER} #DwellJohnsby paints{END}"),
    ],
    ids=str,
)
def test_a_hashtag_or_handle_is_tagged_once(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    ("example", "path", "expected"),
    [
        (in_title("Zorbles buy a farm"), "quay-zorbles", []),
        (in_title("Tarnow buys a farm"), "al-tarnow", []),
        (in_title("Zelda buys a farm"), "zeq", []),
        (in_title("Swan buys a farm"), "orlo-swan", []),
        (in_title("Quarrymoor buys a farm"), "zelda-quarrymoor", ["Quarrymoor"]),
        (in_title("Aldous buys a farm"), "prince-aldous", ["Aldous"]),
        (in_title("Twinner buys a farm"), "sam-twinner", []),
        (in_title("Quarrymoor buys Quarrymoor Hospital"), "zelda-quarrymoor", []),
        (in_title("Zelda Hoggestan Buys Small Farm"), "zelda-quarrymoor", []),
    ],
    ids=str,
)
def test_a_single_name_in_a_headline_is_confirmed_by_the_url(example, path, expected):
    story = make_story(title=example.title, url=f"https://news.example/{path}")
    assert [mention.text for mention in TAGGER.tag_story(story).mentions] == expected


@pytest.mark.parametrize(
    ("example", "expected"),
    [
        (in_title("Zelda sings while Orlo waits for Orlo"), ["Zelda", "Orlo"]),
        (in_title("Zelda sings so Zelda waits for Orlo"), ["Zelda", "Orlo"]),
        (in_title("Zelda Quarrymoor sees her brother Tavish Quarrymoor"), ["Zelda Quarrymoor", "Tavish Quarrymoor"]),
        (in_title("Orlo Vantongeren and brother Ulmo go home"), ["Orlo Vantongeren", "Ulmo"]),
        (in_body("They met Zelda and Orlo Vantongeren there."), ["Zelda", "Orlo Vantongeren"]),
    ],
    ids=str,
)
def test_a_name_is_not_tagged_twice(example, expected):
    assert [mention.text for mention in TAGGER.tag(example.title, example.body).mentions] == expected
