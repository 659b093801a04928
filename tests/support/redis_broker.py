"""Starts a Redis server for one test."""

from contextlib import ExitStack
from pathlib import Path

from tests.redis_server import Missing, RedisServer
from tests.support.skipping import skip_unless_ci


def start_redis(stack: ExitStack, folder: Path, *, persistent: bool = True) -> RedisServer:
    """Start a server that stops when *stack* closes. Outside CI, skip the test if Redis is not installed."""
    try:
        return stack.enter_context(RedisServer(folder / "redis", persistent=persistent))
    except Missing as error:
        skip_unless_ci(str(error))
