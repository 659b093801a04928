"""The page on which an editor adds and removes the mail recipients of the digest."""

from collections.abc import Sequence

from fastapi import APIRouter, Response
from fastapi.responses import RedirectResponse

from aggregator.channels import Channel, Sender, parse_channel
from aggregator.channels.consent import get_answer
from aggregator.channels.subscriptions import has_unsubscribed
from aggregator.digest.drafts import start_digest
from aggregator.digest.sending.recipients import (
    add_recipients,
    find_recipient,
    remove_recipient,
)
from aggregator.errors import BadInput, BadSetting
from aggregator.index.audit_log import log_change
from aggregator.web.context import AppContext
from aggregator.web.manage.layout import render_private_page
from aggregator.web.manage.mail_limits import ask_again, ask_once, require_web_address
from aggregator.web.manage.recipient_status import describe_recipients, is_configured
from aggregator.web.manage.watch_form import split_addresses
from aggregator.web.requests.dependencies import CurrentContext, digest_service
from aggregator.web.requests.forms import Form, ReviewSession
from aggregator.web.requests.sessions import Session

router = APIRouter(prefix="/editor/recipients")
_NOTICES = {
    "added": "The list is saved.",
    "asked": "The confirmation mail was sent.",
    "removed": "The address is removed from this list.",
}


@router.get("")
def recipients_page(session: ReviewSession, context: CurrentContext, done: str = "") -> Response:
    """Show who gets the digest, and the form that adds addresses."""
    return _render(context, session, notice=_NOTICES.get(done, ""))


@router.post("")
def add(session: ReviewSession, context: CurrentContext, form: Form) -> Response:
    """Add the addresses, or none if one is refused. Those that have not confirmed are asked to."""
    try:
        channels = _parse_addresses(context, form["to"])
        added = add_recipients(context.index, channels, session.key.name)
    except BadInput as error:
        return _render(context, session, 400, errors=[f"Nobody was added: {error}"], typed=form["to"])
    for recipient in added:
        _log(context, session, f"Added {recipient.address} to the recipients of the digest")
    errors = []
    for channel in channels:
        try:
            if not _start_if_confirmed(context, channel):
                ask_once(context, session.key, channel)
        except BadInput as error:
            errors.append(str(error))
    return _render(context, session, errors=errors) if errors else _redirect("added")


@router.post("/start")
def start(session: ReviewSession, context: CurrentContext, form: Form) -> Response:
    """Send a waiting address the confirmation mail, or start its digests if it needs none any more."""
    channel = parse_channel(f"mail:{form['address']}")
    try:
        if find_recipient(context.index, channel) is None:
            raise BadInput(f"nothing was sent, because {channel.label} has been removed")
        if _start_if_confirmed(context, channel):
            return _redirect("added")
        if get_answer(context.index, context.config, channel) == "not asked":
            ask_once(context, session.key, channel)
        else:
            ask_again(context, session.key, channel)
    except BadInput as error:
        return _render(context, session, 400, errors=[str(error)])
    _log(context, session, f"Asked {channel.label} to confirm that it wants the digest")
    return _redirect("asked")


@router.post("/remove")
def remove(session: ReviewSession, context: CurrentContext, form: Form) -> Response:
    """Remove an address that an editor added. An entry of DIGEST_TO can't be removed here."""
    channel = parse_channel(f"mail:{form['address']}")
    if find_recipient(context.index, channel):
        remove_recipient(context.index, channel)
        _log(context, session, f"Removed {channel.label} from the recipients of the digest")
    if is_configured(context, channel):
        error = f"{channel.label} still gets the digest, because it is in DIGEST_TO; ask whoever runs this site"
        return _render(context, session, 409, errors=[error])
    return _redirect("removed")


def _parse_addresses(context: AppContext, text: str) -> list[Channel]:
    """Return the mail addresses in a text. Raises BadInput if one is invalid, or may not be added."""
    channels = []
    for address in split_addresses(text):
        if "@" not in address or (channel := parse_channel(address)).kind != "mail":
            raise BadInput(f"{address[:80]!r} is not a mail address; write one on each line")
        _check_address(context, channel)
        channels.append(channel)
    if not channels:
        raise BadInput("enter a mail address, such as ada@example.org")
    try:
        Sender(context.config).check(channels)
    except BadSetting as error:
        raise BadInput(str(error)) from None
    return channels


def _check_address(context: AppContext, channel: Channel) -> None:
    answer = get_answer(context.index, context.config, channel)
    if answer == "declined" or has_unsubscribed(context.index, "digest", channel):
        raise BadInput(f"{channel.label} has unsubscribed; only its owner can undo that, with the link in our mails")
    if is_configured(context, channel):
        raise BadInput(f"{channel.label} gets the digest already, because it is in DIGEST_TO")
    if answer != "confirmed":
        require_web_address(context, channel)


def _start_if_confirmed(context: AppContext, channel: Channel) -> bool:
    """Start the digests of an address unless it must confirm first. Return whether it has them."""
    is_confirmed = get_answer(context.index, context.config, channel) == "confirmed"
    if is_confirmed:
        start_digest(digest_service(context), channel.where)
    return is_confirmed


def _log(context: AppContext, session: Session, text: str) -> None:
    log_change(context.index, context.now().now, session.key.name, "digest", text)


def _redirect(done: str) -> Response:
    return RedirectResponse(f"{router.prefix}?done={done}", 303)


def _render(
    context: AppContext,
    session: Session,
    status: int = 200,
    *,
    notice: str = "",
    errors: Sequence[str] = (),
    typed: str = "",
) -> Response:
    statuses = describe_recipients(context)
    return render_private_page(
        "recipients", context, session, status, notice=notice, errors=errors, typed=typed, statuses=statuses
    )
