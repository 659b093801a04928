"""Orders the alerts of a message. The first one gives the subject."""

from collections.abc import Iterable

from aggregator.model import Story
from aggregator.search.headlines.news import is_major_in_english
from aggregator.search.turns.reversals import takes_back
from aggregator.watch.bulletin import Alert


def order_alerts(alerts: Iterable[tuple[Alert, Story]]) -> tuple[Alert, ...]:
    """Put new events before updates. If there is a denial, only new major news, such as a death, stays above it.

    alerts: each with the story that it links to, the heaviest event first.
    """
    ordered = sorted(alerts, key=lambda pair: pair[0].is_update)
    if any(_brings_denial(alert) for alert, _ in ordered):
        ordered.sort(key=lambda pair: _rank_beside_denial(*pair))
    return tuple(alert for alert, _ in ordered)


def _rank_beside_denial(alert: Alert, story: Story) -> int:
    if not alert.is_update and is_major_in_english(story):
        return 0
    return 1 if _brings_denial(alert) else 2


def _brings_denial(alert: Alert) -> bool:
    """Whether the alert has a denial that is new to the reader, or a headline that takes back an earlier alert."""
    if not alert.is_update:
        return alert.quote is not None and alert.quote.label == "denial"
    if any(statement.label == "denial" for statement in alert.statements):
        return True
    return any(takes_back(link.title, ()) for link in alert.headlines)
