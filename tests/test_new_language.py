"""The recipe "Adding a language" in CONTRIBUTING.md works, and leaves the other languages as they were."""

import json
import re
import shutil
import subprocess
import sys
from pathlib import Path
from textwrap import dedent
from typing import Any

import pytest

from tests.support.forked import ROOT

RECIPE = (ROOT / "CONTRIBUTING.md").read_text(encoding="utf-8").split("## Adding a language\n")[1].split("\n## ")[0]
FILE_WITH_CONTENT = re.compile(r"write `([\w/]+\.txt)`.*?```text\n(.*?) *```", re.DOTALL)
INVENTED_TEXT = "Zelda Quarrymoor ek ul frouzo Peter zhira brulofta vo ul marzen"
OTHER_TEXTS = [
    ("en", "She said that he was with her at the wedding of his sister"),
    ("en", "Quarrymoor is in Los Angeles for la Renta"),
    ("es", "El cantante reaparece con su novia en el estreno de la película"),
    ("de", "Der Sänger zeigt sich mit seiner neuen Freundin auf der Bühne"),
]
# The languages are loaded on import, so this program runs in a process of its own, on the changed copy.
PROGRAM = """
import json, sys

from aggregator.clusters.words import is_content_word
from aggregator.config.settings import list_digest_languages
from aggregator.happenings.detect import detect_in_language
from aggregator.people import Gazetteer, Tagger
from aggregator.people.spelling.language import detect_language, guess_language, is_frequent_word, rules_of
from aggregator.reading.language import choose_language
from aggregator.people.boilerplate import UI_LABEL
from tests.support.gazetteer_entries import CAST

text, *other_texts = sys.argv[1:]
tagger = Tagger(Gazetteer.of(CAST))
family = "Jane Oddlestone ul frouzo Peter."
print(json.dumps({
    "detected": detect_language(text),
    "language of a page": choose_language(None, text),
    "others": [guess_language(other) for other in other_texts],
    "people": {code: len(tagger.tag("", family, code).people) for code in ("zz", "en")},
    "nicknames": sorted(rules_of("zz").NICKNAMES["petro"]),
    "articles": {code: sorted(rules_of(code).ARTICLES) for code in ("zz", "en")},
    "recognised by": [word for word in ("ul", "the", "sister") if is_frequent_word(word, rules_of("zz"))],
    "content words": [word for word in ("zhira", "marzen") if is_content_word(word, "zz")],
    "topics": detect_in_language(text, None),
    "is advertisement": bool(UI_LABEL.match("reklamzo")),
    "digest languages": list_digest_languages(),
}))
"""


def follow_recipe(package: Path) -> None:
    for path, content in FILE_WITH_CONTENT.findall(RECIPE):
        (package / path).write_text(dedent(content), encoding="utf-8")
    module = package / "people" / "word_lists.py"
    source = module.read_text(encoding="utf-8")
    module.write_text(re.sub(r"(?m)^(OTHER_LANGUAGES = \(.*)\)$", r'\1, "zz")', source), encoding="utf-8")
    shutil.copy(package / "config" / "locale" / "de.po", package / "config" / "locale" / "zz.po")


@pytest.fixture(scope="module")
def results(tmp_path_factory: pytest.TempPathFactory) -> Any:
    """What PROGRAM prints in a copy of the package that has the new language."""
    folder = tmp_path_factory.mktemp("checkout")
    follow_recipe(shutil.copytree(ROOT / "aggregator", folder / "aggregator"))
    shutil.copytree(ROOT / "tests" / "support", folder / "tests" / "support")
    command = [sys.executable, "-c", PROGRAM, INVENTED_TEXT, *(text for _, text in OTHER_TEXTS)]
    return json.loads(subprocess.run(command, cwd=folder, stdout=subprocess.PIPE, check=True).stdout)


def test_the_language_is_detected_without_endings_or_letters(results: Any) -> None:
    assert results["detected"] == "zz"


def test_a_page_that_declares_no_language_gets_the_new_one(results: Any) -> None:
    assert results["language of a page"] == "zz"


def test_the_other_languages_are_still_detected(results: Any) -> None:
    assert results["others"] == [language for language, _ in OTHER_TEXTS]


def test_people_are_found_by_the_words_of_the_language(results: Any) -> None:
    assert results["people"] == {"zz": 2, "en": 1}


def test_a_list_of_pairs_is_read_as_in_english(results: Any) -> None:
    assert results["nicknames"] == ["pez"]


def test_a_missing_list_is_taken_from_english(results: Any) -> None:
    assert results["articles"]["zz"] == results["articles"]["en"]


def test_english_words_are_no_sign_of_the_language(results: Any) -> None:
    assert results["recognised by"] == ["ul"]


def test_its_function_words_say_nothing_about_an_event(results: Any) -> None:
    assert results["content words"] == ["marzen"]


def test_its_headlines_get_topics(results: Any) -> None:
    assert results["topics"] == ["married"]


def test_its_label_of_an_advertisement_is_recognised(results: Any) -> None:
    assert results["is advertisement"]


def test_the_digest_offers_the_language(results: Any) -> None:
    assert "zz" in results["digest languages"]
