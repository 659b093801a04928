import json
import re
from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

import pytest
from lxml import etree

from aggregator.digest import (
    Edition,
    Format,
    Section,
    StoryLink,
    file_name,
    render,
)
from aggregator.digest.contents.quotes import CreditedQuote
from aggregator.digest.formats import FILE_FORMATS
from aggregator.digest.rendering.render import headline
from tests.support.editions import BRIEF, CHANGE, EDITION, EMPTY_EDITION, ENTRY, EVENT, LINK, PEOPLE_EDITION, xpath


def test_html_escapes_story_text_and_links_only_to_http_urls() -> None:
    text = render(replace(EDITION, also=(replace(BRIEF, url="javascript:x"),)), "html")
    assert xpath(text, "//script | //b | //i | //img | //*[@onclick] | //link") == []
    assert xpath(text, "string(//article/h2)") == 'A <script>alert("1")</script> [title](javascript:x) *stars* & `code`'
    assert xpath(text, "//article/h2/a/@href") == ["https://news.example/a_%28b%29?q=1&r='2'%22%3Cx%3E"]
    assert xpath(text, "//section[@id='also']//a/@href") == ["#"]  # not javascript:
    assert "src=" not in text
    assert "url(" not in text


def test_the_html_for_mail_uses_only_what_mail_clients_support() -> None:
    """It has a single style block, no CSS or elements that mail clients lack, and no remote content."""
    text = render(EDITION, "html", is_mail=True)
    assert len(xpath(text, "//style")) == 1
    assert not re.search(r"var\(|--\w|display: (grid|flex)|@import|<svg|<form", text)
    assert "prefers-color-scheme: dark" in text
    assert len(text.encode()) < 100_000  # some mail clients truncate longer mails


def test_an_event_shows_its_outlet_the_first_outlet_and_the_number_of_others() -> None:
    lines = [" ".join(line.text_content().split()) for line in xpath(render(EDITION, "html"), "//article/p")]
    assert lines == ["She opened a bakery. It smells.", "quay_street, first at Harbour_Post +7 outlets"]
    assert "quay\\_street, first at Harbour\\_Post, +7 outlets\n" in render(EDITION, "markdown")


def test_only_the_first_event_has_two_sentences() -> None:
    edition = replace(EDITION, events=(EVENT, replace(EVENT, id="c2")))
    assert xpath(render(edition, "html"), "//p[@class='excerpt']/text()") == [
        "She opened a bakery. It smells.", "She opened a bakery."
    ]  # fmt: skip
    assert render(edition, "markdown").count("It smells.") == render(edition, "text").count("It smells.") == 1


def test_only_the_first_event_has_a_picture_and_only_if_pictures_are_allowed() -> None:
    event = replace(EVENT, lead=replace(ENTRY, image="https://i.example/a.jpg"))
    edition = replace(EDITION, events=(event, replace(event, id="c2")))
    assert xpath(render(edition, "html"), "//img") == []
    assert xpath(render(edition, "html", images=True), "//img/@src") == ["https://i.example/a.jpg"]


def test_the_outlet_count_links_to_the_event_only_if_there_is_a_web_address() -> None:
    page = render(EDITION, "html", web="https://news.example/")
    assert xpath(page, "//p[@class='from']/a/@href") == ["https://news.example/clusters/c1"]
    assert xpath(render(EDITION, "html"), "//p[@class='from']/a") == []


@pytest.mark.parametrize(
    ("language", "direction"), [("he", "rtl"), ("ar-EG", "rtl"), ("es", "ltr"), ("en", "ltr"), ("", "auto")]
)
def test_a_headline_has_the_text_direction_of_its_language(language: str, direction: str) -> None:
    event = replace(EVENT, lead=replace(ENTRY, language=language))
    page = render(replace(EDITION, events=(event,), also=(replace(BRIEF, language=language),)), "html")
    assert xpath(page, "//article/h2/@dir | //p[@class='excerpt']/@dir | //li/a/@dir") == [direction] * 3
    assert xpath(page, "//article/h2/@lang") == [language]


def test_the_number_of_omitted_events_is_shown() -> None:
    edition = replace(EDITION, also=(BRIEF,), left_out=29)
    page = render(edition, "html")
    assert (
        " ".join(xpath(page, "string(//section[@id='also'])").split())
        == "Also A ferry <b>sails</b> Glimmer, +3 outlets"
    )
    for form in ("html", "markdown", "text"):
        assert "Not shown: 29 more events" in render(replace(edition, also=()), form)
        assert "Left out" not in render(EDITION, form)


@pytest.mark.parametrize(
    ("by", "others", "more", "expected"),
    [
        ("", (), 0, "quay_street"),
        ("quay_street", (LINK,), 0, "First at quay_street, +1 outlet"),
        ("Harbour_Post", (LINK,), 1, "quay_street, first at Harbour_Post, +1 outlet"),
        ("", (LINK,), 1, "quay_street, +2 outlets"),
    ],
)
def test_each_outlet_of_an_event_is_named_or_counted_once(
    by: str, others: tuple[StoryLink, ...], more: int, expected: str
) -> None:
    edition = replace(
        EMPTY_EDITION, day=EDITION.day, events=(replace(EVENT, by=by, first=None, others=others, more=more),)
    )
    assert render(edition, "text").splitlines()[-2] == expected


