import json
import re
from dataclasses import replace
from typing import Any

import pytest

from aggregator.channels import ChatItem, Message
from aggregator.channels.chat import chat_payloads, endpoint
from aggregator.channels.message import NotDelivered, Unsubscribed
from aggregator.channels.webhook import WebhookClient
from tests.support.newsroom import NOON
from tests.support.webhooks import WebhookReceiver

SLACK = "https://hooks.slack.com/services/T00000000/B00000000/invented"
DISCORD = "https://discord.com/api/webhooks/100000000000000000/in-vented_"
TEAMS = "https://prod-1.westeurope.logic.azure.com:443/workflows/0a1b/triggers/manual/paths/invoke?sig=x"
SLACK_WORKFLOW = "https://hooks.slack.com/triggers/T00000000/1000000000000/invented"
LIMITS = [
    (SLACK, 4_000),
    (SLACK_WORKFLOW, 4_000),
    (DISCORD, 2_000),
    (f"{DISCORD}/slack", 2_000),
    (TEAMS, 28_000),
    (f"https://chat.example/hooks/{'a1' * 13}", 4_000),
    ("https://chat.googleapis.com/v1/spaces/AAA/messages?key=k", 4_000),
    ("https://api.telegram.org/bot1:a-B/sendMessage?chat_id=-100", 4_000),
    ("https://push.example/message?token=A.b", 1_000),
    ("https://ntfy.example/our-news", 1_000),
]
FERRY = ChatItem("Odalys buys <a> & [b]", "https://quay.example/a_(b)?c=<d>|e", "Quay @everyone")
MESSAGE = Message("1f", NOON, "harbour", "harbour: 2 events", "text\n", headlines=(FERRY, ChatItem("A second", "")))


def render_parts(url: str, message: Message) -> list[str]:
    """Return the text of each part of the message, as the chat service would show it."""
    payloads: list[Any] = list(chat_payloads(url, message))
    if "attachments" in payloads[0]:
        return [payload["attachments"][0]["content"]["body"][0]["text"] for payload in payloads]
    return [payload.get("text") or payload.get("content") or payload["message"] for payload in payloads]


def render_text(url: str, message: Message = MESSAGE) -> str:
    """Return the text of a message that fits into a single part."""
    (text,) = render_parts(url, message)
    return text


def post(hook: WebhookReceiver, url: str, message: Message = MESSAGE) -> None:
    """Post to the test's receiver, at the path of a chat service."""
    WebhookClient((hook.host,)).post(message, f"http://{hook.host}/{url.split('/', 3)[3]}", "", NOON)


def test_slack_gets_its_own_link_syntax() -> None:
    assert render_text(SLACK) == (
        "*harbour: 2 events*\n\n"
        "<https://quay.example/a_%28b%29?c=%3Cd%3E%7Ce|Odalys buys &lt;a&gt; &amp; [b]>\nQuay @everyone\n\n"
        "A second"
    )
    assert render_text(f"{DISCORD}/slack").replace("\u200b", "") == render_text(SLACK)


def test_nobody_is_notified_through_discords_webhook_for_slacks_format() -> None:
    items = (ChatItem("Odalys tells @everyone", "https://quay.example/@here", "@here"), ChatItem("To @everyone", ""))
    text = render_text(f"{DISCORD}/slack", replace(MESSAGE, subject="@here: 2 events", headlines=items))
    assert text.count("@") == text.count("@\u200b") == 4


@pytest.mark.parametrize("url", [DISCORD, DISCORD.replace("/api/", "/api/v10/")])
def test_discord_gets_no_backslash_inside_a_link(url: str) -> None:
    items = (
        ChatItem("Odalys is #1 (again)", "https://quay.example/1"),
        ChatItem("F**k [it]", "https://quay.example/2"),
    )
    assert render_text(url, replace(MESSAGE, headlines=items)) == (
        "**harbour: 2 events**\n\n"
        "[Odalys is #1 (again)](https://quay.example/1)\n\n"
        "F\\*\\*k \\[it\\]\n<https://quay.example/2>"
    )


@pytest.mark.parametrize("url", [TEAMS, "https://a.example/webhookb2/a@b/c"])
def test_teams_gets_markdown(url: str) -> None:
    assert render_text(url) == (
        "**harbour: 2 events**\n\n"
        "[Odalys buys \\<a\\> & \\[b\\]](https://quay.example/a_%28b%29?c=%3Cd%3E%7Ce)\n\nQuay \\@everyone\n\n"
        "A second"
    )


@pytest.mark.parametrize(
    ("subject", "expected"),
    [("A second", "A second"), ("harbour: update: A second", "*harbour: update*\n\nA second")],
)
def test_a_headline_in_the_subject_is_not_repeated(subject: str, expected: str) -> None:
    assert render_text(SLACK, replace(MESSAGE, subject=subject, headlines=MESSAGE.headlines[1:])) == expected


