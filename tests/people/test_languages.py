"""Headlines in the languages that have rules of their own, about invented celebrities and plain facts."""

import pytest

from aggregator.people import Gazetteer, Tagger
from aggregator.people.gazetteer.entry import Alias, Link
from aggregator.people.spelling.language import LANGUAGES, guess_language
from tests.people.conftest import entry

ROMANCE = frozenset({"es", "pt", "fr", "it"})
PEOPLE = (
    entry("Zelda Quarrymoor", Alias("Quarrymoor", ROMANCE | {"de"}), Alias("Zelda", frozenset({"de"}))),
    entry("Alba Ventrosa", Alias("Alba", frozenset({"es"})), occupations=("singer",)),
    entry("Ibbie Quarrymoor"),
    entry("Princess Olvia", "princesa Olvia", occupations=("royal",)),
)


@pytest.fixture(scope="module")
def known() -> Tagger:
    return Tagger(Gazetteer.of(PEOPLE))


def found(tagger: Tagger, title: str, body: str = "", language: str | None = None) -> list[str]:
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
def test_the_language_of_a_headline_is_told_by_its_small_words(language: str, headline: str) -> None:
    assert guess_language(headline) == language


def test_a_name_that_one_press_uses_tells_languages_with_the_same_words_apart() -> None:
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
def test_a_surname_alone_is_enough_in_the_languages_that_the_gazetteer_gives(known: Tagger, headline: str) -> None:
    assert found(known, headline) == ["Zelda Quarrymoor"]


def test_a_name_of_one_language_means_nobody_in_another(known: Tagger) -> None:
    assert found(known, "Zelda zeigt sich mit ihrem neuen Freund") == ["Zelda Quarrymoor"]
    assert found(known, "Zelda reaparece con su novio en el estreno") == []
    assert found(known, "Quarrymoor was seen with her new boyfriend") == []


def test_a_surname_is_not_the_persons_if_the_story_gives_it_to_somebody_else(known: Tagger) -> None:
    body = "La fiscal Berta Quarrymoor pidió la pena. Quarrymoor habló de los hechos con los periodistas."
    assert found(known, "Juicio en la ciudad", body, "es") == []


def test_a_familys_or_another_persons_comparison_is_not_the_person(known: Tagger) -> None:
    assert found(known, "La casa de la familia Quarrymoor sale a la venta") == []
    assert found(known, "Llega el Quarrymoor de los Andes para ganar la copa") == []


def test_a_first_name_that_many_bear_needs_a_word_of_the_persons_trade(known: Tagger) -> None:
    assert found(known, "Alba presenta su nueva canción en un concierto") == ["Alba Ventrosa"]
    assert found(known, "Alba cuenta cómo perdió a su perro en el parque") == []


def test_a_relative_in_a_headline_may_lack_the_surname(known: Tagger) -> None:
    assert found(known, "Zelda Quarrymoor et sa soeur Ibbie réunies pour une fête") == [
        "Zelda Quarrymoor",
        "Ibbie Quarrymoor",
    ]
    assert found(known, "Zelda Quarrymoor et Ibbie réunies pour une fête") == ["Zelda Quarrymoor"]


@pytest.mark.parametrize(
    "headline",
    [
        "Monte Bianco, valanga nella notte",
        "Cruz Roja busca voluntarios en la ciudad",
        "La Stella di Natale accende la piazza",
        "Marina di Ravenna, folla in spiaggia per la festa",
    ],
)
def test_words_and_places_with_capitals_are_no_names(known: Tagger, headline: str) -> None:
    tagging = known.tag(headline, "")
    assert (tagging.people, tagging.names) == ((), ())


@pytest.mark.parametrize(
    "headline",
    [
        "El premio Zelda Quarrymoor ya tiene ganador",
        "Une rue Zelda Quarrymoor inaugurée dans la ville",
        "Il premio Zelda Quarrymoor va a una giovane cantante",
    ],
)
def test_a_prize_or_a_street_is_not_the_person_whose_name_it_has(known: Tagger, headline: str) -> None:
    assert found(known, headline) == []


def test_a_name_of_ordinary_words_is_told_by_its_capitals_at_the_beginning_of_a_headline() -> None:
    tagger = Tagger(Gazetteer.of([entry("Mar Noche", needs=frozenset({"es"}))]))
    assert found(tagger, "Mar Noche desvela su romance con el torero") == ["Mar Noche"]
    assert found(tagger, "Mar noche y día en la playa de la ciudad") == []


def test_a_german_genitive_is_not_a_part_of_the_name(known: Tagger) -> None:
    assert found(known, "Quarrymoors Tochter zeigt sich mit ihrem neuen Freund") == ["Zelda Quarrymoor"]


