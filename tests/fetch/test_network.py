"""Whether there is a network at all."""

from aggregator.fetch.network import MIN_HOSTS, MIN_OUTAGE_S, RETRY_AFTER_S, Network


class Clock:
    """A clock that a test moves."""

    now_s = 1000.0

    def __call__(self) -> float:
        return self.now_s


def silent(clock: Clock, hosts: int = MIN_HOSTS) -> Network:
    """A network after the failures of some hosts, and some patience."""
    network = Network(clock)
    for number in range(hosts):
        network.record_failure(f"{number}.example")
    clock.now_s += MIN_OUTAGE_S
    return network


def test_it_is_down_when_several_hosts_fail_for_some_seconds_and_none_answers() -> None:
    clock = Clock()
    assert silent(clock).is_down
    assert not silent(clock, MIN_HOSTS - 1).is_down
    network = Network(clock)
    for number in range(MIN_HOSTS):
        network.record_failure(f"{number}.example")
    assert not network.is_down


def test_one_answer_proves_it() -> None:
    network = silent(Clock())
    network.record_success()
    assert not network.is_down


def test_it_is_tried_again_after_a_while() -> None:
    clock = Clock()
    network = silent(clock)
    clock.now_s += RETRY_AFTER_S
    assert not network.is_down
