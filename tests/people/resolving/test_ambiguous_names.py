"""The context that a name with a condition needs. Asterisks mark the names to tag."""

import pytest

from aggregator.people import Gazetteer, Tagger
from aggregator.people.gazetteer.entry import Alias, Relationship
from aggregator.people.resolving.context import precedes_person_verb, score_topic_words
from tests.support.gazetteer_entries import make_entry
from tests.support.marked_names import Example, in_body, in_title, locate_name, mark_mentions

MUSIC, STORY, TITLE, SPANISH = (frozenset({need}) for need in ("music", "story", "title", "es"))
SINGER = ("singer",)
PEOPLE = (
    make_entry(
        "Bo Vantree",
        occupations=SINGER,
        links=(
            Relationship("spouse", "swan"),
            Relationship("sibling", "al-tarnow"),
            Relationship("sibling", "jed-orlow"),
        ),
    ),
    make_entry("Cy Dunmore", occupations=SINGER),
    make_entry("Pell Anvers", occupations=("designer",)),
    make_entry("Swan", needs=MUSIC, occupations=SINGER),
    make_entry("Lucky Moon", needs=MUSIC, occupations=SINGER),
    make_entry("Vesk", needs=MUSIC, occupations=SINGER),
    make_entry("Tarnel", needs=MUSIC, occupations=SINGER, fame=3),
    make_entry("Ida Brelk", Alias("Idabel", MUSIC), occupations=SINGER, fame=3),
    make_entry("Al Tarnow", needs=MUSIC, occupations=SINGER),
    make_entry("Jed Orlow", needs=STORY, occupations=SINGER),
    make_entry("Quay Zorbles", needs=MUSIC, occupations=("band",)),
    make_entry("John Walker", occupations=SINGER),
    make_entry("Mary Brown", occupations=SINGER, fame=2),
    make_entry("Paul Smith", occupations=("other",)),
    make_entry("Hal Ostrand", needs=frozenset({"sport"}), occupations=("chef",)),
    make_entry("Ida Jedro", Alias("Jedro", STORY), occupations=SINGER, links=(Relationship("sibling", "cy-dunmore"),)),
    make_entry("Kitt Brasher", Alias("Kitt", TITLE)),
    make_entry("Otto Brandiger", Alias("Brandiger", TITLE), fame=3),
    make_entry(
        "Zelda Quarrymoor",
        Alias("Quarrymoor", SPANISH),
        Alias("Carla", SPANISH),
        Alias("Zel Quarry", SPANISH),
        occupations=SINGER,
    ),
    make_entry("Vantolo", needs=SPANISH, occupations=SINGER),
    make_entry("Kendra Quorn", "Kendra", links=(Relationship("sibling", "cy-dunmore"),)),
)
TAGGER = Tagger(Gazetteer.of(PEOPLE))
FILLER = " ".join(f"plank{number}" for number in range(60)) + "."  # makes a story long, and has no topic
CIVIC = "The voters went to the ballot."


@pytest.mark.parametrize(
    ("example", "expected"),
    [
        (in_body("*Zeq* left."), 0),
        (in_body("*Zeq* has an album."), 1),
        (in_body("*Zeq* has an album and a guitarist."), 2),
        (in_body("*Zeq* has a hit."), 0.2),
        (in_body("*Zeq* likes music."), 1),
    ],
    ids=str,
)
def test_topic_words_near_a_name_are_counted_and_generic_ones_count_less(example, expected):
    assert score_topic_words(*locate_name(example), ["music"]) == pytest.approx(expected)


@pytest.mark.parametrize(
    ("example", "expected"),
    [
        (in_body("*Zeq* sang there."), True),
        (in_body("*Zeq* prices fell."), False),
        (in_body("They met *Zeq*. Sang is a word."), False),
        (in_body("*Zeq B*. sang there."), True),
    ],
    ids=str,
)
def test_a_verb_for_people_must_follow_the_name_directly(example, expected):
    assert precedes_person_verb(*locate_name(example)) is expected


