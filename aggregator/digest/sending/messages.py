"""Turns a digest into the message that mail, chats, webhooks and folders deliver."""

import json
from collections.abc import Callable
from functools import partial
from hashlib import blake2b
from pathlib import Path

from aggregator.channels import Message
from aggregator.channels.mail import inline_css
from aggregator.channels.mail_layout import MAX_HTML_BYTES, count_sent_bytes
from aggregator.channels.message import PICTURE
from aggregator.config.settings import ENGLISH
from aggregator.config.translation import use_language
from aggregator.digest import Edition, render
from aggregator.digest.clip_parts import list_shorter
from aggregator.digest.render import format_period, render_subject
from aggregator.digest.sending.chat import list_chat_items


def digest_message(
    edition: Edition,
    *,
    images: bool = False,
    web: str = "",
    picture: bytes = b"",
    name: str = "",
    templates_dir: Path | None = None,
    language: str = ENGLISH,
) -> Message:
    """Return the message that delivers an edition. The same edition always gives the same message.

    picture: the picture to attach, if any. The other arguments are passed to `render`.
    """
    content_id = PICTURE if picture else ""
    render_part = partial(render, is_mail=True, name=name, templates_dir=templates_dir, language=language)
    render_html = partial(render_part, form="html", images=images, web=web, picture=content_id)
    printed, html = _fit_into_mail(edition, render_html)
    text = render_part(printed, "text", web=web if edition.is_complete else "")
    with use_language(language):
        heading = f"{edition.name}, {format_period(edition)}"
        headlines = list_chat_items(edition, web)
        shorter_headlines = tuple(list_chat_items(shortened, web) for shortened in list_shorter(edition))
    series = edition.watch or "digest"
    identity = f"{series} {edition.timezone} {edition.day.isoformat()}\n{text}\n{html}"
    return Message(
        id=blake2b(identity.encode("utf-8", "replace"), digest_size=16).hexdigest(),
        at=edition.until,
        series=series,
        subject=render_subject(edition, name=name, templates_dir=templates_dir, language=language),
        text=text,
        html=html,
        data={"type": "digest", "digest": json.loads(render(edition, "json"))},
        headlines=headlines,
        picture=picture,
        heading=heading,
        language=language,
        shorter_headlines=shorter_headlines,
    )


def _fit_into_mail(edition: Edition, render_html: Callable[..., str]) -> tuple[Edition, str]:
    """Return the longest form of an edition that no mail program cuts off, and its HTML.

    Only a digest of chosen people can be shortened. If one line for each is still too much, it says so at its top.
    """
    if not edition.is_complete:
        return edition, inline_css(render_html(edition))
    for shortened in (edition, *list_shorter(edition)):
        html = inline_css(render_html(shortened))
        if count_sent_bytes(html) <= MAX_HTML_BYTES:
            return shortened, html
    return shortened, inline_css(render_html(shortened, is_too_long=True))
