"""Turns a digest into the message that mail, chats, webhooks and folders deliver."""

import json
from collections.abc import Callable, Sequence
from functools import partial
from hashlib import blake2b
from pathlib import Path

from aggregator.channels import Channel, Message
from aggregator.channels.mail import inline_css
from aggregator.channels.mail_layout import MAX_HTML_BYTES, count_sent_bytes
from aggregator.channels.message import PICTURE
from aggregator.config.settings import ENGLISH
from aggregator.config.translation import use_language
from aggregator.digest import Edition, render
from aggregator.digest.layout.clip_parts import list_forms
from aggregator.digest.rendering.render import format_period, render_subject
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
    forms = list_forms(edition)
    mail_form, html = _fit_into_mail(forms, render_html)
    text = render_part(forms[mail_form], "text", web=web if edition.is_complete else "")
    with use_language(language):
        heading = f"{edition.name}, {format_period(edition)}"
        headlines = list_chat_items(edition, web)
        shorter_headlines = tuple(list_chat_items(shortened, web) for shortened in forms[1:])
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
        mail_form=mail_form,
    )


def find_delivered_form(edition: Edition, message: Message, channel: Channel) -> Edition:
    """Return the form of an edition that its message has in a channel. For a chat, that is the shortest it may get."""
    return list_forms(edition)[message.mail_form if channel.kind == "mail" else -1]


def _fit_into_mail(forms: Sequence[Edition], render_html: Callable[..., str]) -> tuple[int, str]:
    """Return the position of the first of an edition's ever shorter forms that no mail program cuts off, and its HTML.

    Only a digest of chosen people can be shortened. If one line for each is still too much, it says so at its top.
    """
    for position, edition in enumerate(forms):
        html = inline_css(render_html(edition))
        if not edition.is_complete or count_sent_bytes(html) <= MAX_HTML_BYTES:
            return position, html
    return position, inline_css(render_html(edition, is_too_long=True))
