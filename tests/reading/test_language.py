"""A story has the language of its text."""

import random

import pytest

from aggregator.model import Headline
from aggregator.reading.headline import reading_from_headline
from aggregator.reading.language import CODES, SCRIPTS, choose_language
from tests.support.pages import TITLE, extract_story, make_article, make_page, utc

TEXTS = {
    "en": "The singer has bought an old boat and lives on it with her two dogs, as she said on Monday in a show that "
    "was about the sea and the people who work there.",
    "es": "La cantante ha comprado un barco viejo y vive en él con sus dos perros, según dijo el lunes en un programa "
    "sobre el mar y la gente que trabaja en la costa.",
    "nl": "De zangeres heeft een oude boot gekocht en woont daar met haar twee honden, zo zei ze op maandag in een "
    "programma over de zee en de mensen die er werken.",
    "ru": "Певица купила старую лодку и живёт на ней со своими двумя собаками, как она рассказала в понедельник в "
    "программе о море и о людях, которые там работают уже много лет.",
    "ja": "歌手は古い船を買い、二匹の犬と一緒にそこで暮らしていると月曜日の番組で話した。",
    "zh": "这位歌手买了一艘旧船并和她的两只狗住在船上。",
    "ko": "가수는 낡은 배를 사서 개 두 마리와 함께 살고 있다고 월요일 방송에서 말했다.",
}


@pytest.mark.parametrize("declared", [None, "en"])
@pytest.mark.parametrize("language", TEXTS)
def test_the_text_decides_if_the_declaration_is_missing_or_wrong(language: str, declared: str | None) -> None:
    assert choose_language(declared, TEXTS[language]) == language


def test_a_declared_language_without_a_word_list_is_kept() -> None:
    assert choose_language("gl", TEXTS["es"]) == "gl"


def test_a_foreign_title_does_not_overrule_the_declaration() -> None:
    assert choose_language("de", "The House by the Sea") == "de"


@pytest.mark.parametrize("text", ["", "2026", "Odalys Merrowick"])
def test_a_text_without_ordinary_words_has_no_language(text: str) -> None:
    assert choose_language(None, text) is None


def test_a_page_in_an_english_template_has_the_language_of_its_story() -> None:
    body = "".join(f"<p>{TEXTS['es']} {number}</p>" for number in range(4))
    assert extract_story(make_article(body).replace(TITLE, "Una cantante se muda al mar")).language == "es"


def test_a_date_is_parsed_in_the_language_of_the_template() -> None:
    story = extract_story(make_article(before="<span class='date'>5 augusti 2026</span>", language="sv"))
    assert story.language == "en"
    assert story.published == utc(2026, 8, 5)


def test_a_headline_story_without_a_declaration_has_a_language() -> None:
    headline = Headline("Odalys Merrowick Buys an Old Boat and Moves to the Sea")
    assert reading_from_headline(make_page(""), headline).story.language == "en"


def test_any_mixture_of_words_gives_a_known_code_or_none(rng: random.Random) -> None:
    words = [*" ".join(TEXTS.values()).split(), "\0", "\ud800", "İ", "42"]
    for _ in range(100):
        text = " ".join(rng.choices(words, k=rng.randrange(60)))
        assert choose_language(rng.choice([None, *CODES]), text) in {None, *CODES, *SCRIPTS}
