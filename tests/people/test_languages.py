"""Tagging in the languages that have their own rules."""

import pytest

from aggregator.people import Gazetteer, Tagger
from aggregator.people.gazetteer.entry import Alias, Relationship
from aggregator.people.spelling.language import LANGUAGES, guess_language
from tests.support.gazetteer_entries import make_entry

ROMANCE = frozenset({"es", "pt", "fr", "it"})
PEOPLE = (
    make_entry("Zelda Quarrymoor", Alias("Quarrymoor", ROMANCE | {"de"}), Alias("Zelda", frozenset({"de"}))),
    make_entry("Alba Ventrosa", Alias("Alba", frozenset({"es"})), occupations=("singer",)),
    make_entry("Ibbie Quarrymoor"),
    make_entry("Princess Olvia", "princesa Olvia", occupations=("royal",)),
)


@pytest.fixture(scope="module")
def invented_tagger() -> Tagger:
    return Tagger(Gazetteer.of(PEOPLE))


def tag_names(tagger: Tagger, title: str, body: str = "", language: str | None = None) -> list[str]:
    return [person.name for person in tagger.tag(title, body, language).people]


@pytest.mark.parametrize(
    ("language", "headline"),
    [
        ("es", "El cantante reaparece con su novia en el estreno"),
        ("pt", "O ator surge com a namorada e não esconde a emoção"),
        ("fr", "Le chanteur dévoile une photo de sa fille"),
        ("de", "Der Sänger zeigt sich mit seiner neuen Freundin"),
        ("it", "Il cantante racconta la malattia della moglie"),
        ("pt", "Anitta e Murda terminam namoro"),
        ("de", "Silbereisen ersetzt Bohlen"),
        ("it", "Mahmood e Blanco vincono Sanremo"),
        ("de", "Quarrymoor gründet Fußballschule"),
        ("fr", "Quarrymoor honorée à Venise"),
        ("pt", "Quarrymoor não esconde a emoção"),
        ("en", "Quarrymoor’s top-secret wedding revealed"),
        ("en", "QUARRYMOOR CORP 3RD QTR NET"),
        ("en", "The singer was seen with her new boyfriend"),
        ("en", "Oscar de la Renta gown stuns at gala"),
        ("en", ""),
    ],
)
def test_a_headlines_language_is_detected_from_its_function_words(language: str, headline: str) -> None:
    assert guess_language(headline) == language


def test_a_language_specific_alias_breaks_a_tie_between_languages() -> None:
    headline = "Zelda se casa"
    assert {guess_language(headline, [language]) for language in ("es", "pt")} == {"es", "pt"}
    assert guess_language("Zelda was seen in the city", ["pt", "pt"]) == "en"


def test_every_language_has_the_topics_of_english() -> None:
    assert {frozenset(rules.TOPICS) for rules in LANGUAGES.values()} == {frozenset(LANGUAGES["en"].TOPICS)}
    assert all(code == rules.LANGUAGE for code, rules in LANGUAGES.items())


@pytest.mark.parametrize(
    "headline",
    [
        "Quarrymoor reaparece con su novio en el estreno",
        "El novio de la Quarrymoor habla de la boda",
        "Le nouveau film de Quarrymoor fait scandale",
        "Quarrymoor, la foto con i figli fa il giro del web",
        "Quarrymoor zeigt sich mit ihrem neuen Freund",
    ],
)
def test_a_surname_alone_is_tagged_in_the_languages_listed_for_the_alias(
    invented_tagger: Tagger, headline: str
) -> None:
    assert tag_names(invented_tagger, headline) == ["Zelda Quarrymoor"]


def test_a_language_specific_alias_is_ignored_in_other_languages(invented_tagger: Tagger) -> None:
    assert tag_names(invented_tagger, "Zelda zeigt sich mit ihrem neuen Freund") == ["Zelda Quarrymoor"]
    assert tag_names(invented_tagger, "Zelda reaparece con su novio en el estreno") == []
    assert tag_names(invented_tagger, "Quarrymoor was seen with her new boyfriend") == []


def test_a_surname_is_not_tagged_if_the_story_uses_it_for_somebody_else(invented_tagger: Tagger) -> None:
    body = "La fiscal Berta Quarrymoor pidió la pena. Quarrymoor habló de los hechos con los periodistas."
    assert tag_names(invented_tagger, "Juicio en la ciudad", body, "es") == []


def test_a_family_or_a_comparison_is_not_tagged(invented_tagger: Tagger) -> None:
    assert tag_names(invented_tagger, "La casa de la familia Quarrymoor sale a la venta") == []
    assert tag_names(invented_tagger, "Llega el Quarrymoor de los Andes para ganar la copa") == []


