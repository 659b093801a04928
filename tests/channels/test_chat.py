import json
from dataclasses import replace
from typing import Any

import pytest

from aggregator.channels import ChatItem, Message
from aggregator.channels.chat import chat_payload, endpoint
from aggregator.channels.webhook import WebhookClient
from tests.channels.conftest import Hook
from tests.newsroom import NOON

SLACK = "https://hooks.slack.com/services/T00000000/B00000000/invented"
DISCORD = "https://discord.com/api/webhooks/100000000000000000/in-vented_"
TEAMS = "https://prod-1.westeurope.logic.azure.com:443/workflows/0a1b/triggers/manual/paths/invoke?sig=x"
FERRY = ChatItem("Odalys buys <a> & [b]", "https://quay.example/a_(b)?c=<d>|e", "Quay @everyone")
MESSAGE = Message("1f", NOON, "harbour", "harbour: 2 events", "text\n", headlines=(FERRY, ChatItem("A second", "")))


def shown(url: str, message: Message = MESSAGE) -> str:
    """The text that the chat shows."""
    told: Any = chat_payload(url, message)
    if "attachments" in told:
        (block,) = told["attachments"][0]["content"]["body"]
        return str(block["text"])
    return str(told.get("text") or told["content"])


def test_slack_gets_a_text_with_links_of_its_own_kind() -> None:
    assert shown(SLACK) == (
        "*harbour: 2 events*\n\n"
        "<https://quay.example/a_%28b%29?c=%3Cd%3E%7Ce|Odalys buys &lt;a&gt; &amp; [b]>\nQuay @everyone\n\n"
        "A second"
    )
    assert shown(f"{DISCORD}/slack") == shown(SLACK)


@pytest.mark.parametrize(
    "url", [DISCORD, DISCORD.replace("/api/", "/api/v10/"), TEAMS, "https://a.example/webhookb2/a@b/c"]
)
def test_discord_and_teams_get_markdown(url: str) -> None:
    assert shown(url) == (
        "**harbour: 2 events**\n\n"
        "[Odalys buys \\<a\\> & \\[b\\]](https://quay.example/a_%28b%29?c=%3Cd%3E%7Ce)\nQuay \\@everyone\n\n"
        "A second"
    )


@pytest.mark.parametrize(
    ("subject", "told"),
    [("A second", "A second"), ("harbour: update: A second", "*harbour: update*\n\nA second")],
)
def test_a_headline_in_the_subject_is_not_told_twice(subject: str, told: str) -> None:
    assert shown(SLACK, replace(MESSAGE, subject=subject, headlines=MESSAGE.headlines[1:])) == told


def test_discord_calls_nobody() -> None:
    told = chat_payload(DISCORD, MESSAGE)
    assert told is not None
    assert told["allowed_mentions"] == {"parse": []}


def test_teams_gets_an_adaptive_card() -> None:
    told = chat_payload(TEAMS, MESSAGE)
    assert told is not None
    assert told["type"] == "message"
    assert told["attachments"][0]["contentType"] == "application/vnd.microsoft.card.adaptive"


@pytest.mark.parametrize(("url", "most"), [(SLACK, 4_000), (DISCORD, 2_000), (TEAMS, 15_000)])
def test_what_is_too_long_for_a_chat_ends_after_a_whole_headline(url: str, most: int) -> None:
    text = shown(url, replace(MESSAGE, subject="a" * 9_000, headlines=(FERRY,) * 300))
    assert len(text) <= most
    whole = text.count("Odalys buys")
    assert whole
    assert text.endswith(f"\n\nand {300 - whole} more")
    assert len(shown(url, replace(MESSAGE, text="a" * 20_000, headlines=()))) <= most


@pytest.mark.parametrize(
    "url",
    [
        "https://hooks.example/path",
        "https://hooks.example/services/harbour",
        "https://hooks.example/api/webhooks",
        "https://hooks.example/workflows/new",
    ],
)
def test_whoever_is_no_chat_gets_all_values(url: str) -> None:
    assert chat_payload(url, MESSAGE) is None


def test_a_chat_is_found_from_its_address(hook: Hook) -> None:
    base = f"http://{hook.private}"
    for url in (SLACK, DISCORD, TEAMS, "https://hooks.example/path"):
        WebhookClient((hook.private,)).post(MESSAGE, f"{base}/{url.split('/', 3)[3]}", "", NOON)
    assert [sorted(json.loads(told))[0] for _, told in hook.got] == ["text", "allowed_mentions", "attachments", "at"]


@pytest.mark.parametrize(
    ("url", "told"),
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
def test_other_chats_get_their_own_links_and_call_nobody(url: str, told: str) -> None:
    assert shown(url) == told


def test_telegram_is_told_which_chat_it_is() -> None:
    told = chat_payload("https://api.telegram.org/bot1:a-B/sendMessage?chat_id=-100", MESSAGE)
    assert told is not None
    assert (told["chat_id"], told["parse_mode"]) == ("-100", "HTML")


def test_a_telephone_gets_a_title_a_text_and_the_address() -> None:
    one = replace(MESSAGE, subject="harbour: Odalys", headlines=(FERRY,))
    url = "https://ntfy.example/our-news"
    told = {"title": "harbour: Odalys", "message": "Quay @everyone"}
    assert chat_payload(url, one) == {
        "topic": "our-news",
        **told,
        "click": "https://quay.example/a_%28b%29?c=%3Cd%3E%7Ce",
    }
    assert endpoint(url) == "https://ntfy.example/"
    assert chat_payload("https://push.example/message?token=A.b", one) == told
    assert endpoint("https://push.example/message?token=A.b") == "https://push.example/message?token=A.b"


def test_the_heading_of_a_digest_stands_above_its_headlines() -> None:
    assert shown(SLACK, replace(MESSAGE, subject="A second", heading="Our digest")).startswith("*Our digest*\n\n<")
