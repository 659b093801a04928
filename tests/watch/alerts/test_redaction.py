from aggregator.watch.alerts.redaction import redact_alerts
from aggregator.watch.state import load_bulletins
from tests.support.digests import with_evidence
from tests.support.durations import HOUR
from tests.support.newsroom import NOON
from tests.support.watches import Subscriber, make_outlet_story, store_as_event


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


def test_redaction_removes_only_the_unwanted_headlines_and_statements_of_an_update(subscriber: Subscriber) -> None:
    subscriber.watch(channels=("feed",))
    first = make_outlet_story("quay")
    subscriber.index.put([first])
    subscriber.check()
    lawsuit = make_outlet_story("port", NOON + HOUR, title="Odalys Merrowick sued by her landlord over rent")
    arrest = make_outlet_story("pier", NOON + HOUR, title="Odalys Merrowick arrested at the ferry terminal")
    denial = with_evidence(make_outlet_story("dock", NOON + HOUR), "denial", "She denied it.")
    store_as_event(subscriber.index, first, lawsuit, arrest, denial)
    subscriber.check(NOON + 2 * HOUR)
    assert redact_alerts(subscriber.index, lambda id, url: id == arrest.id) == 1
    (update,) = load_bulletins(subscriber.index, "harbour")[-1].outgoing.bulletin.alerts
    assert [link.id for link in update.headlines] == [lawsuit.id]
    assert [quote.story for quote in update.statements] == [denial.id]
