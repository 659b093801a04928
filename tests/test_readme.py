"""The examples in the README print the output that it shows."""

from dataclasses import replace

import pytest

from tests.support.backends import temporary_server_index
from tests.support.console_examples import Shell, read_examples
from tests.support.noon import find_zone_at_noon
from tests.support.ports import find_free_ports

SERVER = "http://127.0.0.1:9200/stories"


@pytest.fixture
def demo(tmp_path):
    """A shell after the demo, the examples for the embedded index, and those for a server."""
    port = find_free_ports(4)
    examples = read_examples("README.md", port)
    shell = Shell(tmp_path, TIMEZONE=find_zone_at_noon())  # the hour decides which stories are yesterday's
    shell.run(f"aggregator demo --port {port}")
    first = next(number for number, example in enumerate(examples) if SERVER in example.command)
    return shell, examples[:first], examples[first:]


def test_the_examples_print_the_output_shown_after_the_demo(demo):
    shell, examples, _ = demo
    assert examples
    for example in examples:
        shell.check(example)


def test_the_examples_print_the_same_on_elasticsearch(elasticsearch, demo):
    shell, (change_folder, *uses), for_server = demo
    with temporary_server_index(elasticsearch) as address:
        for example in (change_folder, *for_server, *uses):
            shell.check(replace(example, command=example.command.replace(SERVER, address)))
