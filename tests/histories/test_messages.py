"""Every story that arrived in time is in an alert and a digest that went out. `MessageHistory` checks that."""

from contextlib import ExitStack

import pytest

from tests.support.changing_outlet import ChangingOutlet
from tests.support.history import open_history
from tests.support.message_history import MessageHistory

pytestmark = [
    pytest.mark.usefixtures("small_gazetteer", "long_digests"),
    pytest.mark.parametrize("machines", [1, 2]),
    pytest.mark.slow,
]

# A step is a method of `MessageHistory`. A number after it says how many days ago.
KNOWN_HISTORIES = {
    "rebuilt": "publish morning publish:1 rebuild",
    "resent to another channel": "publish morning publish:1 resend_to_boss",
    "sent again after a proof": "publish missed_morning proof publish:1 rebuild_and_send publish",
    "resent after a missed day": "publish morning publish missed_morning publish missed_morning resend",
    "empty day": "rumour morning publish:1 preview send_to_boss",
    "empty day previewed too late": "morning publish morning publish:2 preview:2",
    "skipped": "publish back_up restore",
    "skipped and published after the backup": "back_up publish restore",
    "skipped with a digest": "publish morning back_up publish morning restore",
}
RANDOM_STEPS = (
    *("publish", "publish:1", "publish:2", "rumour", "morning", "missed_morning"),
    *("preview", "preview:2", "rebuild", "rebuild:2", "send_to_boss", "resend_to_boss", "resend"),
)
RANDOM_HISTORIES, STEPS_PER_HISTORY = 3, 10


@pytest.fixture(autouse=True)
def every_event_is_chosen(monkeypatch):
    """So a story that was there to choose from is in the digest."""
    monkeypatch.setattr("aggregator.digest.building.events.MIN_WEIGHT", 0)


def play(folder, steps, **options):
    with open_history(folder, ChangingOutlet()) as history, ExitStack() as stack:
        desk = MessageHistory(history, stack, **options)
        for step in steps:
            name, _, ago = step.partition(":")
            getattr(desk, name)(*([int(ago)] if ago else []))
        desk.check(" ".join(steps))


@pytest.mark.parametrize("name", KNOWN_HISTORIES)
def test_a_known_history(tmp_path, machines, name):
    play(tmp_path, KNOWN_HISTORIES[name].split(), machines=machines)


@pytest.mark.parametrize("name", ["rebuilt", "empty day previewed too late"])
def test_digests_that_are_only_written_to_files(tmp_path, machines, name):
    play(tmp_path, KNOWN_HISTORIES[name].split(), machines=machines, has_channel=False)


def test_random_histories(tmp_path, machines, rng):
    for _ in range(RANDOM_HISTORIES):
        steps = [rng.choice(("publish", "rumour")), "morning", *rng.choices(RANDOM_STEPS, k=STEPS_PER_HISTORY)]
        play(tmp_path, steps, machines=machines)