def test_a_german_compound_is_not_the_name_at_its_end(known: Tagger) -> None:
    assert found(known, "Die neue Schlager-Quarrymoor zeigt sich mit ihrem Freund") == []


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
def test_a_family_is_named_by_its_article_as_each_language_writes_it(language: str, headline: str) -> None:
    him = entry(
        "Orlo Quarrymoor", Alias("Quarrymoor", ROMANCE | {"de"}), fame=2, links=(Link("spouse", "alma-quarrymoor"),)
    )
    her = entry("Alma Quarrymoor", fame=2)
    tagger = Tagger(Gazetteer.of([him, her]))
    assert {person.name for person in tagger.tag(headline, "", language).people} == {
        "Orlo Quarrymoor",
        "Alma Quarrymoor",
    }


def test_a_show_that_is_called_after_a_brother_has_no_relatives(known: Tagger) -> None:
    assert found(known, "Gran Hermano, Quarrymoor gana la prueba de la semana") == ["Zelda Quarrymoor"]
    assert found(known, "Habla el hermano, Quarrymoor, de la casa") == []


def test_a_title_may_be_written_small(known: Tagger) -> None:
    assert found(known, "La princesa Olvia visita un colegio con su hija") == ["Princess Olvia"]


def test_a_long_story_names_in_full_whom_it_is_on() -> None:
    tagger = Tagger(Gazetteer.of([entry("Zelda Quarrymoor", Alias("Quarrymoor", frozenset({"de"})))]))
    told = "Der Sänger und seine Freundin waren mit dem Quarrymoor auf der Bühne und haben sich gefreut. "
    rest = " ".join(f"Am {number}. Tag kam w{number} mit dem Hund x{number} in die Stadt." for number in range(40))
    assert found(tagger, "Ein Abend in der Stadt", told, "de") == ["Zelda Quarrymoor"]
    assert found(tagger, "Ein Abend in der Stadt", told + rest, "de") == []
    assert found(tagger, "Ein Abend in der Stadt", told + "Zelda Quarrymoor sang. " + rest, "de") == [
        "Zelda Quarrymoor"
    ]


def test_a_small_word_is_no_name_at_the_beginning_of_a_sentence() -> None:
    tagger = Tagger(Gazetteer.of([entry("Solange", occupations=("singer",))]))
    assert found(tagger, "Solange die Sonne scheint, bleibt der Zoo in der Stadt offen") == []
    assert found(tagger, "Solange sings in the city") == ["Solange"]


def test_a_title_of_nobility_may_be_written_small() -> None:
    tagger = Tagger(Gazetteer.of([entry("Zelda Quarrymoor", "marquesa de Olvia")]))
    assert found(tagger, "La marquesa de Olvia celebra su cumpleaños en el palacio") == ["Zelda Quarrymoor"]


def test_the_press_of_a_country_means_its_own_celebrity_by_a_surname_that_others_bear() -> None:
    own, other = (
        entry("Berta Quarrymoor", Alias("Quarrymoor", frozenset({"de"}))),
        entry("Orlo Quarrymoor", "Quarrymoor"),
    )
    tagger = Tagger(Gazetteer.of([own, other]))
    assert found(tagger, "Quarrymoor zeigt sich mit ihrem neuen Freund") == ["Berta Quarrymoor"]
    assert found(tagger, "Quarrymoor was seen with a new boyfriend") == ["Orlo Quarrymoor"]


def test_an_unknown_person_is_found_by_a_trade_or_a_relative_in_the_language_of_the_story(known: Tagger) -> None:
    for headline, name in (
        ("Muere el actor Rodolfo Quinterrosa a los 80 años", "Rodolfo Quinterrosa"),
        ("È morto l'attore Gualtiero Bressomano, aveva 80 anni", "Gualtiero Bressomano"),
        ("Schauspieler Tobias Langenhofer ist mit 60 Jahren gestorben", "Tobias Langenhofer"),
    ):
        assert [one.name for one in known.tag(headline, "").names] == [name]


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
def test_the_countries_own_celebrities_are_known(shipped: Tagger, headline: str, people: set[str]) -> None:
    assert {person.id for person in shipped.tag(headline, "").people} == people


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
def test_an_unknown_person_is_told_from_a_place_in_a_headline(headline: str, names: list[str]) -> None:
    tagger = Tagger(Gazetteer.of([*PEOPLE, entry("Berta Becker")]))
    assert [one.name for one in tagger.tag(headline, "").names] == names


def test_a_full_name_behind_another_first_name_is_somebody_elses() -> None:
    tagger = Tagger(Gazetteer.of([entry("Luis Marble", needs=frozenset({"film", "es"}))]))
    assert found(tagger, "Habla el pescador", "El barco de Luis Marble volvió a la ciudad.", "es") == ["Luis Marble"]
    assert found(tagger, "Habla el pescador", "El barco de José Luis Marble volvió a la ciudad.", "es") == []
