"""Formats messages for Slack, Discord, Teams and other chat services, which are recognised by their webhook URL."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from html import escape
from typing import Any
from urllib.parse import parse_qs, quote, urlsplit

from aggregator.channels.message import ChatItem, Message
from aggregator.text.printable import sanitize

Payload = Mapping[str, Any]
MAX_SLACK_CHARS = 4_000  # as Slack recommends
MAX_DISCORD_CHARS = 2_000
MAX_TEAMS_CHARS = 15_000  # Teams allows 28 KB for the whole payload
MAX_OTHER_CHARS = 4_000  # each of the other services allows at least 4,096
MAX_PUSH_CHARS = 1_000  # ntfy allows 4,096 bytes
_INERT_AT = "@\u200b"  # the zero-width space keeps "@name" from notifying anyone
_MARKDOWN_SPECIAL = re.compile(r"([\\`*_~|\[\]<>#@])")


@dataclass(frozen=True, slots=True)
class _Markup:
    """The text format of a service. link: a format string with `url` and `title`. bold: surrounds bold text."""

    escape: Callable[[str], str]
    link: str
    bold: str = ""
    escape_url: Callable[[str], str] = str

    def format_item(self, item: ChatItem) -> str:
        title = self.escape(item.title)
        if item.url:
            title = self.link.format(url=self.escape_url(_quote_url(item.url)), title=title)
        return "\n".join(filter(None, (title, self.escape(sanitize(item.note)))))


_MARKDOWN = _Markup(lambda text: _MARKDOWN_SPECIAL.sub(r"\\\1", text), "[{title}]({url})", "**")
_SLACK = _Markup(lambda text: escape(text, quote=False), "<{url}|{title}>", "*")
# Google Chat has Slack's links but no escaping, so the special characters are replaced by similar ones.
_GOOGLE = _Markup(lambda text: text.translate(str.maketrans("<>|", "‹›¦")), "<{url}|{title}>", "*")
_TELEGRAM = _Markup(lambda text: escape(text).replace("@", _INERT_AT), '<a href="{url}">{title}</a>', "", escape)
_PLAIN = _Markup(str, "{title}")


def chat_payload(url: str, message: Message) -> Payload | None:
    """The JSON payload for the chat service behind a webhook URL. None if the service is not recognised."""
    for pattern, build_payload in _SERVICES.items():
        if re.fullmatch(pattern, url.partition("://")[2]):
            return build_payload(url, message)
    return None


def endpoint(url: str) -> str:
    """The URL to post to. For ntfy that is the root of the server, because the topic is in the payload."""
    parts = urlsplit(url)
    return f"{parts.scheme}://{parts.netloc}/" if re.fullmatch(_NTFY, url.partition("://")[2]) else url


def _slack(_: str, message: Message) -> Payload:
    return {"text": _format_text(message, _SLACK, MAX_SLACK_CHARS), "unfurl_links": len(message.headlines) == 1}


def _discord(_: str, message: Message) -> Payload:
    return {"content": _format_text(message, _MARKDOWN, MAX_DISCORD_CHARS), "allowed_mentions": {"parse": []}}


def _teams(_: str, message: Message) -> Payload:
    card = {
        "$schema": "http://adaptivecards.io/schemas/adaptive-card.json",
        "type": "AdaptiveCard",
        "version": "1.4",
        "body": [{"type": "TextBlock", "text": _format_text(message, _MARKDOWN, MAX_TEAMS_CHARS), "wrap": True}],
    }
    attachment = {"contentType": "application/vnd.microsoft.card.adaptive", "contentUrl": None, "content": card}
    return {"type": "message", "attachments": [attachment]}


def _mattermost(_: str, message: Message) -> Payload:
    """Also for Rocket.Chat. In both, even an escaped @all would notify everyone."""
    return {"text": _format_text(message, _MARKDOWN, MAX_OTHER_CHARS).replace("\\@", _INERT_AT)}


def _google(_: str, message: Message) -> Payload:
    return {"text": _format_text(message, _GOOGLE, MAX_OTHER_CHARS)}


def _telegram(url: str, message: Message) -> Payload:
    return {
        "chat_id": parse_qs(urlsplit(url).query).get("chat_id", [""])[0],
        "text": _format_text(message, _TELEGRAM, MAX_OTHER_CHARS),
        "parse_mode": "HTML",
        "disable_web_page_preview": len(message.headlines) > 1,
    }


def _push_notification(_: str, message: Message) -> Payload:
    """A title and plain text, as Gotify and ntfy show them on a phone."""
    if len(message.headlines) == 1 and message.headlines[0].note:
        text = message.headlines[0].note
    else:
        text = _format_text(replace(message, subject="", heading=""), _PLAIN, MAX_PUSH_CHARS)
    return {"title": sanitize(message.heading or message.subject), "message": text}


def _ntfy(url: str, message: Message) -> Payload:
    payload = {"topic": urlsplit(url).path.strip("/"), **_push_notification(url, message)}
    if len(message.headlines) == 1 and message.headlines[0].url:
        payload["click"] = _quote_url(message.headlines[0].url)
    return payload


_HOST = r"[^/]+"
_NTFY = r"ntfy\.[^/]+/[\w-]+/?"
_SERVICES: Mapping[str, Callable[[str, Message], Payload]] = {
    rf"{_HOST}/services/T\w+/B\w+/\w+/?": _slack,
    rf"{_HOST}/api/(?:v\d+/)?webhooks/\d+/[\w-]+/slack/?(?:\?.*)?": _slack,  # Discord's Slack-compatible endpoint
    rf"{_HOST}/api/(?:v\d+/)?webhooks/\d+/[\w-]+/?(?:\?.*)?": _discord,
    rf"{_HOST}(?:/webhookb2/.+|.*/workflows/[^/]+/triggers/[^/]+/(?:paths/invoke|run)/?(?:\?.*)?)": _teams,
    rf"{_HOST}(?:/.+)?/hooks/(?:[a-z0-9]{{26}}|\w{{17,24}}/\w{{30,}})/?": _mattermost,
    rf"{_HOST}/v1/spaces/[^/]+/messages/?(?:\?.*)?": _google,
    rf"{_HOST}/bot\d+:[\w-]+/sendMessage\?.*": _telegram,
    rf"{_HOST}(?:/.+)?/message\?token=[\w.-]+": _push_notification,
    _NTFY: _ntfy,
}


def _format_text(message: Message, markup: _Markup, max_chars: int) -> str:
    """The heading and as many items as fit, a paragraph each. Without items, the plain text of the message."""
    heading = markup.escape(_heading(message))[: max_chars // 4]
    if heading:
        heading = f"{markup.bold}{heading}{markup.bold}"
    if not message.headlines:
        return f"{heading}\n\n{markup.escape(message.text.strip())}"[:max_chars]
    paragraphs = [heading]
    remaining_chars = max_chars - len(heading) - len("\n\nand 1,000,000 more")
    for position, item in enumerate(message.headlines):
        paragraph = markup.format_item(item)
        remaining_chars -= len(paragraph) + 2
        if remaining_chars < 0:
            paragraphs.append(f"and {len(message.headlines) - position:,} more")
            break
        paragraphs.append(paragraph)
    return "\n\n".join(paragraphs).strip()


def _heading(message: Message) -> str:
    if message.heading or not message.headlines:
        return sanitize(message.heading or message.subject)
    first = message.headlines[0]  # it follows with its link, so the heading need not repeat it
    return sanitize(message.subject).replace(first.title, "").strip(": ").removesuffix(f": {first.note}")


def _quote_url(url: str) -> str:
    """Percent-encode the characters that would end a Markdown or Slack link."""
    return quote(url, safe="%/:?#[]@!$&'*+,;=~", errors="replace")
