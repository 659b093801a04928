"""The Redis server that the tests start."""

from pathlib import Path

import pytest

from tests.redis_server import Missing, RedisServer


def test_a_missing_redis_raises_an_error_that_names_the_package(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("PATH", str(tmp_path))
    with pytest.raises(Missing, match=r"install it \(redis-server\)"), RedisServer(tmp_path / "redis"):
        pass
