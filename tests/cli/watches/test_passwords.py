import pytest

from tests.support.cli import CliRunner


@pytest.mark.parametrize("command", ["list", "list --format jsonl", "show ferry", "keys ferry"])
def test_no_command_shows_the_password_of_a_webhook(run: CliRunner, command: str) -> None:
    add_result = run("watch", "add", "ferry", "ferry", "--to", "https://ada:lowtide@hooks.example/gossip")
    result = run("watch", *command.split())
    assert "hooks.example" in result.stdout
    assert "lowtide" not in add_result.stdout + add_result.stderr + result.stdout + result.stderr
