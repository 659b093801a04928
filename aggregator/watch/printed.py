"""Renders a bulletin as a message, and the bulletins of a watch as an Atom feed."""

from collections.abc import Iterable, Mapping
from datetime import UTC, datetime
from textwrap import shorten
from typing import Any
from zoneinfo import ZoneInfo

from aggregator.channels import ChatItem, Message
from aggregator.channels.mail import inline_css
from aggregator.digest.render import NO_XML, templates
from aggregator.text.printable import sanitize
from aggregator.watch.bulletin import Alert, Bulletin

MOST_ENTRIES = 50  # alerts in a feed
LONGEST_NEWS = 90  # characters of what is new, before the headline in a subject
TEST = "This is a test: nothing happened, and the way is open."


def printed(bulletin: Bulletin, web: str = "", zone: str = "UTC", query: str = "") -> Message:
    """The message of a bulletin, the same every time.

    web: the address of our pages; empty if there are none. query: what the watch looks for, which the message says at
    its end.
    """
    told = subject(bulletin)
    given = {"bulletin": bulletin, "web": web.rstrip("/"), "zone": ZoneInfo(zone), "subject": told, "test": TEST}
    given["query"] = query
    made = templates("aggregator.watch")
    text, html = (made.get_template(f"bulletin.{form}.jinja").render(given) for form in ("txt", "html"))
    return Message(
        id=bulletin.id,
        at=bulletin.at,
        series=bulletin.watch,
        subject=told,
        text=text.strip() + "\n",
        html=inline_css(html),
        data=_data(bulletin, web.rstrip("/")),
        headlines=tuple(map(_headline, bulletin.alerts)),
    )


def _headline(alert: Alert) -> ChatItem:
    """An alert as chats show it: what is new in it, or where the story is."""
    return ChatItem(sanitize(alert.title), alert.url, ". ".join(alert.news) or alert.outlet)


def subject(bulletin: Bulletin) -> str:
    """The subject, on one line."""
    if bulletin.is_test:
        return f"[test] {bulletin.watch}: a message to try the way"
    first, *others = bulletin.alerts
    more = f"{len(bulletin.alerts)} events: " if others else ""
    return f"{bulletin.watch}: {more}{_told(first)}"


def _told(alert: Alert) -> str:
    """The headline of an alert. That of an update says first what is new, because its reader knows the event."""
    news = [shorten(sanitize(one), LONGEST_NEWS, placeholder=" …") for one in alert.news[:1]]
    return ": ".join((*(["update", *news] if alert.is_update else []), sanitize(alert.title)))


def feed(watch: str, bulletins: Iterable[Bulletin], since: datetime, address: str, web: str = "") -> str:
    """The newest alerts of a watch as Atom. since: when the watch began. address: that of the feed itself."""
    newest = sorted(bulletins, key=lambda one: -one.number)
    entries = [(one, alert, _told(alert)) for one in newest for alert in one.alerts][:MOST_ENTRIES]
    text = (
        templates("aggregator.watch")
        .get_template("feed.atom.jinja")
        .render(
            watch=watch,
            entries=entries,
            updated=newest[0].at if newest else since,
            address=address,
            web=web.rstrip("/"),
        )
    )
    return text.translate(NO_XML).strip() + "\n"


def _data(bulletin: Bulletin, web: str) -> Mapping[str, Any]:
    """The bulletin as JSON values, for programs."""
    return {
        "type": "test" if bulletin.is_test else "alerts",
        "watch": bulletin.watch,
        "alerts": [_alert(alert, web) for alert in bulletin.alerts],
    }


def _alert(alert: Alert, web: str) -> dict[str, Any]:
    return {
        "event": alert.cluster,
        "update": alert.is_update,
        "title": alert.title,
        "url": alert.url,
        "outlet": alert.outlet,
        "published": alert.published.astimezone(UTC).isoformat() if alert.published else None,
        "excerpt": alert.excerpt,
        "outlets": alert.outlets,
        "broke": alert.broke,
        "news": list(alert.news),
        "people": list(alert.people),
        **({"page": f"{web}/clusters/{alert.cluster}"} if web else {}),
    }
