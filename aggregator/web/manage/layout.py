"""What these pages share: their style sheet and script, and that no cache may store them."""

from functools import partial
from hashlib import blake2b
from importlib.resources import files

from fastapi import APIRouter, Response

from aggregator.operations.health.incident import load_incidents
from aggregator.operations.health.job_status import load_delivery_status
from aggregator.watch.status import load_deliveries
from aggregator.web.context import AppContext
from aggregator.web.html.files import IMMUTABLE
from aggregator.web.html.rendering import MANAGE_STYLE, render_page
from aggregator.web.manage.repeats import new_form_id
from aggregator.web.requests.sessions import Session

router = APIRouter()
STYLE = MANAGE_STYLE
SCRIPT = (files("aggregator.web") / "static" / "manage.js").read_text(encoding="utf-8")
STYLE_VERSION = blake2b(f"{STYLE}{SCRIPT}".encode(), digest_size=6).hexdigest()


@router.get("/manage.css")
def style() -> Response:
    """Serve the style sheet that the management pages, and all pages of a signed-in user, load after the main one."""
    return Response(STYLE, media_type="text/css", headers=IMMUTABLE)


@router.get("/manage.js")
def script() -> Response:
    """Serve the script that keeps the editor's place in the draft."""
    return Response(SCRIPT, media_type="text/javascript", headers=IMMUTABLE)


def render_private_page(
    template: str, context: AppContext, session: Session | None, status: int = 200, **values: object
) -> Response:
    """Render a management page as a response that no cache may store.

    template: a template in the folder "manage". Each can show a `notice` and a list of `errors`.
    """
    defaults = {
        "session": session,
        "is_locked_out": context.config.web_private and session is None,
        "manage_version": STYLE_VERSION,
        "form_id": new_form_id(),
        "notice": "",
        "errors": (),
        "load_delivery_status": partial(load_delivery_status, context.index, context.config, context.now()),
        "load_incidents": partial(load_incidents, context.index),
        "load_deliveries": partial(load_deliveries, context.index, session.key.name if session else ""),
    }
    response = render_page(f"manage/{template}", context, status, **(defaults | values))
    response.headers["Cache-Control"] = "no-store"
    return response
