"""Liveness and readiness checks, and Prometheus metrics."""

import time
from typing import Annotated, Never

from fastapi import APIRouter, Depends, Request
from starlette.responses import PlainTextResponse, Response
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from aggregator.errors import AggregatorError
from aggregator.operations.metrics import CONTENT_TYPE, MetricsExporter, ProcessMetrics
from aggregator.utils.store.table import EntryTable
from aggregator.web.requests.dependencies import WholeContext

API = "/api/v1"
_PROBES = EntryTable[dict[str, Never]].of_json("ready")  # always empty; reading it shows that the index responds
METRICS_PATH = "/metrics"
UNMATCHED_ROUTE = "other"  # the metric label of requests that match no route
NO_STORE = {"Cache-Control": "no-store"}
router = APIRouter(include_in_schema=False)


async def _get_metrics(request: Request) -> MetricsExporter:
    exposed: MetricsExporter = request.app.state.metrics
    return exposed


@router.get("/healthz")
async def check_liveness() -> Response:
    """Always 200. It doesn't touch the index."""
    return PlainTextResponse("ok\n", headers=NO_STORE)


@router.get("/readyz")
def check_readiness(context: WholeContext) -> Response:
    """200 if the index responds and the gazetteer is not empty, otherwise 503 with the reason."""
    try:
        _PROBES.has(context.index, "asked")
        people = len(context.gazetteer.entries)
    except AggregatorError as error:
        return PlainTextResponse(f"not ready: {type(error).__name__}\n", 503, headers=NO_STORE)
    if not people:
        return PlainTextResponse("not ready: the gazetteer is empty\n", 503, headers=NO_STORE)
    if context.config.web_private:  # anybody may ask, and the number includes the operator's own people
        return PlainTextResponse("ready\n", headers=NO_STORE)
    return PlainTextResponse(f"ready: {people} celebrities\n", headers=NO_STORE)


@router.get(METRICS_PATH)
def metrics(exposed: Annotated[MetricsExporter, Depends(_get_metrics)]) -> Response:
    """The metrics in Prometheus's text format."""
    return Response(exposed.text(), media_type=CONTENT_TYPE, headers=NO_STORE)


def report_index_down() -> Response:
    """Return the only metric that needs no key, so that Prometheus can tell a dead index from a dead server."""
    return Response("aggregator_index_up 0\n", media_type=CONTENT_TYPE, headers=NO_STORE)


class TimingMiddleware:
    """Records the duration of each request, by route pattern and status."""

    def __init__(self, app: ASGIApp, process: ProcessMetrics) -> None:
        self._app, self._process = app, process

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        start, status = time.perf_counter(), 500

        async def send_and_record_status(message: Message) -> None:
            nonlocal status
            if message["type"] == "http.response.start":
                status = message["status"]
            await send(message)

        try:
            await self._app(scope, receive, send_and_record_status)
        finally:
            self._process.record_request(_route_pattern(scope), status, time.perf_counter() - start)


def _route_pattern(scope: Scope) -> str:
    """Return the full path pattern of the route that matched a request.

    For the routes of an included router, the pattern in the scope lacks the prefix, so that is added.
    """
    pattern: str = getattr(scope.get("route"), "path", UNMATCHED_ROUTE)
    if pattern != UNMATCHED_ROUTE and scope["path"].startswith(API) and not pattern.startswith(API):
        return API + pattern
    return pattern
