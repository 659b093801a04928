"""Browser sessions. A session belongs to an API key, and ends when that key is revoked."""

import hmac
import re
import secrets
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import TypedDict

from aggregator.index import Index
from aggregator.utils.store.table import EntryTable, VersionedRecord
from aggregator.web.requests import api_keys
from aggregator.web.requests.api_keys import ApiKey

KIND = "session"  # of the entries in the key-value store, which are under a hash of the cookie
COOKIE = "editor_session"
LIFETIME = timedelta(days=30)
MAX_SESSIONS = 100  # of one key; signing in again ends the oldest
TOKEN_BYTES = 32
_TOKEN = re.compile(rf"[0-9a-f]{{{2 * TOKEN_BYTES}}}")


@dataclass(frozen=True, slots=True)
class Session:
    """csrf_token: every form of this session must send it back."""

    key: ApiKey
    csrf_token: str


class StoredSession(TypedDict):
    """A session as it is stored.

    key, key_hash: the name of its API key, and the hash of that key's token. expires: a time in ISO 8601.
    """

    key: str
    key_hash: str
    expires: str


SESSIONS = EntryTable[StoredSession].of_json(KIND)


def start_session(index: Index, key_token: str, now: datetime) -> str | None:
    """Start a session for an API key and return the value for its cookie, or None if the key is invalid."""
    key = api_keys.authenticate(index, key_token, now.date())
    if key is None:
        return None
    _delete_old_sessions(index, key.name, now)
    token = secrets.token_hex(TOKEN_BYTES)
    expires = (now + LIFETIME).isoformat()
    stored = StoredSession(key=key.name, key_hash=api_keys.hash_token(key_token), expires=expires)
    SESSIONS.add(index, api_keys.hash_token(token), stored)
    return token


def load_session(index: Index, token: str, now: datetime) -> Session | None:
    """Return the token's session, or None if it is unknown or has expired, or if its key was revoked."""
    entry = SESSIONS.get_versioned(index, api_keys.hash_token(token)) if _TOKEN.fullmatch(token) else None
    if entry is None or _expiry(entry) <= now:
        return None
    key = api_keys.find_key(index, entry.record["key"], entry.record["key_hash"], now.date())
    return Session(key, hmac.digest(token.encode(), b"csrf", "sha256").hex()) if key else None


def end_session(index: Index, token: str) -> None:
    if entry := SESSIONS.get_versioned(index, api_keys.hash_token(token)):
        SESSIONS.delete_if_unchanged(index, entry)


def _delete_old_sessions(index: Index, key_name: str, now: datetime) -> None:
    entries = sorted(SESSIONS.read_versioned(index), key=_expiry, reverse=True)
    own = [entry for entry in entries if entry.record["key"] == key_name]
    for entry in (*own[MAX_SESSIONS - 1 :], *(entry for entry in entries if _expiry(entry) <= now)):
        SESSIONS.delete_if_unchanged(index, entry)


def _expiry(entry: VersionedRecord[StoredSession]) -> datetime:
    return datetime.fromisoformat(entry.record["expires"])
