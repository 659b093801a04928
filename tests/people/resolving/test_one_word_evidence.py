"""The evidence that a one-word name needs. Asterisks mark the names to check or to tag."""

import pytest

from aggregator.people import Gazetteer, Tagger
from aggregator.people.gazetteer.entry import Alias, Couple, Relationship
from aggregator.people.resolving.one_word import is_quoted, joins_other_name
from aggregator.people.resolving.stage_names import is_used_as_stage_name
from tests.support.gazetteer_entries import make_entry
from tests.support.marked_names import Example, in_body, in_title, locate_name, make_state, mark_mentions
from tests.support.stories import make_story

TITLE = frozenset({"title"})
COUPLE = ("zelda-quarrymoor", "orlo-vantongeren")
PEOPLE = (
    make_entry("Zelda Quarrymoor", links=(Relationship("sibling", "ondine-falkenrath"),)),
    make_entry("Orlo Vantongeren"),
    make_entry("Ondine Falkenrath", Alias("Falkenrath", TITLE), fame=2),
    make_entry("Otto Brandiger", Alias("Brandiger", TITLE), fame=3),
    make_entry("Otto Harriet", Alias("Harriet", TITLE), fame=3),
    make_entry("Yodri Blumquist", Alias("Yodri", TITLE), fame=3),
    make_entry("Ida Kitchen", Alias("Kitchen", TITLE), fame=3),
    make_entry("Trevor", fame=3),
    make_entry("Tarnello"),
    make_entry("Thimble", occupations=("singer",)),
    make_entry("Trellis", fame=2),
    make_entry("Gazebo", fame=2, occupations=("band",)),
    make_entry("Tambourine", fame=3),
    make_entry("Window", fame=3),
)
TAGGER = Tagger(Gazetteer.of(PEOPLE, [Couple(name, COUPLE) for name in ("Zelorlo", "Landlord", "Zsofia")]))
OFF_TOPIC = " ".join(f"plank{number}" for number in range(60))


@pytest.mark.parametrize(
    ("example", "expected"),
    [
        (in_title("Town Cheers Brelk *Zeq* Again"), True),
        (in_title("Town Cheers *Zeq* Hoggestan Again"), True),
        (in_title("Town Cheers *Zeq* Swan Again"), True),
        (in_title("Town Cheers *Zeq* Walker Again"), True),
        (in_title("TOWN CHEERS *ZEQ* HOGGESTAN AGAIN"), True),
        (in_body("They met *Zeq* Table there."), True),
        (in_title("Town Cheers Brelk, *Zeq* Again"), False),
        (in_title("Town Cheers *Zeq*, Hoggestan Again"), False),
        (in_title("Town Cheers *Zeq* NYFW Show"), False),
        (in_title("Town Cheers *Zeq* Y2k Show"), False),
        (in_title("Why *Zeq* Doesn't Sing"), False),
        (in_title("Town Cheers Mrs *Zeq* Again"), False),
        (in_title("Town Cheers Goalkeeper *Zeq* Again"), False),
        (in_title("Town Gives *Zeq* Table Again"), False),
        (in_title("Town Gives *Zeq* Thimble Again"), False),
        (in_body("They met *Zeq* hoggestan there."), False),
        (in_body("They met *Zeq* Monday in town."), False),
        (in_body("They met Boxer *Zeq* in town."), False),
        (in_body("Yesterday *Zeq* left town."), False),
        (in_body("A day with *Zeq* Outside Table\n\nIt rained all day."), False),
        (in_body("A day with *Zeq* Table\n\nIt rained all day."), False),
        (in_title("Ayer cantó Brelk *Zeq* en casa", "es"), False),
    ],
    ids=str,
)
def test_a_neighbour_that_may_be_a_name_extends_a_common_name(example, expected):
    assert joins_other_name(make_state(example), *locate_name(example)) is expected


@pytest.mark.parametrize(
    ("example", "expected"),
    [
        (in_title("Town Cheers *Zeq* Hoggestan Again"), True),
        (in_title("Town Gives *Zeq* Swan Statue"), False),
        (in_body("They gave *Zeq* Table manners."), False),
    ],
    ids=str,
)
def test_only_an_unknown_word_extends_a_rare_name(example, expected):
    assert joins_other_name(make_state(example), *locate_name(example), is_shared=False) is expected


@pytest.mark.parametrize(
    ("example", "expected"),
    [
        (in_title("Critics Say '*Zeq* - Is Back'"), False),
        (in_title("Critics Love '*Zeq*' Again"), True),
        (in_title("Critics Say '*Zeq* Is Back'"), False),
        (in_title("Critics Say 'We Love *Zeq*' Again"), False),
        (in_title("Critics Say '*Zeq*'s Back'"), False),
    ],
    ids=str,
)
def test_a_name_is_quoted_only_between_two_quotation_marks(example, expected):
    assert is_quoted(*locate_name(example)) is expected