@pytest.mark.parametrize(
    "example",
    [
        in_body("They met Vesk there."),
        in_body("They met *Vesk* with the album."),
        in_body("They met Vesk with the hit."),
        in_body(f"They met Vesk there. {FILLER} The album has a guitarist."),
        in_body("They met Tarnel there."),
        in_body("Then *Tarnel* joked about it."),
        in_body("Then Vesk joked about it."),
        in_body("Then Idabel joked about it."),
    ],
    ids=str,
)
def test_a_one_word_name_needs_a_topic_word_or_its_occupation(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example",
    [
        in_body("Swan is on the album."),
        in_body("*Swan* joked about the album."),
        in_body("*Swan* is on the album with a guitarist."),
        in_body("*Swan* and *Cy Dunmore* were there."),
        in_body("Swan and *Pell Anvers* were there."),
        in_title("Swan Joked About It Again"),
    ],
    ids=str,
)
def test_an_ordinary_word_at_the_start_of_a_sentence_needs_two_clues_or_a_list(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example",
    [
        in_title("*Lucky Moon* Joked About It Again"),
        in_title("Lucky Moon Over The Town Again"),
        in_title("Town Under Lucky Moon Joked Again"),
        in_body("Lucky Moon joked about it again."),
        in_body("*Lucky Moon* and *Cy Dunmore* were there."),
        in_body("They met Lucky Moon with the hit."),
    ],
    ids=str,
)
def test_a_name_of_several_ordinary_words_may_be_the_subject_of_a_headline(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example",
    [
        in_body("They met Al Tarnow there."),
        in_body("They met *Al Tarnow* with the hit."),
        in_body("They met *Al Tarnow* at the premiere."),
        in_body(f"They met *Al Tarnow* there. {FILLER} The guitarist left the stage."),
        in_body(f"They met Al Tarnow there. {FILLER} They left the stage."),
        in_body("They met *Al Tarnow* there. *Cy Dunmore* left."),
        in_body("They met Al Tarnow there. *Pell Anvers* left."),
        in_title("Town cheers *Al Tarnow* again"),
        in_title("Voters cheer Al Tarnow at the ballot"),
        in_title("Town cheers Quay Zorbles again"),
        in_body("They met Paul Al Tarnow with the album."),
        in_body("They met Paul, *Al Tarnow* and the guitarist."),
        in_body("They met paul *Al Tarnow* with the album."),
        in_body("Yesterday *Al Tarnow* had an album."),
        in_title("Town Tells Paul *Al Tarnow* Has Album"),
    ],
    ids=str,
)
def test_a_full_name_is_accepted_on_weak_evidence(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example",
    [
        in_title("Town cheers Jed Orlow again"),
        in_body("They met Jed Orlow there. *Cy Dunmore* left."),
        in_body("They met *Jed Orlow* there. *Bo Vantree* left."),
    ],
    ids=str,
)
def test_a_name_that_needs_the_story_is_accepted_only_with_a_relative(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example",
    [
        in_body(f"They met *John Walker* there. {FILLER} It was a movie."),
        in_body(f"They met Paul Smith there. {FILLER}"),
        in_body("They met *Paul Smith* there."),
        in_body("They met *John Walker* there."),
        in_body(f"They met John Walker there. {FILLER}"),
        in_body(f"They met *Mary Brown* there. {FILLER}"),
        in_body(f"They met *John Walker* there. {FILLER} *Pell Anvers* left."),
        in_body(f"They met Mary Brown there. {CIVIC}"),
        in_body(f"They met Mary Brown there. {CIVIC} *Pell Anvers* left."),
        in_body(f"They met *Mary Brown* there. {CIVIC} It was a movie."),
        in_body("They met *Mary Brown* there. The voters left."),
        in_title(f"Town cheers *John Walker* {FILLER}"),
    ],
    ids=str,
)
def test_a_common_name_needs_evidence_in_a_civic_or_off_topic_story(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example",
    [
        in_title("Town cheers *Kitt* For the win"),
        in_title("Town cheers paul Kitt again"),
        in_title("Town cheers *Kitt* again"),
        in_title("Town cheers Sir Kitt again"),
        in_title("Town cheers the *Kitt* look again"),
        in_title("Town cheers the king, *Kitt* and others"),
        Example("Town cheers Kitt again", "It rained."),
    ],
    ids=str,
)
def test_a_headline_alias_must_stand_alone(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example",
    [
        in_body("They cheered *Brandiger* there."),
        in_body("They cheered Brandiger at Brandiger Hospital."),
        in_body("They cheered Brandiger there.\n\nRead more: Brandiger paints\n\nThen all went home."),
        in_body("They bought a Brandiger for the hall."),
        in_body('They saw "Brandiger" there.'),
    ],
    ids=str,
)
def test_a_famous_surname_is_tagged_in_a_body_unless_it_has_another_use(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example",
    [
        in_body("Ayer llegó *Quarrymoor* a casa.", "es"),
        in_body("Ayer llegó Brelko Quarrymoor a casa.", "es"),
        in_body("Ayer llegó Brelko Quarrymoor con su disco y su concierto.", "es"),
        in_body("Ayer llegó Quarrymoor a casa. Luego vino Brelko Quarrymoor también.", "es"),
        in_body("Ayer llegó Brelko, *Quarrymoor* también.", "es"),
        in_body("Ayer llegó brelko *Quarrymoor* también.", "es"),
        in_body("Hoy *Quarrymoor* llega a casa.", "es"),
        in_title("Ayer Llegó Brelko *Quarrymoor* Tarde", "es"),
        in_body("Ayer llegó Carla a casa.", "es"),
        in_body("Ayer llegó *Carla* al concierto.", "es"),
    ],
    ids=str,
)
def test_an_alias_for_a_language_must_not_be_part_of_another_name(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example",
    [
        in_body(f"Ayer llegó Quarrymoor a casa. {FILLER}", "es"),
        in_body(f"Ayer llegó *Vantolo* a casa. {FILLER}", "es"),
        in_body(f"Ayer llegó *Zel Quarry* a casa. {FILLER}", "es"),
    ],
    ids=str,
)
def test_a_long_story_needs_more_than_one_word_of_a_name(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    "example",
    [
        in_body("They met her sister Kendra there."),
        in_body("*Cy Dunmore* met her sister *Kendra* there."),
        in_body("They met her sister *Kendra Quorn* there."),
    ],
    ids=str,
)
def test_an_alias_after_a_kinship_word_needs_a_relative_in_the_story(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize(
    ("example", "expected"),
    [
        (in_body(f"They met John Walker there. {FILLER}"), "a common name: needs music"),
        (in_body(f"They met Paul Smith there. {FILLER}"), "a common name: needs somebody known"),
        (in_body("They met vesk there."), "not capitalised"),
        (in_body("They met Vesk there."), "ambiguous: needs music"),
    ],
    ids=str,
)
def test_an_unresolved_name_is_rejected_with_the_context_that_it_needs(example, expected):
    (rejected,) = TAGGER.tag(example.title, example.body, example.language).rejected
    assert rejected.why == expected


@pytest.mark.parametrize(
    "example", [in_body("They met chef *Hal Ostrand* there."), in_body("They met Hal Ostrand there.")], ids=str
)
def test_the_persons_occupation_before_the_name_is_enough(example):
    assert mark_mentions(TAGGER, example) == example


@pytest.mark.parametrize("example", [in_body(f"They met *Vesk* with the album. {FILLER} Then *Vesk* left.")], ids=str)
def test_a_name_that_was_resolved_once_is_tagged_everywhere(example):
    assert mark_mentions(TAGGER, example) == example


def test_a_later_name_can_resolve_an_earlier_one():
    tagging = TAGGER.tag("", f"They met Vesk there. {FILLER} They met Vesk with the album.")
    assert [mention.rule for mention in tagging.mentions] == ["full name", "full name"]
    assert tagging.rejected == ()


def test_an_alias_for_the_storys_language_wins_over_the_same_alias_of_somebody_else():
    spanish, english = (
        make_entry("Zelda Quarrymoor", Alias("Zeq", SPANISH)),
        make_entry("Orlo Brelk", Alias("Zeq", TITLE)),
    )
    (person,) = Tagger(Gazetteer.of([spanish, english])).tag("Ayer llegó Zeq a casa", "", "es").people
    assert person.id == "zelda-quarrymoor"
