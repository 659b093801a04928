"""A relative `file:` address in the settings starts at the project, like every other path there."""

from pathlib import Path

import pytest

from aggregator.config import Config, project


@pytest.mark.parametrize(
    ("address", "expected"),
    [
        ("file:var/sent", "file:{project}/var/sent"),
        ("file:~/sent", "file:{home}/sent"),
        *((same, same) for same in ("file:/var/sent/", "file:", "file:~no-such-user/x", "mail:ada@example.org")),
    ],
)
def test_only_a_relative_folder_is_changed(monkeypatch, address, expected):
    monkeypatch.setenv("AGGREGATOR_DIGEST_TO", address)
    monkeypatch.setenv("AGGREGATOR_HEALTH_CHANNEL", address)
    config = Config.load()
    assert {*config.digest_to, config.health_channel} == {expected.format(project=project.home(), home=Path.home())}
