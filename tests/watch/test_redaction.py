from aggregator.watch.redaction import redact_alerts
from aggregator.watch.state import load_bulletins
from tests.newsroom import NOON
from tests.watch.conftest import HOUR, Subscriber, told


def test_what_was_told_of_an_unwanted_story_is_a_neutral_sentence(subscriber: Subscriber) -> None:
    subscriber.watch(channels=("feed",))
    unwanted = told("quay")
    subscriber.index.put([unwanted, told("port")])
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
    assert subscriber.check(NOON + 2 * HOUR).told == 0  # it is known still