def test_a_story_from_another_day_shows_its_date() -> None:
    late = replace(ENTRY, published=datetime(2026, 11, 19, 8, tzinfo=UTC))
    edition = replace(EDITION, events=(replace(EVENT, lead=late),))
    for form in ("html", "markdown", "text"):
        assert "19 November" in render(edition, form)
        assert "20 November\n" not in render(EDITION, form)


@pytest.mark.parametrize("form", FILE_FORMATS)
def test_trends_comebacks_and_new_names_are_only_in_the_json(form: Format) -> None:
    without_people = replace(EDITION, trends=(), returns=(), newcomers=())
    assert (render(EDITION, form) != render(without_people, form)) == (form == "json")


def test_an_empty_section_has_no_heading() -> None:
    edition = replace(EMPTY_EDITION, events=(EVENT,))
    assert xpath(render(edition, "html"), "//h2[@class='section']") == []
    assert "\n## " not in render(edition, "markdown")


def test_only_a_digest_for_chosen_celebrities_has_a_section_for_each() -> None:
    assert "More about" not in render(EDITION, "html")
    page = render(PEOPLE_EDITION, "html")
    assert xpath(page, "//h2[@class='section']/text()")[:1] == ["More about Odalys <b>Merrowick</b>"]
    assert len(xpath(page, "//section[@id='odalys-merrowick']//li")) == 1


def test_a_story_about_several_celebrities_appears_once() -> None:
    page = render(PEOPLE_EDITION, "html")
    url = xpath(page, "//li/a/@href")[0].partition("?")[0]
    assert page.count(url) == 1
    edition = replace(PEOPLE_EDITION, events=(EVENT,))
    for form in ("html", "markdown", "text"):
        assert "more of" not in render(edition, form).lower()


def test_extra_sections_skip_stories_of_events_that_are_already_shown() -> None:
    same = replace(ENTRY, id="77", event=EVENT.id)
    section = Section("odalys-merrowick", "Odalys Merrowick", 2, (same, replace(same, id="78", event="c9")))
    edition = replace(PEOPLE_EDITION, events=(EVENT,), sections=(section,))
    assert [entry.id for (extra,) in [edition.extra_sections] for entry in extra.entries] == ["78"]
    assert replace(edition, also=(BRIEF,)).extra_sections == ()


def test_a_javascript_url_is_not_linked() -> None:
    edition = replace(EDITION, events=(replace(EVENT, lead=replace(ENTRY, url="javascript:alert(1)")),))
    for form in ("html", "markdown", "atom"):
        assert "javascript:alert" not in render(edition, form)


def test_markdown_escapes_special_characters_in_titles() -> None:
    text = render(PEOPLE_EDITION, "markdown")
    assert "# Celebrity digest, Friday, 20 November 2026\n" in text
    assert "## More about Odalys \\<b\\>Merrowick\\</b\\>\n" in text
    assert (
        '- [A \\<script\\>alert\\("1"\\)\\</script\\> \\[title\\]\\(javascript:x\\) \\*stars\\* & \\`code\\`](' in text
    )
    assert "(quay\\_street)" in text
    assert "> She opened a bakery. It smells." in render(EDITION, "markdown")


@pytest.mark.parametrize(
    ("title", "expected"), [("1. First", "1\\. First"), ("- dash", "\\- dash"), ("# no", "\\# no")]
)
def test_a_title_does_not_start_a_markdown_list_or_heading(title: str, expected: str) -> None:
    edition = replace(EDITION, events=(replace(EVENT, lead=replace(ENTRY, title=title)),))
    assert f"**[{expected}](" in render(edition, "markdown")


def atom_xpath(edition: Edition, path: str) -> Any:
    """Evaluate an XPath expression on the edition's Atom feed."""
    tree = etree.fromstring(render(edition, "atom").encode())
    return tree.xpath(path, namespaces={"a": "http://www.w3.org/2005/Atom"})


def test_a_feed_has_an_entry_for_each_event_and_each_change() -> None:
    edition = replace(EDITION, changes=(CHANGE,))
    assert atom_xpath(edition, "//a:entry/a:id/text()") == [
        "urn:celebrity-aggregator:digest:UTC:2026-11-20:c1",
        "urn:celebrity-aggregator:digest:UTC:2026-11-20:1:corrected",
    ]
    assert atom_xpath(edition, "//a:entry/a:title/text()")[1] == "Corrected: A <b>title</b>"
    assert atom_xpath(edition, "//a:updated/text()") == [*["2026-11-21T00:00:00Z"] * 2, "2026-11-20T23:05:00Z"]
    assert atom_xpath(edition, "//a:published/text()") == ["2026-11-20T23:05:00Z"]
    assert atom_xpath(edition, "//a:link/@href")[0] == "https://news.example/a_%28b%29?q=1&r='2'%22%3Cx%3E"