def test_teams_gets_two_line_feeds_between_lines() -> None:
    assert render_text(TEAMS, replace(MESSAGE, headlines=(), text="One\nTwo\n")).endswith("One\n\nTwo")


@pytest.mark.parametrize(("count", "flags"), [(1, None), (2, 4), (60, 4)])
def test_discord_shows_a_preview_only_for_a_single_headline(count: int, flags: int | None) -> None:
    payloads = chat_payloads(DISCORD, replace(MESSAGE, headlines=(FERRY,) * count))
    assert {payload.get("flags") for payload in payloads} == {flags}


def test_discord_mentions_are_disabled() -> None:
    (payload,) = chat_payloads(DISCORD, MESSAGE)
    assert payload is not None
    assert payload["allowed_mentions"] == {"parse": []}


def test_teams_gets_an_adaptive_card() -> None:
    (payload,) = chat_payloads(TEAMS, MESSAGE)
    assert payload is not None
    assert payload["type"] == "message"
    assert payload["attachments"][0]["contentType"] == "application/vnd.microsoft.card.adaptive"


@pytest.mark.parametrize(("url", "max_chars"), LIMITS)
def test_a_long_message_is_split_and_loses_no_headline(url: str, max_chars: int) -> None:
    items = tuple(replace(FERRY, title=f"Ferry {number:03} sails 🚢") for number in range(300))
    parts = render_parts(url, replace(MESSAGE, subject="a" * 9_000, headlines=items))
    assert len(parts) > 1
    assert all(len(part.encode("utf-16-le")) <= 2 * max_chars for part in parts)
    assert re.findall(r"Ferry (\d+) sails", "".join(parts)) == [f"{number:03}" for number in range(300)]


@pytest.mark.parametrize(("url", "max_chars"), LIMITS)
def test_a_long_plain_text_is_split_and_loses_no_word(url: str, max_chars: int) -> None:
    parts = render_parts(url, replace(MESSAGE, text="word & " * 3_000 + "\nword\n" * 10, headlines=()))
    assert all(len(part) <= max_chars for part in parts)
    assert "".join(parts).count("word") == 3_010


@pytest.mark.parametrize("word", ["ferry", "灯台", "паром", "🚢", '"_\\'])
def test_no_post_to_teams_exceeds_its_limit_in_bytes(word: str) -> None:
    items = tuple(ChatItem(word * 40, FERRY.url, word) for _ in range(100))
    long_line = f"{word * 10} " * 600
    for headlines in (items, (ChatItem(long_line, FERRY.url),), ()):
        message = replace(MESSAGE, subject=long_line, text=long_line + "\na" * 9_000, headlines=headlines)
        assert max(len(json.dumps(payload)) for payload in chat_payloads(TEAMS, message)) <= 28_000


@pytest.mark.parametrize("long_field", ["title", "url", "note"])
def test_an_item_that_is_longer_than_a_message_is_shortened_and_the_next_one_follows(long_field: str) -> None:
    item = ChatItem("Odalys", "https://quay.example/", "Quay")
    item = replace(item, **{long_field: getattr(item, long_field) + "_a" * 3_000})
    parts = render_parts(DISCORD, replace(MESSAGE, headlines=(item, ChatItem("A second", ""))))
    assert all(len(part) <= 2_000 for part in parts)
    assert "Odalys" in parts[0]
    assert ("quay.example" in parts[0]) == (long_field != "url")
    assert parts[-1].endswith("A second")


