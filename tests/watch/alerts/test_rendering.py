from dataclasses import replace
from typing import Any

import pytest
from lxml import etree

from aggregator.digest.contents.items import StoryLink
from aggregator.watch.alerts.rendering import render_bulletin, render_feed, subject
from aggregator.watch.bulletin import Alert, Bulletin
from tests.support.bulletins import ALERT, BULLETIN, UPDATE
from tests.support.editions import xpath
from tests.support.newsroom import NOON


def test_page_text_is_escaped_and_only_http_urls_are_linked() -> None:
    page = render_bulletin(BULLETIN, "https://news.example").html
    assert xpath(page, "//script | //b | //i | //img | //link") == []
    assert xpath(page, "//h2/a/@href") == ["https://news.example/a?q='2'%22%3Cx%3E", "#"]
    assert xpath(page, "//a[text()='Details']/@href") == [
        "https://news.example/clusters/c1", "https://news.example/clusters/c2"
    ]  # fmt: skip
    assert "<script" in xpath(page, "string(//h2)")


def test_each_alert_shows_its_news_its_outlets_and_who_reported_it_first() -> None:
    text = render_bulletin(BULLETIN).text
    first, second, *_ = text.split("\n\n\n")
    assert "quay <b>street</b>, 20 November, 12:00" in first
    assert "Quay had it first, at 12:00.\nCovered by 3 outlets." in first
    assert second.strip().startswith("UPDATE: A <script>")
    assert "* Port tells of a denial." in second
    assert "javascript" not in text
    assert "\x1b" not in text + render_bulletin(BULLETIN).html


@pytest.mark.parametrize(
    ("alerts", "expected"),
    [
        ((replace(ALERT, title="It burns"),), "harbour: It burns"),
        ((replace(UPDATE, title="It burns"),), "harbour: update: port tells of a denial: It burns"),
        ((replace(ALERT, title="It burns"), UPDATE), "harbour: 2 events: It burns"),
        ((ALERT,), 'harbour: A <script>alert("1")</script> Bcc: eve@example.org title'),
    ],
)
def test_the_subject_summarises_the_alerts_on_one_line(alerts: tuple[Alert, ...], expected: str) -> None:
    assert subject(replace(BULLETIN, alerts=alerts)) == expected


def test_a_mail_has_our_name_and_each_heading_has_a_line_height_of_its_own() -> None:
    page = render_bulletin(BULLETIN, brand="Harbour news").html
    assert xpath(page, "string(//div[contains(@class, 'as-header')]/p)") == "Harbour news"
    assert ["line-height" in style for style in xpath(page, "(//h1 | //h2)/@style")] == [True] * 3


def test_a_test_message_is_marked_in_every_format() -> None:
    message = render_bulletin(Bulletin("harbour", 0, NOON, (), is_test=True))
    assert message.subject.startswith("[test] ")
    assert "This is a test" in message.text
    assert "This is a test" in message.html
    assert message.data["type"] == "test"


def test_rendering_is_deterministic_and_bulletin_ids_are_distinct() -> None:
    assert render_bulletin(BULLETIN) == render_bulletin(replace(BULLETIN))
    ids = {BULLETIN.id, replace(BULLETIN, number=2).id, replace(BULLETIN, watch="b").id}
    assert len(ids) == 3


def feed_xpath(text: str, path: str) -> Any:
    return etree.fromstring(text.encode()).xpath(path, namespaces={"a": "http://www.w3.org/2005/Atom"})


def test_a_feed_has_an_entry_for_each_alert_newest_first() -> None:
    later = replace(BULLETIN, number=2, at=NOON.replace(hour=15), alerts=(replace(ALERT, title="\ufffe]]> & later"),))
    text = render_feed(
        "harbour", [BULLETIN, later], NOON, "https://news.example/feeds/watches/x.atom", "https://news.example"
    )
    ids = feed_xpath(text, "//a:entry/a:id/text()")
    assert ids == [f"urn:celebrity-aggregator:alert:{bulletin.id}:{event}" for bulletin, event in
                   ((later, "c1"), (BULLETIN, "c1"), (BULLETIN, "c2"))]  # fmt: skip
    titles = feed_xpath(text, "//a:entry/a:title/text()")
    assert titles[0] == "]]> & later"
    assert titles[2].startswith("Update: ")
    assert feed_xpath(text, "string(a:updated)") == "2026-11-20T15:00:00Z"
    assert feed_xpath(text, "//a:entry/a:link[@rel='alternate']/@href")[2] == "#"


