"""The links with which a recipient confirms and unsubscribes. Their secret is the only permission that they need."""

from contextlib import suppress
from datetime import date
from typing import Annotated

from fastapi import APIRouter, Depends, Path, Response

from aggregator.channels import Channel, parse_channel
from aggregator.channels.consent import OPERATOR_SERIES, MailConsent, find_consent, load_consent, set_answer
from aggregator.channels.subscriptions import MailSubscription, find_subscription, set_active
from aggregator.digest.drafts import start_digest
from aggregator.errors import AggregatorError
from aggregator.watch import list_watches
from aggregator.watch.store import confirm_address
from aggregator.web.context import AppContext
from aggregator.web.manage.layout import render_private_page
from aggregator.web.requests.dependencies import CurrentContext, digest_service
from aggregator.web.requests.forms import Form
from aggregator.web.views.story_loading import ResourceNotFound

router = APIRouter()
Token = Annotated[str, Path(max_length=64)]


def _load_subscription(key: Token, secret: Token, context: CurrentContext) -> MailSubscription:
    subscription = find_subscription(context.index, key, secret)
    if subscription is None:
        raise ResourceNotFound("This link is incomplete, or its watch was deleted and sends no more mail.")
    return subscription


def _load_consent(key: Token, secret: Token, context: CurrentContext) -> MailConsent:
    consent = find_consent(context.index, key, secret)
    if consent is None:
        raise ResourceNotFound("This link is incomplete. Copy all of it from the mail.")
    return consent


LinkedConsent = Annotated[MailConsent, Depends(_load_consent)]
LinkedSubscription = Annotated[MailSubscription, Depends(_load_subscription)]


@router.get("/unsubscribe/{key}/{secret}")
def subscription_page(subscription: LinkedSubscription, context: CurrentContext) -> Response:
    """Show the page on which a recipient can unsubscribe.

    Opening it changes nothing, because mail scanners open every link.
    """
    return _render_subscription(context, subscription)


@router.post("/unsubscribe/{key}/{secret}")
def change_subscription(subscription: LinkedSubscription, context: CurrentContext, form: Form) -> Response:
    """Unsubscribe, or undo that. Mail providers call this too (RFC 8058), so it has no cookie and no redirect."""
    is_active = form["action"] == "subscribe"
    if is_active and not subscription.is_active and subscription.series == "digest":
        start_digest(digest_service(context), subscription.address, has_returned=True)
    changed = set_active(context.index, subscription, is_active)
    if changed.series not in OPERATOR_SERIES:
        if changed.is_active:
            _confirm(context, changed.address)
        else:  # or its owner could delete the watch and add it again
            set_answer(context.index, changed.address, "declined")
    return _render_subscription(context, changed)


@router.get("/confirm/{key}/{secret}")
def consent_page(consent: LinkedConsent, context: CurrentContext) -> Response:
    """Show the page on which a recipient can confirm that they want our mail.

    Opening it changes nothing, because mail scanners open every link.
    """
    return render_private_page("confirm", context, None, consent=consent)


@router.post("/confirm/{key}/{secret}")
def change_consent(consent: LinkedConsent, context: CurrentContext, form: Form) -> Response:
    """Let users add the address to watches and to the digest, or stop that."""
    if form["action"] == "confirm":
        consent = _confirm(context, consent.address)
    elif form["action"] == "decline":
        consent = set_answer(context.index, consent.address, "declined")
    return render_private_page("confirm", context, None, consent=consent)


def _confirm(context: AppContext, address: str) -> MailConsent:
    consent = confirm_address(context.index, address)
    start_digest(digest_service(context), address)
    return consent


def _render_subscription(context: AppContext, subscription: MailSubscription) -> Response:
    """Render the unsubscribe page for a subscription.

    A former recipient doesn't learn what the watch is called now.
    """
    name, channel = subscription.series, parse_channel(f"mail:{subscription.address}")
    is_recipient = _is_operators_recipient(context, subscription.series, channel)
    for watch in list_watches(context.index):
        if watch.name != subscription.series:
            continue
        for other in filter(channel.is_same_mailbox, watch.parsed_channels):
            name, is_recipient = watch.label, other.text not in watch.unconfirmed
    return render_private_page(
        "unsubscribe",
        context,
        None,
        subscription=subscription,
        name=name,
        is_recipient=is_recipient,
        consent=load_consent(context.index, subscription.address),
    )


def _is_operators_recipient(context: AppContext, series: str, channel: Channel) -> bool:
    """Return whether an address is on the list for the digest or for the health reports, if that is the series."""
    with suppress(AggregatorError):  # an invalid setting must not keep anybody from unsubscribing
        if series == "digest":
            return any(map(channel.is_same_mailbox, digest_service(context).recipients(date.max)))
        if series == "health":
            return channel.is_same_mailbox(parse_channel(context.config.health_channel))
    return False
