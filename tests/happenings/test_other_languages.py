"""A headline is read with the patterns of its own language."""

from dataclasses import replace
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from aggregator import happenings
from aggregator.happenings.detect import detect_happenings, detect_in_language
from aggregator.happenings.news import news_happenings, own_happenings
from aggregator.happenings.patterns import language_pattern, list_languages
from aggregator.model import Mention, Story
from aggregator.search.headlines.news import is_major_news
from aggregator.utils.wordlists import read_sections
from tests.support.happenings import tag_and_label
from tests.support.newsroom import ODALYS
from tests.support.watches import make_outlet_story

DATA_FOLDER = Path(happenings.__file__).parent / "data"


def make_story_in(language: str, title: str) -> Story:
    return tag_and_label(make_outlet_story("quay", title=title, language=language))


@pytest.mark.parametrize(
    ("language", "title", "kind"),
    [
        ("de", "Sängerin Odalys mit 81 Jahren gestorben", "death"),
        ("de", "Odalys tot", "death"),
        ("de", "„Tatort“-Star Odalys ist tot", "death"),
        ("de", "Odalys und Tavian: Ehe-Aus", "split"),
        ("fr", "Odalys, vue dans la série Le Phare, est morte à 81 ans", "death"),
        ("fr", "Odalys\xa0: la chanteuse est décédée", "death"),
        ("fr", "Odalys placée en garde à vue", "arrest"),
        ("es", "Muere la actriz Odalys a los 81 años", "death"),
        ("es", "Tavian demanda a Odalys", "lawsuit"),
        ("it", "È morta Odalys, voce del porto", "death"),
        ("it", "Odalys è incinta", "pregnant"),
        ("pt", "Morre Odalys, aos 81 anos", "death"),
        ("es", "Muere Odalys, ganadora del Goya en 1998, a los 81 años", "death"),
        ("es", "Muere la actriz y cantante Odalys, famosa por su personaje de Pepa", "death"),
        ("fr", "Mort de Odalys : l'actrice avait 81 ans", "death"),
        ("fr", "Odalys annonce sa fausse couche", "miscarriage"),
        ("it", "È morta Odalys, una delle voci più amate", "death"),
        ("pt-BR", "Odalys se casa em um farol", "married"),
    ],
)
def test_a_plain_report_is_the_persons_own_news(language, title, kind):
    assert kind in news_happenings(make_story_in(language, title), [ODALYS.id])


@pytest.mark.parametrize(
    ("language", "title"),
    [
        ("de", "Vater von Sängerin Odalys ist tot"),
        ("de", "Der Fahrer der Sängerin Odalys ist tot"),
        ("de", "Odalys trauert um Tavian"),
        ("de", "Odalys ist nicht tot"),
        ("de", "Odalys stirbt im neuen Kinofilm"),
        ("de", "„Tatort“: Odalys ist tot"),
        ("de", "Odalys starb mit 81: So war der Winter 1998"),
        ("de", "Odalys: Bruder am Hafen festgenommen"),
        ("fr", "La mère d’Odalys est morte"),
        ("fr", "Dans son nouveau film, Odalys meurt"),
        ("fr", "Il y a dix ans, Odalys est morte"),
        ("fr", "Odalys chante au mariage de Tavian"),
        ("es", "Muere el padre de Odalys"),
        ("es", "Odalys muere en 'El Faro'"),
        ("it", "Odalys, il fratello Ugo, è morto"),
        ("it", "Odalys, morto il padre"),
        ("pt", "Tavian, amigo de Odalys, morre aos 81"),
        ("pt", "O luto de Odalys após perder a mãe"),
        ("fr", "Le deuil de Odalys"),
        ("fr", "Odalys interpellée sur son poids"),
        ("de", "Nachruf von Odalys"),
        ("de", "Odalys: Tod eines Freundes"),
        ("de", "Odalys: Trennung ihrer Eltern"),
        ("es", "Muere la actriz que dobló a Odalys"),
        ("es", "Muere el actor Pepe Soto y Odalys lo despide"),
        ("es", "Odalys, ganadora del Goya, murió a los 81 años en 1998"),
        ("es", "Muere Odalys: su personaje deja el faro"),
        ("pt", "Odalys morre na novela das nove"),
    ],
)
def test_the_news_of_a_relative_a_role_or_a_past_year_is_not_the_persons_own(language, title):
    assert own_happenings(make_story_in(language, title), [ODALYS.id]) == ()


