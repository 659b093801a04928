"""Identifying the process that holds a lease."""

import subprocess
import sys
from threading import Event

from aggregator.store.holder import LeaseHolder

TELL = "import json; from aggregator.store.holder import Holder; print(json.dumps(Holder.current().to_dict()))"


def test_this_process_lives() -> None:
    assert not LeaseHolder.current().has_ended


def test_no_two_holders_have_the_same_name() -> None:
    assert LeaseHolder.current().name != LeaseHolder.current().name


def test_a_process_that_has_ended_is_known_to_have(tmp_path: object) -> None:
    import json

    told = subprocess.run([sys.executable, "-c", TELL], capture_output=True, text=True, check=True)
    assert LeaseHolder.from_dict(json.loads(told.stdout)).has_ended


def test_a_process_that_is_dead_but_not_buried_has_ended() -> None:
    import json

    with subprocess.Popen([sys.executable, "-c", TELL], stdout=subprocess.PIPE, text=True) as child:
        assert child.stdout
        holder = LeaseHolder.from_dict(json.loads(child.stdout.read()))
        assert holder.pid == child.pid
        while not holder.has_ended:  # its output ended just before it
            Event().wait(0.02)


def test_of_a_holder_without_a_namespace_nothing_is_known() -> None:
    assert not LeaseHolder("somebody").has_ended
