"""The table of formats."""

import csv
import json
from dataclasses import replace
from typing import get_args

import lxml.html
import pytest
from lxml import etree
from markdown_it import MarkdownIt

from aggregator.digest import render
from aggregator.digest.formats import FILE_FORMATS, Format, find_format
from tests.support.editions import EDITION, ENTRY, EVENT

HOSTILE = '<script>x("1")</script> ]]> [a](b) R&B &amp; &#38; *c*'
# How the reader of each format gets its texts
READERS = {
    "html": lambda text: lxml.html.fromstring(text).xpath("//text()"),
    "markdown": lambda text: lxml.html.fromstring(MarkdownIt().render(text)).xpath("//text()"),
    "text": str.splitlines,
    "json": lambda text: json.loads(text)["events"][0]["lead"].values(),
    "atom": lambda text: etree.fromstring(text.encode()).xpath("//text()"),
    "csv": lambda text: [cell for row in csv.reader(text.splitlines()) for cell in row],
}
HOSTILE_EDITION = replace(EDITION, events=(replace(EVENT, lead=replace(ENTRY, title=HOSTILE)),))


def test_each_format_is_in_the_table_and_is_found_by_its_suffixes() -> None:
    assert tuple(FILE_FORMATS) == get_args(Format)
    for form, file_format in FILE_FORMATS.items():
        for suffix in (file_format.suffix, *file_format.other_suffixes):
            assert find_format(suffix.upper()) == form
    assert find_format(".pdf") is None


@pytest.mark.parametrize("form", FILE_FORMATS)
@pytest.mark.parametrize("language", ["en", "de"])
def test_a_hostile_headline_stays_text(form: Format, language: str) -> None:
    assert HOSTILE in READERS[form](render(HOSTILE_EDITION, form, language=language))


def test_markdown_has_no_backslash_that_jekyll_would_print() -> None:
    assert "\\&" not in render(HOSTILE_EDITION, "markdown")
