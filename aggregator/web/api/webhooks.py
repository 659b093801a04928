"""Describes for OpenAPI the request that a watch sends to a webhook. The application itself doesn't answer it."""

from dataclasses import dataclass
from datetime import datetime
from typing import Annotated, Any, Literal

from fastapi import APIRouter, Header, Response

from aggregator.watch.alerts.records import AlertCorrectionRecord, AlertRecord

router = APIRouter(tags=["watchlists"])


@dataclass(frozen=True, slots=True)
class WatchMessage:
    """A message of a watch.

    id: is the same if the message is sent again. at: when it was composed. series, watch: the name of the watch.
    type: says which of `alerts`, `corrections`, `digest` and `report` has the content. A test may have alerts.
    warning: says that a digest or a report may lack stories.
    """

    id: str
    at: datetime
    series: str
    subject: str
    type: Literal["alerts", "correction", "digest", "report", "test"]
    watch: str = ""
    watch_title: str = ""
    alerts: tuple[AlertRecord, ...] = ()
    corrections: tuple[AlertCorrectionRecord, ...] = ()
    digest: dict[str, Any] | None = None
    report: dict[str, Any] | None = None
    warning: str = ""


@router.post(
    "watch-message",
    summary="A message of a watch",
    response_class=Response,
    response_description="Any 2xx status accepts the message.",
    responses={"default": {"description": "The message will be sent again, unless the status is 410."}},
)
def receive_watch_message(
    body: WatchMessage,
    webhook_id: Annotated[str, Header(description="The id of the message. Use it to ignore repeats.")],
    webhook_timestamp: Annotated[int, Header(description="The Unix time of this attempt.")],
    webhook_signature: Annotated[str, Header(description="`v1,` followed by an HMAC-SHA256 in base64.")],
) -> None:
    """Check the signature with the watch's secret, as https://www.standardwebhooks.com describes."""
