import math

from aggregator.clusters import profile
from aggregator.clusters.profiles import MAX_LOOKUP_TERMS, MAX_TERMS
from aggregator.model import Profile, TaggedPerson
from aggregator.serialization import from_dict, to_dict
from tests.support.cluster_inputs import BAKERY, make_title_and_body

ODALYS = TaggedPerson("odalys-merrowick", "Odalys Merrowick", "about", 0.9)


def test_a_profile_is_bounded_and_of_unit_length() -> None:
    result = profile("Quillport", " ".join(f"W{number} and w{number + 7}x" for number in range(50_000)))
    assert len(result.terms) == MAX_TERMS
    assert len(result.lookup) == MAX_LOOKUP_TERMS
    assert math.isclose(sum(weight**2 for weight in result.terms.values()), 1, abs_tol=0.01)


def test_a_text_without_words_has_an_empty_profile() -> None:
    assert profile("", "… !") == Profile({}, (), (), ())


def test_known_people_count_as_names_in_a_title_case_headline() -> None:
    result = profile("Odalys Merrowick Burns A Loaf", "", [ODALYS])
    assert set(result.names) == set(result.people) == {"odaly", "merrowick"}
    assert profile("Odalys Merrowick Burns A Loaf", "").names == ()


def test_the_people_of_the_title_are_the_subjects() -> None:
    tavian = TaggedPerson("tavian-brightwater", "Tavian Brightwater", "mention", 0.2)
    result = profile("Merrowick burns a loaf", "Odalys Merrowick gave it to Tavian Brightwater.", [ODALYS, tavian])
    assert result.subjects == ("merrowick",)
    assert set(result.people) == {"odaly", "merrowick", "tavian", "brightwater"}


def test_words_in_the_title_weigh_more_than_words_at_the_end() -> None:
    filler = "They talked about the weather for a while. " * 20
    result = profile("a parrot", f"{filler} The weather was fine. There was a walrus.")
    assert result.terms["parrot"] > result.terms["walrus"]


def test_a_title_case_headline_gives_no_names() -> None:
    assert profile("Singer Burns Loaf In Harbour", "the singer burnt a loaf").names == ()


def test_a_profile_round_trips_through_json() -> None:
    result = profile(*make_title_and_body(BAKERY))
    assert from_dict(Profile, to_dict(result)) == result


def test_only_names_count_in_an_undeclared_foreign_language() -> None:
    body = "La chanteuse a ouvert une boulangerie dans le port de Quillport avec Perpetua et ses voisins bavards."
    assert set(profile("Une boulangerie dans le port", body).terms) == {"quillport", "perpetua"}
