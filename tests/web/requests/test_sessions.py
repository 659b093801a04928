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


def test_signing_in_too_often_ends_no_session_of_another_key(index, monkeypatch):
    monkeypatch.setattr(sessions, "MAX_SESSIONS", 1)
    keys = [api_keys.add(index, name, [], NOON.date()) for name in ("ada", "rita")]
    tokens = [sessions.start_session(index, key, NOON) for key in keys]
    assert [sessions.load_session(index, token, NOON).key.name for token in tokens] == ["ada", "rita"]


def test_a_session_ends_with_its_lifetime_and_is_deleted_at_the_next_sign_in(index):
    key, end = api_keys.add(index, "ada", [], NOON.date()), NOON + sessions.LIFETIME
    token = sessions.start_session(index, key, NOON)
    assert sessions.load_session(index, token, end - timedelta(seconds=1))
    assert sessions.load_session(index, token, end) is None
    sessions.start_session(index, key, end)
    assert sessions.load_session(index, token, NOON) is None


def test_a_new_key_with_the_name_of_a_revoked_one_does_not_revive_its_sessions(index):
    token = sessions.start_session(index, api_keys.add(index, "ada", [], NOON.date()), NOON)
    api_keys.revoke(index, "ada")
    api_keys.add(index, "ada", [], NOON.date())
    assert sessions.load_session(index, token, NOON) is None
