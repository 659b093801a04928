"""Saving the watch form, including concurrent edits."""

from dataclasses import replace

import pytest
from lxml import html

from aggregator.watch import Watch, add_watch, get_watch, remove_watch
from aggregator.watch.watch import MAX_CHANNELS
from tests.support.durations import DAY
from tests.support.forms import FormUser, get_notices, get_only_watch
from tests.support.mail import Mailbox
from tests.support.newsroom import NOON
from tests.support.watches import make_outlet_story
from tests.support.web import HOSTILE, add_stories, get_text, make_app, make_client

TWO_NAMES = "Odalys Merrowick, Tavian Brightwater"
HARBOUR = Watch("harbour", "ferry", ("mail:ada@example.org", "feed"), NOON)
EDIT_PATH = "/watches/harbour/edit"


def test_a_list_of_names_in_the_search_means_any_of_them(user: FormUser) -> None:
    user.sign_in()
    page = user.press(user.open("/watches/new"), "Save", query=TWO_NAMES, feed="on")
    assert "stories about Odalys Merrowick or Tavian Brightwater" in get_notices(page)
    assert get_only_watch(user.index).title == "Odalys Merrowick +1"


def test_a_stored_query_keeps_its_meaning_and_saving_warns_about_it(user: FormUser) -> None:
    add_watch(user.index, replace(HARBOUR, query=TWO_NAMES))
    user.sign_in()
    page = user.press(user.open(EDIT_PATH), "Save", pace="daily")
    assert get_only_watch(user.index) == replace(HARBOUR, query=TWO_NAMES, pace="daily")
    assert "must name all of these people" in get_notices(page)


def test_a_watch_can_be_renamed_and_its_name_is_escaped(user: FormUser, mailbox: Mailbox) -> None:
    add_watch(user.index, HARBOUR)
    user.sign_in()
    page = user.press(user.open(EDIT_PATH), "Save", name=HOSTILE)
    user.press(page, "Send a test")
    assert get_text(page.cssselect("article h2")[0]) == HOSTILE
    assert mailbox.mails[0]["Subject"] == f"[test] {HOSTILE}: test message"
    assert "<script>" not in mailbox.mails[0].get_body(("html",)).get_content()  # type: ignore[union-attr]


def test_a_report_states_its_condition_and_its_link_keeps_it(user: FormUser) -> None:
    add_stories(user.index, [make_outlet_story("quay", NOON - 8 * DAY), make_outlet_story("port", NOON - 8 * DAY)])
    user.sign_in()
    fields = {"people": "Odalys Merrowick", "query": "site:quay", "pace": "weekly"}
    preview = user.press(user.open("/watches/new"), "Update the preview", 200, **fields)
    report = user.open(preview.cssselect(".preview a[href^='/report']")[0].get("href"))
    assert "This report counts only stories about Odalys Merrowick, at " in get_text(report)
    assert count_stories(report) == "1"
    weekly = user.open(report.cssselect("a[href^='/watches/new']")[0].get("href")).forms[-1].fields
    assert {name: weekly[name] for name in fields} == fields
    assert count_stories(user.open(report.xpath("//a[.='Count all stories']/@href")[0])) == "2"


def count_stories(report: html.HtmlElement) -> str:
    return get_text(report.cssselect(".totals td b")[0])


def test_a_stale_form_saves_only_the_fields_that_were_changed(user: FormUser, colleague: FormUser) -> None:
    add_watch(user.index, HARBOUR)
    user.sign_in()
    stale_form = user.open(EDIT_PATH)
    colleague.press(colleague.open(EDIT_PATH), "Save", to="bo@example.org", pace="daily", query="boat")
    user.press(user.press(stale_form, "Update the preview", quiet="22-7", kept=[]), "Save")
    watch = get_only_watch(user.index)
    assert watch.channels == ("mail:bo@example.org", "feed")
    assert watch.pace == "daily"
    assert watch.query == "boat"
    assert watch.quiet == "22:00-07:00"


def test_a_conflict_saves_nothing_until_the_user_saves_again(user: FormUser, colleague: FormUser) -> None:
    add_watch(user.index, HARBOUR)
    user.sign_in()
    stale_form = user.open(EDIT_PATH)
    colleague.press(colleague.open(EDIT_PATH), "Save", query="boat")
    before = get_only_watch(user.index)
    page = user.press(stale_form, "Save", 409, query="ship", to="cy@example.org")
    assert "to “boat”" in get_notices(page)
    assert get_only_watch(user.index) == before
    user.press(page, "Save")
    watch = get_watch(user.index, "harbour")
    assert watch.query == "ship"
    assert watch.channels == ("mail:ada@example.org", "mail:cy@example.org", "feed")


def test_the_form_of_a_deleted_watch_can_be_saved_as_a_new_watch(user: FormUser) -> None:
    add_watch(user.index, HARBOUR)
    user.sign_in()
    stale_form = user.open(EDIT_PATH)
    remove_watch(user.index, "harbour")
    user.press(user.press(stale_form, "Save", 404, query="ship", original="{"), "Save")
    assert get_only_watch(user.index).query == "ship"


@pytest.mark.parametrize("pace", ["urgent", "weekly"])
def test_a_quoted_phrase_from_a_link_is_saved_as_it_is(user: FormUser, pace: str) -> None:
    user.sign_in()
    user.press(user.open(f"/watches/new?query=%22The+Lantern%22&pace={pace}"), "Save", to="ada@example.org")
    watch = get_only_watch(user.index)
    assert (watch.query, watch.pace) == ('"The Lantern"', pace)
    assert watch.title.endswith("The Lantern")


def test_too_many_recipients_are_rejected_in_the_words_of_the_form(user: FormUser) -> None:
    addresses = "\n".join(f"reader{number}@example.org" for number in range(MAX_CHANNELS + 1))
    user.sign_in()
    page = user.press(user.open("/watches/new"), "Save", 400, query="ferry", to=addresses)
    assert f"1 to {MAX_CHANNELS} recipients" in get_notices(page)


@pytest.mark.parametrize(
    ("missing", "offer", "advice"),
    [
        (None, "Mail addresses, or webhook URLs", "is asked to confirm first"),
        ("mail_server", "Webhook URLs", "sets MAIL_SERVER and MAIL_FROM"),
        ("web_address", "Mail addresses, or webhook URLs", "needs the setting WEB_ADDRESS"),
    ],
)
def test_the_form_offers_only_channels_that_are_set_up(index, settings, missing, offer, advice) -> None:
    user = FormUser(make_client(make_app(index, **(settings | {missing: ""} if missing else settings))), index)
    user.sign_in()
    help_text = get_text(user.open("/watches/new").cssselect("#to-help")[0])
    assert help_text.startswith(offer)
    assert advice in help_text
