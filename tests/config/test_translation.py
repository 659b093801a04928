"""The catalogues, and the choice of a language."""

import re
from concurrent.futures import ThreadPoolExecutor
from functools import cache

import pytest
from babel.messages.extract import extract_from_file
from babel.messages.pofile import read_po

from aggregator.channels.mail import DEFAULT_SENDER_NAME
from aggregator.config import Config
from aggregator.config.settings import DEFAULT_WEB_NAME, LOCALE_DIR, list_digest_languages
from aggregator.config.translation import gettext, ngettext, use_language
from aggregator.digest.contents.changes import CHANGE_KINDS
from aggregator.digest.contents.items import UPDATE_HEADINGS
from aggregator.digest.contents.placeholder import PLACEHOLDER
from aggregator.digest.rendering.render import DEFAULT_NAME
from aggregator.errors import BadSetting
from aggregator.model import EVIDENCE_HEADINGS
from aggregator.search.ranking.caveats import CORRECTION_HEADING, NOTE_HEADING
from aggregator.search.sourcing.shown_labels import PLAIN_HEADING

# These reach `gettext` in variables, where Babel can't find them.
LABELS = {PLAIN_HEADING, *EVIDENCE_HEADINGS.values(), *UPDATE_HEADINGS.values(), *CHANGE_KINDS}
LABELS |= {CORRECTION_HEADING, NOTE_HEADING}
TITLES = {DEFAULT_NAME, DEFAULT_SENDER_NAME, DEFAULT_WEB_NAME, PLACEHOLDER}


@cache
def extract_messages():
    messages = LABELS | TITLES
    for pattern, method in (("*.py", "python"), ("*.jinja", "jinja2.ext:babel_extract")):
        for path in LOCALE_DIR.parents[1].rglob(pattern):
            if b"gettext(" in path.read_bytes():
                messages |= {message for _, message, _, _ in extract_from_file(method, path)}
    return messages


def list_placeholders(text):
    """Return the placeholders of a text, and its stray percent signs."""
    return sorted(re.findall(r"%(?:\(\w+\)s)?", text))


@pytest.fixture(params=list_digest_languages()[1:])
def catalogue(request):
    with (LOCALE_DIR / f"{request.param}.po").open("rb") as file:
        return [message for message in read_po(file, abort_invalid=True) if message.id and not message.fuzzy]


def test_a_catalogue_has_exactly_the_messages_of_the_program(catalogue):
    assert {message.id for message in catalogue} == extract_messages()


def test_each_message_is_translated_with_all_its_placeholders(catalogue):
    for message in catalogue:
        english = message.id[0] if message.pluralizable else message.id
        for translation in message.string if message.pluralizable else [message.string]:
            assert translation, english
            translation = translation.replace("un’altra", "%(num)s altra")  # Italian spells this number out
            assert list_placeholders(translation) == list_placeholders(english), english


@pytest.mark.parametrize(
    ("language", "count", "expected"),
    [("en", 1200, "1,200 outlets"), ("de", 1, "1 Medium"), ("de", 1200, "1.200 Medien"), ("fr", 0, "0 média")],
)
def test_a_count_follows_the_rules_of_its_language(language, count, expected):
    with use_language(language):
        assert ngettext("%(num)s outlet", "%(num)s outlets", count) == expected


def test_a_language_holds_only_in_its_block_and_its_thread():
    with ThreadPoolExecutor() as other_thread, use_language("de"):
        assert gettext("Also") == "Außerdem"
        assert other_thread.submit(gettext, "Also").result() == "Also"
    assert gettext("Also") == "Also"


def test_the_error_for_an_unknown_language_lists_the_known_ones(monkeypatch):
    monkeypatch.setenv("AGGREGATOR_DIGEST_LANGUAGE", "german")
    with pytest.raises(BadSetting, match=r"DIGEST_LANGUAGE.*'german'; use one of: en, de, es, fr, it, pt"):
        Config.load()