def test_the_content_of_a_feed_entry_is_html_with_story_text_escaped() -> None:
    content = atom_xpath(EDITION, "string(//a:content[@type='html'])")
    assert xpath(content, "//b | //i | //script") == []
    assert xpath(content, "//p/text()") == [
        "She opened a bakery. It smells. (quay_street)",
        "Quay_street had it <b>first</b>.",
    ]
    assert xpath(content, "//li")[-1].text == "and 6 more outlets"
    assert xpath(content, "//a/@href") == ["https://pier.example/c", "https://post.example/b", "#"]


def test_a_feed_is_valid_xml_even_with_control_characters_in_a_title() -> None:
    hostile = replace(ENTRY, title="\x00\x0b\ufffe\uffff\ud800]]> & <x>", authors=())
    edition = replace(EDITION, events=(replace(EVENT, lead=hostile),))
    assert atom_xpath(edition, "string(//a:entry/a:title)").strip() == "]]> & <x>"
    assert atom_xpath(edition, "string(//a:entry/a:author)") == "quay_street"


def test_json_contains_the_whole_edition() -> None:
    fields = json.loads(render(EDITION, "json"))
    assert fields["day"] == "2026-11-20"
    assert fields["stories"] == 12
    assert fields["duplicates"] == 1
    assert fields["sections"][0]["entries"][0]["published"] == "2026-11-20T23:05:00+00:00"


@pytest.mark.parametrize("form", ["html", "markdown", "atom"])
def test_an_empty_day_shows_a_notice(form: Format) -> None:
    assert "No story from this day" in render(EMPTY_EDITION, form)
    assert "was found to be about them." in render(replace(EMPTY_EDITION, people=("odalys-merrowick",)), form)


@pytest.mark.parametrize("form", FILE_FORMATS)
def test_equal_editions_give_equal_text(form: Format) -> None:
    assert render(EDITION, form) == render(replace(EDITION), form)
    assert render(EDITION, form).endswith("\n")


def test_the_file_name_contains_the_day_and_the_chosen_people() -> None:
    assert file_name(EDITION, "markdown") == "digest-2026-11-20.md"
    assert file_name(replace(EDITION, people=("a", "b")), "html") == "digest-2026-11-20-a-b.html"


def test_corrections_have_a_section_only_if_there_are_any() -> None:
    edition = replace(EDITION, changes=(CHANGE,))
    page = render(edition, "html")
    assert " ".join(xpath(page, "string(//section[@id='changes']//li)").split()) == (
        "A <b>title</b> corrected, quaystreetCorrection: <i>Friday</i>."
    )
    assert xpath(page, "//i") == []
    text = render(edition, "markdown")
    assert "## Corrections and removals\n" in text
    assert "(corrected, quaystreet): Correction: \\<i\\>Friday" in text
    assert json.loads(render(edition, "json"))["changes"][0]["what"] == "corrected"
    for form in ("html", "markdown"):
        assert "Corrections and removals" not in render(EDITION, form)


def test_many_corrections_are_counted() -> None:
    edition = replace(EDITION, changes=(CHANGE,) * 8)
    assert len(xpath(render(edition, "html"), "//section[@id='changes']//li")) == 5
    for form in ("html", "markdown", "text"):
        assert "And 3 more." in render(edition, form)


def test_html_and_text_begin_with_the_site_name() -> None:
    page = render(EDITION, "html", name="The <Evening> Tell")
    assert xpath(page, "//p[@class='name']//text()") == ["The <Evening> ", "Tell"]
    assert xpath(page, "//mark/text()") == ["Tell"]
    assert render(EDITION, "text", name="Tell").startswith("TELL\nFriday")
    watch_edition = replace(EDITION, watch="harbour")
    assert xpath(render(watch_edition, "html"), "//h1/text()") == ["harbour, Friday, 20 November 2026"]
    assert render(watch_edition, "text").startswith("CELEBRITY DIGEST: HARBOUR\n")


def test_the_headline_is_that_of_the_first_event_or_else_the_date() -> None:
    assert headline(EDITION).startswith("A <script>")
    assert headline(EMPTY_EDITION) == "Celebrity digest, Saturday, 21 November 2026"


@pytest.mark.parametrize(("story", "note", "count"), [(ENTRY.id, "", 1), ("other", "", 2), (ENTRY.id, "Read it.", 2)])
def test_the_outlet_of_the_lead_is_not_printed_twice_in_a_row(story: str, note: str, count: int) -> None:
    quote = CreditedQuote(story, ENTRY.url, ENTRY.outlet, "reportedly", "She reportedly bakes at night.")
    edition = replace(EDITION, events=(replace(EVENT, quote=quote, editor_note=note),))
    assert xpath(render(edition, "html"), "string(//article)").count(ENTRY.outlet) == count
