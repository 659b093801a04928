"""The pages that list, add, edit, pause, test and delete watches."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Annotated

from fastapi import APIRouter, Depends, Path, Response
from fastapi.responses import RedirectResponse

from aggregator.channels import Channel
from aggregator.errors import BadInput, UnknownWatch
from aggregator.service.context import AppContext
from aggregator.watch import Watch, store
from aggregator.watch.checks import send_test
from aggregator.watch.feed import feed_path
from aggregator.watch.reports import delivery_log
from aggregator.watch.state import last_bulletin_times, load_state
from aggregator.watch.watch import MAX_NAME_CHARS
from aggregator.web.manage.layout import render_private_page
from aggregator.web.manage.watch_form import PACE_NAMES, WatchForm, build_preview, build_watch, channel_id, suggest_name
from aggregator.web.requests.dependencies import CurrentContext, log_write
from aggregator.web.requests.forms import Form, WatchSession
from aggregator.web.requests.sessions import Session
from aggregator.web.views.lookup import ResourceNotFound

router = APIRouter(prefix="/watches")
_NOTICES = {
    "saved": "The watch is saved.",
    "paused": "The watch is paused. It will not report what happens until you resume it.",
    "resumed": "The watch is running again.",
    "deleted": "The watch is deleted.",
}


@dataclass(frozen=True, slots=True)
class ChannelStatus:
    """id: for forms. problem: why it gets no messages; empty if it works. is_suspended: it is no longer retried."""

    id: str
    channel: Channel
    problem: str = ""
    is_suspended: bool = False


def _load_watch(
    session: WatchSession, name: Annotated[str, Path(max_length=MAX_NAME_CHARS)], context: CurrentContext
) -> Watch:
    try:
        return store.get_watch(context.index, name)
    except UnknownWatch:
        raise ResourceNotFound(f"There is no watch {name!r}. Somebody may have deleted it.") from None


NamedWatch = Annotated[Watch, Depends(_load_watch)]


@router.get("")
def watches_page(session: WatchSession, context: CurrentContext, done: str = "") -> Response:
    """All watches, whoever added them."""
    return _render_list(context, session, _NOTICES.get(done, ""))


@router.get("/new")
def new_watch_page(session: WatchSession, context: CurrentContext, query: str = "", pace: str = "urgent") -> Response:
    """The form for a new watch, with a preview if there is a query."""
    form = WatchForm(suggest_name(context, query, pace), query, pace=pace, timezone=context.config.timezone)
    return _render_form(context, session, form, None)


@router.post("/new")
def add_watch(session: WatchSession, context: CurrentContext, submitted: Form) -> Response:
    """Add a watch, or only update the preview."""
    return _submit(context, session, submitted, None)


@router.get("/{name}/edit")
def edit_watch_page(session: WatchSession, watch: NamedWatch, context: CurrentContext) -> Response:
    """The form for an existing watch."""
    return _render_form(context, session, WatchForm.from_watch(watch), watch)


@router.post("/{name}/edit")
def edit_watch(session: WatchSession, watch: NamedWatch, context: CurrentContext, submitted: Form) -> Response:
    """Change a watch, or only update the preview."""
    return _submit(context, session, submitted, watch)


@router.post("/{name}/pause")
def pause_watch(session: WatchSession, watch: NamedWatch, context: CurrentContext) -> Response:
    """Like `aggregator watch pause`."""
    store.pause_watch(context.index, watch.name)
    return _finish(session, watch, "paused")


@router.post("/{name}/resume")
def resume_watch(session: WatchSession, watch: NamedWatch, context: CurrentContext) -> Response:
    """Also retries suspended channels."""
    store.resume_watch(context.index, watch.name, context.now().now)
    return _finish(session, watch, "resumed")


@router.post("/{name}/delete")
def delete_watch(session: WatchSession, watch: NamedWatch, context: CurrentContext) -> Response:
    """Also deletes its messages and its feed."""
    store.remove_watch(context.index, watch.name)
    return _finish(session, watch, "deleted")


@router.post("/{name}/test")
def send_test_message(session: WatchSession, watch: NamedWatch, context: CurrentContext) -> Response:
    """Send a test message to each channel, and show the results."""
    results = list(send_test(context.index, context.config, watch, context.now().now))
    log_write(session.key, f"watch {watch.name} tested")
    reached = [channel.label for channel, error in results if not error and channel.kind != "feed"]
    errors = [f"Not sent to {channel.label}: {error}" for channel, error in results if error]
    if reached:
        return _render_list(context, session, f"A test message was sent to {', '.join(reached)}.", errors)
    return _render_list(context, session, "" if errors else "This watch has only a feed, which needs no test.", errors)


def _submit(context: AppContext, session: Session, submitted: Form, stored: Watch | None) -> Response:
    form = WatchForm.from_submitted(submitted)
    if submitted["action"] == "preview":
        return _render_form(context, session, form, stored)
    try:
        watch = build_watch(context, form, stored)
        if stored:
            store.update_watch(context.index, stored.name, lambda current: _keep_progress(watch, current))
        else:
            store.add_watch(context.index, watch)
    except BadInput as error:
        return _render_form(context, session, form, stored, str(error))
    response = _finish(session, watch, "saved")
    old_channels = stored.channels if stored else ()
    hooks = [hook for hook in watch.parsed_channels if hook.kind == "webhook" and hook.text not in old_channels]
    if not hooks:
        return response
    key_for = store.signing_keys(context.index, watch.name)
    return _render_list(context, session, _NOTICES["saved"], keys=[(hook.label, key_for(hook.text)) for hook in hooks])


def _keep_progress(watch: Watch, current: Watch) -> Watch:
    """A new query applies from now on. Other changes lose no alert."""
    since = current.since if watch.query == current.query else watch.since
    return replace(watch, since=since, is_paused=current.is_paused)


def _finish(session: Session, watch: Watch, outcome: str) -> Response:
    log_write(session.key, f"watch {watch.name} {outcome}")
    return RedirectResponse(f"/watches?done={outcome}", 303)


def _render_list(
    context: AppContext, session: Session, notice: str, errors: Sequence[str] = (), keys: Sequence[tuple[str, str]] = ()
) -> Response:
    """keys: the signing keys of new webhooks, which are shown only once."""
    watches = store.list_watches(context.index)
    with_feeds = [watch.name for watch in watches if "feed" in watch.channels]
    return render_private_page(
        "watches",
        context,
        session,
        notice=notice,
        errors=errors,
        signing_keys=keys,
        watches=[(watch, _channel_statuses(context, watch)) for watch in watches],
        feeds={name: feed_path(store.get_secret(context.index, name)) for name in with_feeds},
        last_messages=last_bulletin_times(context.index),
        paces=PACE_NAMES,
    )


def _render_form(
    context: AppContext, session: Session, form: WatchForm, stored: Watch | None, error: str = ""
) -> Response:
    try:
        preview = build_preview(context, form) if form.query else None
    except BadInput as preview_error:
        preview, error = None, error or str(preview_error)
    return render_private_page(
        "watch_form",
        context,
        session,
        400 if error else 200,
        errors=[error] if error else [],
        form=form,
        stored=stored,
        statuses=_channel_statuses(context, stored) if stored else (),
        last_week=preview,
        paces=PACE_NAMES,
    )


def _channel_statuses(context: AppContext, watch: Watch) -> list[ChannelStatus]:
    """Without the feed."""
    state, unsubscribed = load_state(context.index, watch.name), store.unsubscribed_channels(context.index, watch)
    statuses = []
    for channel in watch.parsed_channels:
        status = ChannelStatus(channel_id(channel), channel)
        if channel.text in unsubscribed:
            status = replace(status, problem="unsubscribed")
        elif failure := state.failure_of(channel.text):
            condition = "suspended" if failure.parked else "failing"
            status = replace(status, problem=f"{condition}: {failure.error}", is_suspended=bool(failure.parked))
        elif watch.pace in ("weekly", "digest") and delivery_log(context.index, watch, channel.text).is_failing():
            status = replace(status, problem="the last delivery failed; “Send a test” shows why")
        if channel.kind != "feed":
            statuses.append(status)
    return statuses
