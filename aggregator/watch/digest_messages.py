"""Turns a digest into a message for mail, webhooks and chat."""

import json
from hashlib import blake2b

from aggregator.channels import ChatItem, Message
from aggregator.channels.mail import inline_css
from aggregator.channels.message import PICTURE
from aggregator.digest import BriefEvent, DigestEvent, Edition, render
from aggregator.digest.edition import updates_of
from aggregator.digest.render import format_period, headline
from aggregator.text.printable import sanitize


def digest_message(
    edition: Edition, *, images: bool = False, web: str = "", picture: bytes = b"", name: str = ""
) -> Message:
    """The same edition always gives the same message. picture: to attach. images, web, name: passed to `render`."""
    content_id = PICTURE if picture else ""
    html = inline_css(render(edition, "html", images=images, web=web, is_mail=True, picture=content_id, name=name))
    text = render(edition, "text", name=name)
    series = edition.watch or "digest"
    identity = f"{series} {edition.timezone} {edition.day.isoformat()}\n{text}\n{html}"
    items = [ChatItem(f"Editor’s note: {edition.editor_note}", "")] if edition.editor_note else []
    for event in edition.events:
        items += _chat_items(event)
    for brief in (*edition.also, *edition.watched):
        items += _chat_items(brief)
    for brief in edition.since_midnight:
        items += _chat_items(brief, "Since midnight: ")
    return Message(
        id=blake2b(identity.encode("utf-8", "replace"), digest_size=16).hexdigest(),
        at=edition.until,
        series=series,
        subject=headline(edition),
        text=text,
        html=html,
        data={"type": "digest", "digest": json.loads(render(edition, "json"))},
        headlines=tuple(items),
        picture=picture,
        heading=f"{edition.name}, {format_period(edition)}",
    )


def _chat_items(item: DigestEvent | BriefEvent, prefix: str = "") -> list[ChatItem]:
    """Return the headline of an item, and a link for each story that has overtaken it."""
    story = item.lead if isinstance(item, DigestEvent) else item
    notes = [prefix + (item.credit if isinstance(item, DigestEvent) else item.outlet)]
    if item.quote and item.quote.adds_to(story.title):
        notes.append(item.quote.text_below(story.title))
    updates = updates_of(item, story.id)
    notes += [update.text_below(story.title) for update in updates]
    if item.editor_note:
        notes.append(f"Editor’s note: {item.editor_note}")
    links = [
        ChatItem(sanitize(update.title), update.url, update.outlet) for update in updates if update.url != story.url
    ]
    return [ChatItem(sanitize(story.title), story.url, ". ".join(notes)), *links]
