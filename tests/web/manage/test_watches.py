import re
from datetime import timedelta
from typing import Any

import pytest

from aggregator.config import Config
from aggregator.watch import Watch, add_watch, get_watch, list_watches
from aggregator.watch.checks import check_watches
from aggregator.watch.store import signing_keys
from tests.support.durations import DAY, HOUR
from tests.support.forms import FormUser, get_notices, get_only_watch
from tests.support.mail import Mailbox
from tests.support.newsroom import NOON, PEOPLE
from tests.support.watches import make_outlet_story
from tests.support.web import HOSTILE, NOW, add_stories, get_text, make_client

WEBHOOK = "https://hooks.example/secret-path"


def test_the_form_is_filled_in_and_shows_what_last_week_would_have_sent(user: FormUser) -> None:
    lawsuit = make_outlet_story("court", NOON - DAY, title="Odalys Merrowick sued by her landlord")
    advert = make_outlet_story("shop", promotion="sponsored")
    add_stories(
        user.index,
        [
            lawsuit,
            advert,
            make_outlet_story("quay", NOON - DAY),
            make_outlet_story("port", NOON - HOUR * 20, title=HOSTILE),
        ],
    )
    user.sign_in()
    page = user.open("/watches/new?query=about:odalys-merrowick")
    assert [page.forms[-1].fields[name] for name in ("people", "pace")] == ["Odalys Merrowick", "urgent"]
    assert [get_text(heading) for heading in page.cssselect(".preview h3")] == [
        "Friday 20 November, 08:00",
        "Thursday 19 November, 12:00 Urgent",
    ]
    headlines = ["quay tells", HOSTILE, lawsuit.title]
    assert [get_text(link) for link in page.cssselect(".preview li a.serif")] == headlines
    assert [get_text(link) for link in page.cssselect(".preview li a.ours")] == [
        f"Details: {headline}" for headline in headlines
    ]
    page = user.press(page, "Update the preview", pace="hourly", quiet="11-17")
    assert "3 events in 1 message" in get_text(page)
    assert "One report, for 9 to 15 November 2026" in get_text(user.press(page, "Update the preview", pace="weekly"))
    assert list_watches(user.index) == ()


def test_a_watch_is_added_tested_paused_resumed_and_deleted(user: FormUser, mailbox: Mailbox) -> None:
    user.sign_in()
    to = "ada@example.org, Bo Ek <bo@example.org>\r\n"
    page = user.press(user.open("/watches/new?query=ferry"), "Save", name="My Ferry!", to=to)
    watch = get_only_watch(user.index)
    assert watch.channels == ("mail:ada@example.org", "mail:bo@example.org")
    assert watch.pace == "urgent"
    assert "sent to ada@example.org, bo@example.org" in get_notices(user.press(page, "Send a test"))
    assert mailbox.recipients == [["ada@example.org"], ["bo@example.org"]]
    mailbox.data_error = "550 No such user"
    assert "Not sent to bo@example.org" in get_notices(user.press(user.open("/watches"), "Send a test"))
    page = user.press(page, "Pause")
    assert get_only_watch(user.index).is_paused
    page = user.press(page, "Resume")
    assert not get_only_watch(user.index).is_paused
    user.press(page, "Delete My Ferry!")
    assert list_watches(user.index) == ()
    assert user.index.list_entries("subscription") == ()
    user.press(page, "Pause", 404)


@pytest.mark.usefixtures("small_gazetteer")
def test_the_list_shows_that_a_weekly_report_could_not_be_delivered(
    user: FormUser, mailbox: Mailbox, settings: dict[str, Any]
) -> None:
    user.sign_in()
    user.press(user.open("/watches/new?query=about:odalys-merrowick&pace=weekly"), "Save", to="ada@example.org")
    assert get_only_watch(user.index).title == "Weekly: Odalys Merrowick"
    settings["people_file"].write_text(PEOPLE, encoding="utf-8")
    for days, error in ((7, "550 No such user"), (8, "")):
        mailbox.data_error = error
        check_watches(user.index, Config.load().model_copy(update=settings), NOW.now + days * DAY)
        assert ("the last delivery failed" in get_text(user.open("/watches"))) == bool(error)