@pytest.mark.parametrize(
    "example",
    [
        in_title("*Brandiger* Hoggestan Meeting Ends"),
        in_title("Brelk Brandiger Opens Shop"),
        in_title("Falkenrath Hoggestan Opens Shop"),
        in_title("Yodri Hoggestan Opens Shop"),
        in_title("Harriet Hoggestan Opens Shop"),
        in_title("*Tarnello* *Zelda Quarrymoor* Duet Released"),
    ],
    ids=str,
)
def test_a_famous_surname_is_not_mistaken_for_a_first_name(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example",
    [
        in_title("*Brandiger* Arrested After Crash"),
        in_title("*Tarnello* Arrested After Crash"),
        in_title("Harriet Arrested After Crash"),
        in_title("Trevor Arrested After Crash"),
        in_title("*Trevor* Opens Small Shop"),
        in_title("Falkenrath Arrested After Crash"),
        in_title("*Falkenrath* Arrested While *Zelda Quarrymoor* Watches"),
        in_title("Falkenrath Arrested While *Orlo Vantongeren* Watches"),
    ],
    ids=str,
)
def test_a_name_that_many_people_share_is_not_enough_in_a_crime_headline(example):
    assert mark_mentions(TAGGER, example) == example


def test_the_full_name_in_the_url_is_enough_in_a_crime_headline():
    story = make_story(title="Falkenrath Arrested After Crash", url="https://news.example/ondine-falkenrath-arrested")
    assert [mention.rule for mention in TAGGER.tag_story(story).mentions] == ["alias"]


@pytest.mark.parametrize(
    "example",
    [
        in_title("*Thimble* llena otro estadio", "es"),
        in_title("Town Finds Thimble Again"),
        in_title("Town Finds Thimble Stolen Goods"),
        in_title("Thimble Factory Closes Down"),
        in_title("Thimble In The News Again"),
        in_title("*Thimble* Sang All Night"),
        in_title("*Thimble* Debuts New Look"),
        in_title("Town Cheers *Orlo Vantongeren* And *Thimble*"),
        in_title("Town Cheers Singer *Thimble* Again"),
        in_title("*Trellis* In The News Again"),
        in_title("Trellis Factory Closes Down"),
        in_title("Town Finds Trellis In Garden"),
        in_title("Gazebo In The News Again"),
        in_title("Town Cheers *Tambourine* Again"),
        in_title("Town Cleans Window Again"),
        in_title("Town Cheers *Kitchen* Again"),
        in_body("They met *Thimble* there."),
        in_body("Thimble production fell last year."),
        in_title("*Thimble* canta en la ciudad", "es"),
    ],
    ids=str,
)
def test_a_dictionary_word_must_be_used_as_a_name(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example",
    [
        in_title("*Zelorlo* Go Shopping Again"),
        in_title("Brelk Zelorlo Goes Shopping Again"),
        in_title("Zsofia Goes Shopping Again"),
        in_body("*Zelda Quarrymoor* came. They call the pair *Zsofia* now."),
        in_body("*Zelda Quarrymoor* came. They met the town's Landlord there."),
        Example("*Zelorlo* Arrested After Crash", "*Zelda Quarrymoor* came."),
    ],
    ids=str,
)
def test_the_nickname_of_a_couple_must_be_a_coined_word_or_follow_one_of_their_names(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    ("example", "name", "expected"),
    [
        (in_title("Silver, S and M sizes sell out"), "silver", False),
        (in_title("Silver’ll rise again soon"), "silver", False),
        (in_title("Silver sang all night"), "silver", True),
        (in_title("Fans cheer as Silver sang all night"), "silver", True),
        (in_title("Made of Silver, sang the choir"), "silver", False),
        (in_title("Silver's new look"), "silver", True),
        (in_body("Silver's price fell again."), "silver", False),
        (in_title("The rise in Silver's price"), "silver", False),
        (in_title("Silver S class unveiled today"), "silver", False),
        (in_title("Silver thanks her fans"), "silver", True),
        (in_title("Silver prices fall again"), "silver", False),
        (in_title("Silver was her choice"), "silver", False),
        (in_title("Prices of Silver worry her family"), "silver", False),
        (Example("Silver sang all night", "She wore silver shoes."), "silver", False),
        (Example("Silver sang all night", "They met Silver Hoggestan there."), "silver", False),
        (Example("Silver joked all night", f"{OFF_TOPIC}"), "silver", False),
        (in_title("Silver confirma la noticia", "es"), "silver", False),
        (in_title("Party Time For Tarnel Again"), "tarnel", True),
        (in_title("Party Time For Silver Again"), "silver", False),
        (in_title("Party time for Tarnel again"), "tarnel", False),
        (in_title("Movie time for Tarnel again"), "tarnel", True),
        (Example("Tarnel Back In Town", "Tarnel fans are glad."), "tarnel", True),
        (Example("Tarnel Back In Town", "The fans of Tarnel are glad."), "tarnel", False),
    ],
    ids=str,
)
def test_a_famous_stage_name_is_recognised_by_how_it_is_used(example, name, expected):
    assert is_used_as_stage_name(make_state(example), name) is expected