def test_a_feed_without_alerts_is_valid() -> None:
    text = render_feed("harbour", [], NOON, "")
    assert feed_xpath(text, "string(a:updated)") == "2026-11-20T12:00:00Z"


def test_the_feed_title_of_an_update_starts_with_its_news() -> None:
    later = replace(
        BULLETIN, number=2, alerts=(replace(UPDATE, title="It burns", news=("port " + "tells more " * 30,)),)
    )
    entries = feed_xpath(render_feed("harbour", [later], NOON, ""), "//a:entry/a:title/text()")
    assert entries[0].startswith("Update: port tells more tells")
    assert entries[0].endswith(" …: It burns")


def test_right_to_left_text_gets_a_dir_attribute() -> None:
    hebrew = replace(ALERT, title="“השחקנית” קנתה מעבורת", excerpt="היא גרה שם.")
    page = render_bulletin(replace(BULLETIN, alerts=(hebrew, ALERT))).html
    assert xpath(page, "//h2/@dir") == ["rtl", "ltr"]
    assert len(xpath(page, "//p[@dir='rtl']")) == 1


def test_a_message_includes_the_query_of_its_watch() -> None:
    message = render_bulletin(BULLETIN, query='"red carpet" <b>')
    assert 'It looks for "red carpet" <b>.\n' in message.text
    assert '"red carpet" <b>' in xpath(message.html, "string(//div[contains(@class, 'as-footer')])")


def test_the_title_of_a_watch_replaces_its_name_in_every_format() -> None:
    message = render_bulletin(BULLETIN, name="Harbour News")
    assert message.subject.startswith("Harbour News: ")
    assert message.data["watch_title"] == "Harbour News"
    assert render_bulletin(BULLETIN).data["watch_title"] == "harbour"
    assert "Harbour News" in feed_xpath(render_feed("harbour", [], NOON, "", name="Harbour News"), "string(a:title)")
    assert "harbour" in feed_xpath(render_feed("harbour", [], NOON, ""), "string(a:title)")


def test_a_story_that_names_the_person_only_in_its_text_is_marked() -> None:
    alert = replace(ALERT, title="It burns", outlet="quay", named_in_text=("Odalys Merrowick",))
    message = render_bulletin(replace(BULLETIN, alerts=(alert,)))
    assert message.subject == "harbour: mentioned in: It burns"
    assert message.headlines[0].note == "quay. Only the text of this story names Odalys Merrowick."


def test_a_chat_item_shows_the_news_or_else_the_outlet() -> None:
    assert [item.note for item in render_bulletin(BULLETIN).headlines] == [ALERT.outlet, *UPDATE.news]


def test_an_update_credits_the_new_headlines_of_other_stories() -> None:
    links = StoryLink(UPDATE.story, "It burns", "", "quay"), StoryLink("s2", "It is out", "", "port")
    alert = replace(UPDATE, title="It burns", headlines=links, news=("quay corrected its story",))
    message = render_bulletin(replace(BULLETIN, alerts=(alert,)))
    assert message.subject == "harbour: update: It burns"
    assert message.headlines[0].note == "quay corrected its story. “It is out” (port)"


def test_the_json_of_an_alert_has_its_date_and_links_to_the_site_if_there_is_one() -> None:
    (alert, _) = render_bulletin(BULLETIN, "https://news.example/").data["alerts"]
    assert alert["published"] == "2026-11-20T12:00:00+00:00"
    assert alert["page"] == "https://news.example/clusters/c1"
    assert "page" not in render_bulletin(BULLETIN).data["alerts"][0]
