"""The JSON form of alerts and their corrections, which webhooks and files get."""

from dataclasses import asdict, dataclass
from datetime import UTC
from typing import Any

from aggregator.digest.contents.items import StoryLink
from aggregator.digest.contents.quotes import CreditedQuote
from aggregator.watch.bulletin import Alert, AlertCorrection


@dataclass(frozen=True, slots=True)
class AlertRecord:
    """News about one event.

    event, story: the ids of the event and of the story to read. update: the watch has reported the event before.
    title, url, outlet, published, excerpt: those of the story. outlets: how many cover the event.
    people: the names of the first three people whom the story is about. people_ids: the ids of all, in the same order.
    broke: a sentence on who had the news first, or empty. news: for an update, sentences that say what is new.
    quote: the event's latest denial, or else the sentence that gives the story its label.
    statements, headlines: for an update, the new denials and statements, and the headlines that say something new.
    urgency: why the alert is urgent, or empty. watched: for urgent news, a description of each watched person in it.
    page: the URL of the event's page. It is left out unless WEB_ADDRESS is set.
    """

    event: str
    story: str
    update: bool
    title: str
    url: str
    outlet: str
    published: str | None
    excerpt: str
    outlets: int
    broke: str
    news: list[str]
    people: list[str]
    people_ids: list[str]
    quote: CreditedQuote | None
    statements: list[CreditedQuote]
    headlines: list[StoryLink]
    urgency: str
    watched: list[str]
    page: str = ""


@dataclass(frozen=True, slots=True)
class AlertCorrectionRecord:
    """Takes back an urgent alert.

    story, title, url, outlet: as in that alert. alerted: its time. reason: what an editor found.
    undo: the editor has undone an earlier correction, so the alert holds again.
    """

    story: str
    title: str
    url: str
    outlet: str
    alerted: str
    reason: str
    undo: bool


def serialize_alert(alert: Alert, web: str) -> dict[str, Any]:
    """Return the fields of an alert's `AlertRecord`. web: the base URL of our web pages, or empty."""
    statements = (statement.text for statement in alert.statements)
    record = AlertRecord(
        event=alert.cluster,
        story=alert.story,
        update=alert.is_update,
        title=alert.title,
        url=alert.url,
        outlet=alert.outlet,
        published=alert.published.astimezone(UTC).isoformat() if alert.published else None,
        excerpt=alert.excerpt,
        outlets=alert.outlets,
        broke=alert.broke,
        news=[*statements, *map(credit_headline, alert.headlines), *alert.news],
        people=list(alert.people),
        people_ids=list(alert.people_ids),
        quote=alert.quote,
        statements=list(alert.statements),
        headlines=list(alert.headlines),
        urgency=alert.urgency,
        watched=list(alert.watched.values()),
        page=f"{web}/clusters/{alert.cluster}",
    )
    fields = asdict(record)
    if not web:
        del fields["page"]
    return fields


def serialize_correction(correction: AlertCorrection) -> dict[str, Any]:
    """Return the fields of a correction's `AlertCorrectionRecord`."""
    record = AlertCorrectionRecord(
        story=correction.story,
        title=correction.title,
        url=correction.story_url,
        outlet=correction.outlet,
        alerted=correction.alerted.astimezone(UTC).isoformat(),
        reason=correction.reason,
        undo=correction.is_undo,
    )
    return asdict(record)


def credit_headline(link: StoryLink) -> str:
    """Return a headline in quotation marks, followed by its outlet."""
    return f"“{link.title}” ({link.outlet})"
