"""Detecting that the whole network is down."""

from aggregator.fetch.network import MIN_HOSTS, MIN_OUTAGE_S, RETRY_AFTER_S, Network


class FakeClock:
    """A monotonic clock that the test advances."""

    now_s = 1000.0

    def __call__(self) -> float:
        return self.now_s


def make_failing_network(clock: FakeClock, hosts: int = MIN_HOSTS) -> Network:
    """Record a failure for each host, then advance the clock by the minimum length of an outage."""
    network = Network(clock)
    for number in range(hosts):
        network.record_failure(f"{number}.example")
    clock.now_s += MIN_OUTAGE_S
    return network


def test_the_network_is_down_when_several_hosts_fail_for_several_seconds() -> None:
    clock = FakeClock()
    assert make_failing_network(clock).is_down
    assert not make_failing_network(clock, MIN_HOSTS - 1).is_down
    network = Network(clock)
    for number in range(MIN_HOSTS):
        network.record_failure(f"{number}.example")
    assert not network.is_down


def test_one_success_ends_the_outage() -> None:
    network = make_failing_network(FakeClock())
    network.record_success()
    assert not network.is_down


def test_the_network_is_tried_again_after_a_pause() -> None:
    clock = FakeClock()
    network = make_failing_network(clock)
    clock.now_s += RETRY_AFTER_S
    assert not network.is_down
