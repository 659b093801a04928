"""Every backend finds, ranks and highlights the words of other languages in the same way."""

from collections.abc import Iterator
from contextlib import closing

import pytest

from aggregator.index import Hit, Index, Search, open_index
from aggregator.index.query.nodes import Exact
from aggregator.index.query.parser import parse
from tests.support.backends import BACKENDS, open_filled_index
from tests.support.old_schemas import downgrade
from tests.support.stories import make_story

TEXTS = {  # by language
    "en": ("Lia D'Amato meets Finn O'Hara", "The chanteur sang at the Coupe d'Or with Connor, and he's divorced."),
    "fr": ("L’actrice vend ses bijoux", "Arrivée d'Avignon, elle dit qu’Ombeline Varo va à l'hôpital. Les chanteurs."),
    "it": ("Il regista parla dell'incidente", "Ha presentato le fidanzate ai figli. Poi ha visto Paola."),
    "es": ("Dos actrices, operadas", "Escriben canciones para los jueces."),
    "pt-BR": ("Zora nega traições", "Ela mostrou os anéis aos homens e aos casais."),
    "de": ("Zwei Hochzeiten in Köln", "Die Schauspielerinnen trafen ihre Männer auf der Straße."),
    "nl": ("Zanger geeft concerten", "Hij heeft twee dochters."),
    "tr": ("İpek Sarıkaya'dan haber", "Şarkıcılar sahneye çıktı."),
    "ru": ("Фёдор Заречный купил маяк", "Актёр рассказал о свадьбе."),
    "el": ("Ο γάμος της Ελπίδας", "Η τραγουδίστρια παντρεύτηκε."),
    "ar": ("أحمد يعلن خطوبته", "قال المُمَثِّل إن الحفل قريب."),
    "he": ("הַזַּמָּר חוזר", "הופעה חדשה."),
    "hi": ("अभिनेत्री की शादी", "फ़िल्म अगले साल आएगी।"),
    "ko": ("한도윤이 결혼을 발표했다", "소속사는 BTS와 콘서트를 연기했다."),
    "ja": ("女優の白波かなえが離婚を発表", "新作ドラマの撮影中にワールドツアーの結果を知った。"),
    "zh": ("歌手林晓舟昨天宣布订婚", "演唱会将在春天举行。"),
    "en-GB": ("Greta Müllerhof visits Åkergård", "Søren Bjørnvig read a pot of tea leaves."),
    "th": ("นักร้องประกาศแต่งงานแล้ว", "แฟนเพลงดีใจมาก"),
}
STORIES = [make_story(language, title, body, language=language) for language, (title, body) in TEXTS.items()]


