"""The examples in the README print the output that it shows."""

from pathlib import Path

from tests.support.console_examples import Shell, read_examples
from tests.support.ports import find_free_ports


def test_the_examples_print_the_output_shown_after_the_demo(tmp_path: Path) -> None:
    port = find_free_ports(4)
    examples = read_examples("README.md", port)
    assert examples
    shell = Shell(tmp_path)
    shell.run(f"aggregator demo --port {port}")
    for example in examples:
        shell.check(example)
