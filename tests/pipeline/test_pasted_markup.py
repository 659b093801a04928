"""Markup in headlines, summaries and addresses goes, and the outlet's own words stay."""

from datetime import UTC, datetime

import pytest

from aggregator.model import Headline, Page
from aggregator.operations.importing.values import parse_body, parse_title, parse_url
from aggregator.operations.sites.url_input import NamedUrl, find_urls
from aggregator.reading.headline import reading_from_headline
from aggregator.reading.jsonld import plain_text
from aggregator.utils.urls import canonical

URL = "https://glint.example/news/ferry_(2026)?id=1&copy=2"


def read_summary(summary: str) -> str:
    page = Page(URL, b"", "glint", datetime(2026, 11, 20, tzinfo=UTC), 403)
    return reading_from_headline(page, Headline("A singer buys a ferry", summary=summary)).story.body


CLEANERS = pytest.mark.parametrize("clean", [plain_text, parse_title, parse_body, read_summary])


@CLEANERS
@pytest.mark.parametrize("show", ["<Lantern Street>", "<A Quiet Ferry>", "<Time>", "<Re:Born>", "<B-Side 2>"])
@pytest.mark.parametrize("name", ["Nova Vale", '<a href="/nova">Nova Vale</a>'])
def test_words_in_angle_brackets_stay(clean, show, name):
    assert clean(f"{name} sings on {show} at dawn.") == f"Nova Vale sings on {show} at dawn."


@pytest.mark.parametrize("clean", [plain_text, parse_title])
@pytest.mark.parametrize("tags", ["<o:p>", "<o:p></o:p>", "<BR>", "<b>", "<font size=2>", "<x-ad></x-ad>", "<wbr/>"])
def test_real_markup_leaves_a_headline(clean, tags):
    assert clean(f"Nova Vale sings {tags} at dawn") == "Nova Vale sings at dawn"


@pytest.mark.parametrize("summary", ["<p>She sails on Monday.</p>", "She sails on Monday."])
def test_an_escaped_cdata_wrapper_leaves_a_summary(summary):
    assert read_summary(f"<![CDATA[{summary}]]>") == "She sails on Monday."


@pytest.mark.parametrize("form", ["[{0}]({0})", '[Read [1]]({0} "more")', "<{0}>", "`{0}`", "**[Read]({0})**", "{0}"])
@pytest.mark.parametrize("url", [URL, URL.replace("&", "&amp;")])
def test_an_address_loses_its_markdown_and_its_escaped_ampersands(form, url):
    assert parse_url(form.format(url)) == URL
    assert [link.url for link in find_urls(form.format(url))] == [URL]


def test_the_label_of_a_link_is_its_name():
    assert list(find_urls(f"- [Glint]({URL}), daily")) == [NamedUrl(URL, "Glint")]


@pytest.mark.parametrize("ampersand", ["&amp;", "&amp;amp;", "&amp;#038;", "&#38;"])
def test_cleaning_an_address_keeps_the_id_of_its_story(ampersand):
    url = URL.replace("&", ampersand)
    assert canonical(parse_url(url)) == canonical(url)