def test_a_common_first_name_needs_a_word_of_the_persons_occupation(invented_tagger: Tagger) -> None:
    assert tag_names(invented_tagger, "Alba presenta su nueva canción en un concierto") == ["Alba Ventrosa"]
    assert tag_names(invented_tagger, "Alba cuenta cómo perdió a su perro en el parque") == []


def test_a_relative_in_a_headline_may_lack_the_surname(invented_tagger: Tagger) -> None:
    assert tag_names(invented_tagger, "Zelda Quarrymoor et sa soeur Ibbie réunies pour une fête") == [
        "Zelda Quarrymoor",
        "Ibbie Quarrymoor",
    ]
    assert tag_names(invented_tagger, "Zelda Quarrymoor et Ibbie réunies pour une fête") == ["Zelda Quarrymoor"]


@pytest.mark.parametrize(
    "headline",
    [
        "Monte Bianco, valanga nella notte",
        "Cruz Roja busca voluntarios en la ciudad",
        "La Stella di Natale accende la piazza",
        "Marina di Ravenna, folla in spiaggia per la festa",
    ],
)
def test_capitalised_words_and_places_are_not_names(invented_tagger: Tagger, headline: str) -> None:
    tagging = invented_tagger.tag(headline, "")
    assert tagging.people == ()
    assert tagging.names == ()


@pytest.mark.parametrize(
    "headline",
    [
        "El premio Zelda Quarrymoor ya tiene ganador",
        "Une rue Zelda Quarrymoor inaugurée dans la ville",
        "Il premio Zelda Quarrymoor va a una giovane cantante",
    ],
)
def test_a_prize_or_street_named_after_a_person_is_not_tagged(invented_tagger: Tagger, headline: str) -> None:
    assert tag_names(invented_tagger, headline) == []


def test_capitals_identify_a_name_of_ordinary_words_at_the_start_of_a_headline() -> None:
    tagger = Tagger(Gazetteer.of([make_entry("Mar Noche", needs=frozenset({"es"}))]))
    assert tag_names(tagger, "Mar Noche desvela su romance con el torero") == ["Mar Noche"]
    assert tag_names(tagger, "Mar noche y día en la playa de la ciudad") == []


def test_a_name_in_the_german_genitive_is_tagged(invented_tagger: Tagger) -> None:
    assert tag_names(invented_tagger, "Quarrymoors Tochter zeigt sich mit ihrem neuen Freund") == ["Zelda Quarrymoor"]


def test_a_name_at_the_end_of_a_german_compound_is_not_tagged(invented_tagger: Tagger) -> None:
    assert tag_names(invented_tagger, "Die neue Schlager-Quarrymoor zeigt sich mit ihrem Freund") == []


@pytest.mark.parametrize(
    ("language", "headline"),
    [
        ("es", "Los Quarrymoor celebran la Navidad en la playa"),
        ("fr", "Les Quarrymoor fêtent Noël à la montagne"),
        ("it", "I Quarrymoor festeggiano il Natale in montagna"),
        ("de", "Die Quarrymoors feiern Weihnachten am Strand"),
        ("en", "The Quarrymoors celebrate Christmas at the beach"),
    ],
)
def test_a_family_name_with_an_article_tags_the_couple_in_each_language(language: str, headline: str) -> None:
    husband = make_entry(
        "Orlo Quarrymoor",
        Alias("Quarrymoor", ROMANCE | {"de"}),
        fame=2,
        links=(Relationship("spouse", "alma-quarrymoor"),),
    )
    wife = make_entry("Alma Quarrymoor", fame=2)
    tagger = Tagger(Gazetteer.of([husband, wife]))
    assert {person.name for person in tagger.tag(headline, "", language).people} == {
        "Orlo Quarrymoor",
        "Alma Quarrymoor",
    }


def test_a_kinship_word_in_a_show_title_does_not_mark_a_relative(invented_tagger: Tagger) -> None:
    assert tag_names(invented_tagger, "Gran Hermano, Quarrymoor gana la prueba de la semana") == ["Zelda Quarrymoor"]
    assert tag_names(invented_tagger, "Habla el hermano, Quarrymoor, de la casa") == []


def test_a_title_may_be_lower_case(invented_tagger: Tagger) -> None:
    assert tag_names(invented_tagger, "La princesa Olvia visita un colegio con su hija") == ["Princess Olvia"]


