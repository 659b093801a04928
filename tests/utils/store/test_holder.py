"""Identifying the process that holds a lease."""

import json
import subprocess
import sys
from threading import Event

from aggregator.utils.store.holder import LeaseHolder

PRINT_HOLDER = (
    "import json; from aggregator.utils.store.holder import LeaseHolder; "
    "print(json.dumps(LeaseHolder.current().to_dict()))"
)


def test_the_current_process_has_not_ended() -> None:
    assert not LeaseHolder.current().has_ended


def test_no_two_holders_have_the_same_name() -> None:
    assert LeaseHolder.current().name != LeaseHolder.current().name


def test_an_exited_process_has_ended() -> None:
    process = subprocess.run([sys.executable, "-c", PRINT_HOLDER], capture_output=True, text=True, check=True)
    assert LeaseHolder.from_dict(json.loads(process.stdout)).has_ended


def test_a_zombie_process_has_ended() -> None:
    with subprocess.Popen([sys.executable, "-c", PRINT_HOLDER], stdout=subprocess.PIPE, text=True) as child:
        assert child.stdout
        holder = LeaseHolder.from_dict(json.loads(child.stdout.read()))
        assert holder.pid == child.pid
        while not holder.has_ended:  # it closes its output just before it exits
            Event().wait(0.02)


def test_a_holder_without_a_namespace_is_assumed_to_be_alive() -> None:
    assert not LeaseHolder("somebody").has_ended