@pytest.fixture(scope="module", params=BACKENDS)
def multilingual_index(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    with open_filled_index(STORIES, request, tmp_path_factory) as index:
        yield index


def search(index: Index, query: str) -> tuple[Hit, ...]:
    return index.search(Search(parse(query).node, highlighted=True)).hits


def list_highlights(hit: Hit) -> list[str]:
    """Return the highlighted parts of the title and the excerpts."""
    return [part.partition("\x03")[0] for part in " ".join([hit.title, *hit.excerpts]).split("\x02")[1:]]


HIGHLIGHTS = {  # by language and query
    "fr": {
        "avignon": ["Avignon"], "hopital": ["hôpital"], "d’Avignon": ["d", "Avignon"], "avig*": ["Avignon"],
        "avignan~": ["Avignon"], '"ombeline varo"': ["Ombeline", "Varo"], "bijou": ["bijoux"],
        '"va à l\'hôpital"': ["va", "à", "l", "hôpital"], "l'arrivé": ["Arrivée"],
    },
    "it": {"incidente": ["incidente"], "fidanzata figlio": ["fidanzate", "figli"], "paola": ["Paola"]},
    "es": {"actriz": ["actrices"], "operado": ["operadas"], "canción juez": ["canciones", "jueces"]},
    "pt-BR": {
        "traição": ["traições"], "TRAICAO": ["traições"], "title:traição": ["traições"],
        "anel homem casal": ["anéis", "homens", "casais"],
    },
    "de": {
        "hochzeit": ["Hochzeiten"], "schauspielerin mann strasse": ["Schauspielerinnen", "Männer", "Straße"],
        "koeln": ["Köln"],
    },
    "en-GB": {
        "muellerhof": ["Müllerhof"], "mullerhof": ["Müllerhof"], "Aakergaard": ["Åkergård"], "bjoernvig": ["Bjørnvig"],
    },
    "nl": {"concert dochter": ["concerten", "dochters"]},
    "tr": {"ipek sarikaya": ["İpek", "Sarıkaya'dan"], "sahne": ["sahneye"]},
    "ru": {"федор": ["Фёдор"], "АКТЕР свадьба": ["Актёр", "свадьбе"], "заречного": ["Заречный"], "фед*": ["Фёдор"]},
    "el": {"γαμος": ["γάμος"], "ΓΑΜΟΣ": ["γάμος"], "γάμου": ["γάμος"]},
    "ar": {"احمد": ["أحمد"], "الممثل": ["المُمَثِّل"], "حفل": ["الحفل"]},
    "he": {"הזמר": ["הַזַּמָּר"]},
    "hi": {"शादी": ["शादी"], "फिल्म": ["फ़िल्म"]},
    "ko": {"한도윤 결혼": ["한도윤", "결혼"], "bts": ["BTS"], "콘서트": ["콘서트"]},
    "ja": {"離婚": ["離婚"], "白波かなえ": ["白波かなえ"], "ツアー": ["ツアー"]},
    "zh": {"林晓舟": ["林晓舟"], "林晓舟订婚": ["林晓舟", "订婚"]},
    "th": {"แต่งงาน": ["แต่งงาน"], "นักร้อง": ["นักร้อง"]},
    "en": {"d'amato": ["D", "Amato"], "o'hara": ["O'Hara"], "d'or": ["d'Or"], "divorce": ["divorced"]},
}  # fmt: skip


@pytest.mark.parametrize("language", HIGHLIGHTS)
def test_words_are_found_and_highlighted(multilingual_index: Index, language: str) -> None:
    actual = {
        query: [(hit.story.id, list_highlights(hit)) for hit in search(multilingual_index, query)]
        for query in HIGHLIGHTS[language]
    }
    assert actual == {query: [(language, parts)] for query, parts in HIGHLIGHTS[language].items()}


def test_other_words_are_not_found(multilingual_index: Index) -> None:
    queries = ("paolo", "hara", "d'connor", "body:traição", "zora -traição", "結婚", "도한", "शाद", '"nega traição"')
    assert [query for query in queries if search(multilingual_index, query)] == []


def test_a_digraph_does_not_match_a_plain_vowel(multilingual_index: Index) -> None:
    assert search(multilingual_index, "poet") == ()


def test_the_word_itself_ranks_above_its_other_forms(multilingual_index: Index) -> None:
    hits = search(multilingual_index, "actriz OR hochzeiten OR juez")
    assert [hit.story.id for hit in hits] == ["de", "es"]
    assert hits[1].score == pytest.approx(0.75)


def test_the_stored_texts_are_unchanged(multilingual_index: Index) -> None:
    stored = multilingual_index.get(list(TEXTS))
    assert [story and (story.title, story.body) for story in stored] == list(TEXTS.values())
    assert list(multilingual_index.scan_fields(Exact("id", "ru"), ["title"])) == [{"title": TEXTS["ru"][0]}]


def test_stories_of_an_older_schema_are_analysed_again(address: str) -> None:
    with closing(open_index(address)) as index:
        index.put(STORIES)
        index.refresh()
    downgrade(address)
    with closing(open_index(address)) as index:
        for query, language in (("traição", "pt-BR"), ("avignon", "fr"), ("결혼", "ko")):
            assert [hit.story.id for hit in search(index, query)] == [language]
