from aggregator.watch.redaction import redact_alerts
from aggregator.watch.state import load_bulletins
from tests.support.durations import HOUR
from tests.support.newsroom import NOON
from tests.support.watches import Subscriber, make_outlet_story


def test_redaction_replaces_the_alert_of_a_story_with_a_neutral_sentence(subscriber: Subscriber) -> None:
    subscriber.watch(channels=("feed",))
    unwanted = make_outlet_story("quay")
    subscriber.index.put([unwanted, make_outlet_story("port")])
    subscriber.check()

    def is_unwanted(story: str, url: str) -> bool:
        return story == unwanted.id or url == unwanted.url

    before = [slot.outgoing.bulletin.id for slot in load_bulletins(subscriber.index, "harbour")]
    assert redact_alerts(subscriber.index, is_unwanted, dry_run=True) == 1
    assert redact_alerts(subscriber.index, is_unwanted) == 1
    assert redact_alerts(subscriber.index, is_unwanted) == 0
    (slot,) = load_bulletins(subscriber.index, "harbour")
    alerts = {alert.title: alert for alert in slot.outgoing.bulletin.alerts}
    assert set(alerts) == {"A story that was removed on request", "port tells"}
    assert alerts["A story that was removed on request"].url == ""
    assert [slot.outgoing.bulletin.id] == before
    assert subscriber.check(NOON + 2 * HOUR).told == 0  # the story still counts as reported
