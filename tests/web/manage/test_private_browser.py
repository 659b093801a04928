"""A reader of a private server follows a link from a mail, in Chromium."""

import re

import pytest
from playwright.sync_api import expect

from aggregator.web.requests import api_keys
from tests.support.forms import DRAFT_PATH, parse_last_mail
from tests.support.web import NOW, get_text

pytestmark = pytest.mark.usefixtures("small_gazetteer")


@pytest.fixture
def settings(settings):
    return settings | {"web_private": True}


def test_a_reader_follows_a_link_from_a_mail_signs_in_and_lands_on_the_story(keyboard, site, index, user, mailbox):
    user.sign_in()
    user.press(user.open(DRAFT_PATH), "Send to all recipients")
    links = parse_last_mail(mailbox).xpath("//a/@href")
    link = next(link for link in links if re.match(rf"{site}/(clusters|stories)/", link))
    headline = get_text(user.open(link.removeprefix(site)).cssselect("h1")[0])

    page = keyboard.page
    page.goto(link)
    expect(page.get_by_text("This site is private")).to_be_visible()
    assert headline not in page.content()
    keyboard.snapshot()
    keyboard.type("Key", api_keys.add(index, "rita", (), NOW.now.date()))
    keyboard.press("button", "Sign in")
    assert page.url == link
    expect(page.locator("h1")).to_have_text(headline)
    keyboard.snapshot()