def test_a_surname_alone_may_be_that_of_a_relative():
    surname = Mention(ODALYS.id, "title", 0, 9, "Merrowick", "alias", 1)
    story = replace(make_story_in("de", "Merrowick ist tot"), mentions=(surname,))
    assert story.happenings == ("death",)
    assert own_happenings(story, [ODALYS.id]) == ()


@pytest.mark.parametrize(
    ("language", "title"),
    [
        ("de", "Odalys und Tavian getrennt?"),
        ("de", "Odalys spricht über die Trennung"),
        ("fr", "Odalys raconte le divorce de 1998"),
    ],
)
def test_a_rumour_or_a_follow_up_is_the_persons_own_but_no_news(language, title):
    story = make_story_in(language, title)
    assert own_happenings(story, [ODALYS.id]) == ("split",)
    assert news_happenings(story) == ()


@pytest.mark.parametrize(
    ("language", "title"),
    [
        ("de", "Odalys bereut dies"),
        (None, "Odalys wünscht sich nur dies"),
        ("it", "Odalys senza parole"),
        ("fr", "Odalys tourne un court-métrage"),
        ("nl", "Odalys draagt een jurk met hoge split"),
    ],
)
def test_a_word_that_looks_english_gives_no_topic(language, title):
    assert detect_happenings(title)
    assert detect_in_language(title, language) == ()


@pytest.mark.parametrize("language", [*list_languages(), "fi", "../grammar", None])
@pytest.mark.parametrize("title", ["Odalys Merrowick dies at 81", "Odalys De Vane Arrested In LA", "Odalys is sued"])
def test_an_english_headline_keeps_its_topics_in_a_story_with_a_wrong_language(language, title):
    assert detect_in_language(title, language) == detect_happenings(title) != ()


@pytest.mark.parametrize(
    ("language", "title"),
    [
        ("pt", "Odalys arrested in Rio de Janeiro"),
        ("fr", "Odalys Arrested at Tour de France"),
        ("es", "ODALYS ARRESTED IN LOS ANGELES"),
        ("de", "Odalys dies in Paris"),
    ],
)
def test_an_english_body_shows_that_the_language_of_a_story_is_wrong(language, title):
    body = "The singer was there with her band, and the police said that more would follow."
    story = tag_and_label(make_outlet_story("quay", title=title, language=language, body=body))
    assert story.happenings == detect_happenings(title) != ()


@pytest.mark.parametrize(
    "title", ["Keine Anklage gegen Odalys", "Odalys ist nie Mutter geworden", "Odalys: Scheidung kommt nicht infrage"]
)
def test_a_negated_happening_is_no_news(title):
    assert news_happenings(make_story_in("de", title)) == ()


def test_a_loanword_gives_a_topic_in_a_language_without_patterns():
    assert detect_in_language("Odalys deelt nieuwe trailer", "nl") == ("release",)


@pytest.mark.parametrize(("occupation", "is_major"), [("Gitarrist", True), ("Landrat", False)])
def test_the_death_of_an_unlisted_entertainer_is_major_news(occupation, is_major):
    story = replace(make_story_in("de", f"{occupation} Ugo Wendle ist tot"), people=())
    assert is_major_news(story) is is_major


@pytest.mark.parametrize("language", list_languages())
def test_every_section_compiles_and_refers_only_to_sections_that_exist(language):
    files = [read_sections(DATA_FOLDER / name) for name in ("any_language.txt", f"languages/{language}.txt")]
    for section in files[0] | files[1]:
        assert "(?!)" not in language_pattern(language, section).pattern, section


WORDS = ("Odalys", "Tavian", "person7", "ist tot", "mort", "de", "muere", "Trennung", "1998", *",:(„\n")


@given(st.sampled_from(list_languages()), st.lists(st.sampled_from(WORDS), max_size=10))
def test_a_death_is_never_given_to_somebody_whom_the_headline_does_not_name(language, words):
    story = make_story_in(language, " ".join(words))
    assert "Odalys" in words or "death" not in own_happenings(story, [ODALYS.id])