def test_a_surname_in_a_long_story_needs_the_full_name() -> None:
    tagger = Tagger(Gazetteer.of([make_entry("Zelda Quarrymoor", Alias("Quarrymoor", frozenset({"de"})))]))
    opening = "Der Sänger und seine Freundin waren mit dem Quarrymoor auf der Bühne und haben sich gefreut. "
    rest = " ".join(f"Am {number}. Tag kam w{number} mit dem Hund x{number} in die Stadt." for number in range(40))
    assert tag_names(tagger, "Ein Abend in der Stadt", opening, "de") == ["Zelda Quarrymoor"]
    assert tag_names(tagger, "Ein Abend in der Stadt", opening + rest, "de") == []
    assert tag_names(tagger, "Ein Abend in der Stadt", opening + "Zelda Quarrymoor sang. " + rest, "de") == [
        "Zelda Quarrymoor"
    ]


def test_a_function_word_at_the_start_of_a_sentence_is_not_a_name() -> None:
    tagger = Tagger(Gazetteer.of([make_entry("Solange", occupations=("singer",))]))
    assert tag_names(tagger, "Solange die Sonne scheint, bleibt der Zoo in der Stadt offen") == []
    assert tag_names(tagger, "Solange sings in the city") == ["Solange"]


def test_a_title_of_nobility_may_be_lower_case() -> None:
    tagger = Tagger(Gazetteer.of([make_entry("Zelda Quarrymoor", "marquesa de Olvia")]))
    assert tag_names(tagger, "La marquesa de Olvia celebra su cumpleaños en el palacio") == ["Zelda Quarrymoor"]


def test_a_shared_surname_refers_to_the_celebrity_of_the_storys_language() -> None:
    german_star, english_star = (
        make_entry("Berta Quarrymoor", Alias("Quarrymoor", frozenset({"de"}))),
        make_entry("Orlo Quarrymoor", "Quarrymoor"),
    )
    tagger = Tagger(Gazetteer.of([german_star, english_star]))
    assert tag_names(tagger, "Quarrymoor zeigt sich mit ihrem neuen Freund") == ["Berta Quarrymoor"]
    assert tag_names(tagger, "Quarrymoor was seen with a new boyfriend") == ["Orlo Quarrymoor"]


def test_an_occupation_or_kinship_word_in_the_storys_language_marks_an_unknown_person(invented_tagger: Tagger) -> None:
    for headline, name in (
        ("Muere el actor Rodolfo Quinterrosa a los 80 años", "Rodolfo Quinterrosa"),
        ("È morto l'attore Gualtiero Bressomano, aveva 80 anni", "Gualtiero Bressomano"),
        ("Schauspieler Tobias Langenhofer ist mit 60 Jahren gestorben", "Tobias Langenhofer"),
    ):
        assert [unknown.name for unknown in invented_tagger.tag(headline, "").names] == [name]


@pytest.mark.parametrize(
    ("headline", "people"),
    [
        ("La reina Letizia y la princesa Leonor visitan Oviedo", {"queen-letizia", "princess-leonor"}),
        ("Fernanda Montenegro e Fernanda Torres gravam um filme juntas", {"fernanda-montenegro", "fernanda-torres"}),
        ("Nagui présente une émission avec Clara Luciani", {"nagui", "clara-luciani"}),
        ("Günther Jauch und Thomas Gottschalk moderieren die Show", {"gunther-jauch", "thomas-gottschalk"}),
        ("Mara Venier e Carlo Conti conducono il programma", {"mara-venier", "carlo-conti"}),
    ],
)
def test_the_shipped_gazetteer_has_each_countrys_celebrities(
    shipped_tagger: Tagger, headline: str, people: set[str]
) -> None:
    assert {person.id for person in shipped_tagger.tag(headline, "").people} == people


@pytest.mark.parametrize(
    ("headline", "names"),
    [
        ("Chiara Bressomano canta nella piazza del paese", ["Chiara Bressomano"]),  # a given name of the language
        ("Nuevo disco de Isabel Quinterrosa: así suena", ["Isabel Quinterrosa"]),
        ("Oliver Becker singt heute in der Stadt", ["Oliver Becker"]),  # a surname that is a word, too
        ("Villa Quinterrosa acoge un festival de danza", []),
        ("Das Oliver Langenhofer Institut sucht Personal", []),
    ],
)
def test_an_unknown_person_is_distinguished_from_a_place_in_a_headline(headline: str, names: list[str]) -> None:
    tagger = Tagger(Gazetteer.of([*PEOPLE, make_entry("Berta Becker")]))
    assert [unknown.name for unknown in tagger.tag(headline, "").names] == names


def test_a_full_name_after_another_first_name_is_not_tagged() -> None:
    tagger = Tagger(Gazetteer.of([make_entry("Luis Marble", needs=frozenset({"film", "es"}))]))
    assert tag_names(tagger, "Habla el pescador", "El barco de Luis Marble volvió a la ciudad.", "es") == [
        "Luis Marble"
    ]
    assert tag_names(tagger, "Habla el pescador", "El barco de José Luis Marble volvió a la ciudad.", "es") == []