def test_editing_keeps_channels_that_the_form_cannot_show(user: FormUser) -> None:
    add_watch(user.index, Watch("harbour", "ferry", (WEBHOOK, "file:/var/alerts", "feed"), NOON, is_paused=True))
    user.sign_in()
    form = user.open("/watches/harbour/edit")
    assert "secret-path" not in user.client.get("/watches/harbour/edit").text + user.client.get("/watches").text
    page = user.press(form, "Save", pace="daily", to="https://other.example/hook")
    channels = (WEBHOOK, "file:/var/alerts", "https://other.example/hook", "feed")
    expected = Watch("harbour", "ferry", channels, NOON, "daily", is_paused=True, added_by={channels[2]: "ada"})
    assert get_watch(user.index, "harbour") == expected
    assert re.findall(r"whsec_[\w+/=]+", get_notices(page)) == [signing_keys(user.index, "harbour")(channels[2])]
    user.press(user.open("/watches/harbour/edit"), "Save", query="boat", kept=[])
    watch = get_watch(user.index, "harbour")
    assert watch.channels == ("feed",)
    assert watch.query_changed == NOW.now


def test_invalid_input_is_explained_and_stays_in_the_form(user: FormUser) -> None:
    add_watch(user.index, Watch("taken", "ferry", ("feed",), NOON))
    user.sign_in()
    form = user.open("/watches/new")
    invalid_inputs = {
        "enter a mail address": {"to": ""},
        "not a mail address or a webhook": {"to": "file:/tmp/ada@example.org"},
        "Invalid mail address": {"to": "ada@example"},
        "https": {"to": "http://hooks.example/hook"},
        "already": {"name": "Taken"},
        "can't be saved": {"query": f"about:Nobody {HOSTILE}"},
        "time zone": {"timezone": "../Mars"},
        "name of a person": {"query": ""},
        "Nobody called “Xyzzy”": {"people": "Xyzzy"},
        "several people": {"people": "Odavian"},
        "pace": {"pace": "never"},
    }
    for explanation, fields in invalid_inputs.items():
        fields = {"query": "boat", "to": "ada@example.org"} | fields
        page = user.press(form, "Save", 400, **fields)
        assert explanation in get_notices(page)
        assert page.get_element_by_id("query").value == fields["query"]
    assert len(list_watches(user.index)) == 1


@pytest.mark.usefixtures("small_gazetteer")
def test_one_click_unsubscribes_one_recipient_until_they_subscribe_again(
    user: FormUser, mailbox: Mailbox, settings: dict[str, Any]
) -> None:
    config = Config.load().model_copy(update=settings)
    add_watch(user.index, Watch("harbour", "title:tells", ("mail:ada@example.org", "mail:bo@example.org"), NOON - HOUR))

    def publish_and_list_recipients(hours: int) -> list[str]:
        mailbox.recipients.clear()
        user.index.put([make_outlet_story(f"site{hours}", NOON + timedelta(hours=hours))])
        result = check_watches(user.index, config, NOON + timedelta(hours=hours))
        assert result.failed == 0
        assert result.parked == ()
        return [address for (address,) in mailbox.recipients]

    assert publish_and_list_recipients(0) == ["ada@example.org", "bo@example.org"]
    url = re.findall(r"\r\nList-Unsubscribe: <(https://news.example/\S+?)>", mailbox.raw[0].decode())[0]
    mail = mailbox.mails[0]
    assert mail["List-Unsubscribe-Post"] == "List-Unsubscribe=One-Click"
    assert all(url in part.get_content() for part in mail.iter_parts())  # type: ignore[attr-defined]
    provider = make_client(user.client.app)  # type: ignore[arg-type]
    assert provider.get(url).status_code == 200
    assert provider.post(f"{url}0").status_code == 404
    assert publish_and_list_recipients(1) == ["ada@example.org", "bo@example.org"]
    assert provider.post(url, files={"List-Unsubscribe": (None, "One-Click")}).status_code == 200
    assert publish_and_list_recipients(2) == ["bo@example.org"]
    user.sign_in()
    assert "has unsubscribed" in get_notices(user.press(user.open("/watches"), "Send a test"))
    user.press(user.open(url), "Subscribe again")
    assert publish_and_list_recipients(3) == ["ada@example.org", "bo@example.org"]


def test_a_watch_for_an_unlisted_name_of_one_word_can_be_checked_and_edited(user: FormUser) -> None:
    titles = {"quay": "Kwabzo announces a tour of harbour towns", "port": "Fans cheer as Kwabzo returns a lost tuba"}
    add_stories(user.index, [make_outlet_story(site, title=title, people=()) for site, title in titles.items()])
    user.sign_in()
    user.press(user.open("/watches/new"), "Save", people="Kwabzo", feed="on")
    watch = get_only_watch(user.index)
    assert check_watches(user.index, Config.load(), NOW.now).faults == ()
    user.press(user.open(f"/watches/{watch.name}/edit"), "Save", pace="daily")
    edited = get_only_watch(user.index)
    assert (edited.pace, edited.unlisted_names) == ("daily", ("Kwabzo",))
