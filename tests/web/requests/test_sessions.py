"""The sessions of a key."""

from datetime import timedelta

from aggregator.index import Index
from aggregator.web.requests import api_keys, sessions
from tests.support.newsroom import NOON


def test_signing_in_too_often_ends_the_oldest_session(index: Index) -> None:
    key = api_keys.add(index, "ada", api_keys.SCOPES, NOON.date())
    tokens = [sessions.start_session(index, key, NOON + timedelta(minutes=minute)) for minute in range(101)]
    is_valid = [sessions.load_session(index, token or "", NOON) is not None for token in tokens]
    assert is_valid == [False] + [True] * 100