def test_the_parts_are_numbered_and_posted_in_order_despite_a_rate_limit(
    hook: WebhookReceiver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("aggregator.channels.webhook.MIN_PAUSE_S", 0.0)
    hook.statuses = [204, 429, 204]
    post(hook, DISCORD, replace(MESSAGE, headlines=(FERRY,) * 50))
    headings = [body["content"].partition("\n")[0] for body in hook.bodies]
    assert headings == [f"**harbour: 2 events ({number}/3)**" for number in (1, 2, 2, 3)]
    assert [headers["webhook-id"] for headers, _ in hook.requests] == ["1f", "1f-2", "1f-2", "1f-3"]


def test_a_message_is_not_delivered_until_its_last_part_is(hook: WebhookReceiver) -> None:
    hook.statuses = [204, 204, 500]
    with pytest.raises(NotDelivered, match="status 500 to part 3 of 3"):
        post(hook, DISCORD, replace(MESSAGE, headlines=(FERRY,) * 50))


@pytest.mark.parametrize(("url", "is_gone"), [(DISCORD, True), ("https://hooks.example/path", False)])
def test_status_404_unsubscribes_only_a_discord_webhook(hook: WebhookReceiver, url: str, is_gone: bool) -> None:
    hook.statuses = [404]
    with pytest.raises(NotDelivered) as caught:
        post(hook, url)
    assert isinstance(caught.value, Unsubscribed) == is_gone


def test_a_slack_workflow_gets_plain_strings_as_variables() -> None:
    assert chat_payloads(SLACK_WORKFLOW, replace(MESSAGE, data={"type": "alerts", "alerts": [{}]}))[0] == {
        "id": "1f",
        "at": NOON.isoformat(),
        "series": "harbour",
        "subject": "harbour: 2 events",
        "type": "alerts",
        "text": "harbour: 2 events\n\nOdalys buys ‹a› & [b]\nhttps://quay.example/a_%28b%29?c=%3Cd%3E%7Ce\n"
        "Quay @everyone\n\nA second",
    }


def test_the_ntfy_endpoint_keeps_the_auth_parameter() -> None:
    url = "https://ntfy.example/our-news?auth=QmVhcmVy%2B"
    assert [payload["topic"] for payload in chat_payloads(url, MESSAGE)] == ["our-news"]
    assert endpoint(url) == "https://ntfy.example/?auth=QmVhcmVy%2B"


@pytest.mark.parametrize(
    "url",
    [
        "https://hooks.example/path",
        "https://hooks.example/services/harbour",
        "https://hooks.example/api/webhooks",
        "https://hooks.example/workflows/new",
    ],
)
def test_an_ordinary_webhook_gets_no_chat_payload(url: str) -> None:
    assert not chat_payloads(url, MESSAGE)


def test_the_chat_service_is_detected_from_the_url(hook: WebhookReceiver) -> None:
    for url in (SLACK, DISCORD, TEAMS, "https://hooks.example/path"):
        post(hook, url)
    assert [sorted(json.loads(body))[0] for _, body in hook.requests] == [
        "text",
        "allowed_mentions",
        "attachments",
        "at",
    ]


@pytest.mark.parametrize(
    ("url", "expected"),
    [
        (
            f"https://chat.example/hooks/{'a1' * 13}",
            "**harbour: 2 events**\n\n[Odalys buys \\<a\\> & \\[b\\]](https://quay.example/a_%28b%29?c=%3Cd%3E%7Ce)\n"
            "Quay @\u200beveryone\n\nA second",
        ),
        (
            "https://chat.googleapis.com/v1/spaces/AAA/messages?key=k&token=t",
            "*harbour: 2 events*\n\n<https://quay.example/a_%28b%29?c=%3Cd%3E%7Ce|Odalys buys ‹a› & [b]>\n"
            "Quay @everyone\n\nA second",
        ),
        (
            "https://api.telegram.org/bot1:a-B/sendMessage?chat_id=-100",
            'harbour: 2 events\n\n<a href="https://quay.example/a_%28b%29?c=%3Cd%3E%7Ce">Odalys buys &lt;a&gt; &amp; '
            "[b]</a>\nQuay @\u200beveryone\n\nA second",
        ),
    ],
)
def test_other_chat_services_get_their_own_link_syntax_and_no_mentions(url: str, expected: str) -> None:
    assert render_text(url) == expected


def test_telegram_gets_the_chat_id_from_the_url() -> None:
    (payload,) = chat_payloads("https://api.telegram.org/bot1:a-B/sendMessage?chat_id=-100", MESSAGE)
    assert payload is not None
    assert payload["chat_id"] == "-100"
    assert payload["parse_mode"] == "HTML"


def test_push_services_get_a_title_a_text_and_a_link() -> None:
    message = replace(MESSAGE, subject="harbour: Odalys", headlines=(FERRY,))
    url = "https://ntfy.example/our-news"
    expected = {"title": "harbour: Odalys", "message": "Quay @everyone"}
    assert chat_payloads(url, message)[0] == {
        "topic": "our-news",
        **expected,
        "click": "https://quay.example/a_%28b%29?c=%3Cd%3E%7Ce",
    }
    assert endpoint(url) == "https://ntfy.example/"
    assert chat_payloads("https://push.example/message?token=A.b", message)[0] == expected
    assert endpoint("https://push.example/message?token=A.b") == "https://push.example/message?token=A.b"


def test_the_heading_of_a_digest_comes_before_its_headlines() -> None:
    text = render_text(SLACK, replace(MESSAGE, subject="A second", heading="Our digest"))
    assert text.startswith("*Our digest*\n\n<")


def test_a_service_that_keeps_limiting_the_rate_is_given_up(
    hook: WebhookReceiver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("aggregator.channels.webhook.MAX_PAUSES_S", 0.0)
    hook.statuses = [204, 429, 204, 204]
    with pytest.raises(NotDelivered, match="429 to part 2"):
        post(hook, DISCORD, replace(MESSAGE, headlines=(FERRY,) * 50))
