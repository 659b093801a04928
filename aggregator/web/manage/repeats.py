"""Recognises a form that arrives twice, as after a double click or a reload."""

import secrets
from hashlib import blake2b

from aggregator.utils.store.entries import KeyValueStore
from aggregator.utils.store.table import EntryTable
from aggregator.web.manage.mail_limits import DAILY_LIMIT, KIND
from aggregator.web.requests.forms import SubmittedForm

REPEATED_TEST = "This test was requested already, so it was not repeated. Choose “Send a test” for another one."
REQUESTED_TESTS = EntryTable[list[str]].of_field(KIND, "submissions")


def new_form_id() -> str:
    """Return a value for the hidden field `form_id`, which differs each time that a page is shown."""
    return secrets.token_hex(16)


def identify_submission(form: SubmittedForm, target: str = "") -> str:
    """Return hex digits that can't be guessed, and that are the same only for the same page, fields and target."""
    form_id = form["form_id"] or new_form_id()
    content = ascii((form_id, target, sorted(form.values.items())))
    return blake2b(content.encode(), digest_size=6).hexdigest()


def claim_submission(store: KeyValueStore, key_name: str, submission: str) -> bool:
    """Record that a key asks for a message to be sent. Return False if it has done so with this submission before."""
    is_new = False

    def add(earlier: list[str]) -> list[str] | None:
        nonlocal is_new
        is_new = submission not in earlier
        return [*earlier, submission][-DAILY_LIMIT:] if is_new else None

    REQUESTED_TESTS.update(store, _build_key(key_name), add, [])
    return is_new


def is_claimed(store: KeyValueStore, key_name: str, submission: str) -> bool:
    """Return whether a submission was claimed and has not been released."""
    return submission in (REQUESTED_TESTS.get(store, _build_key(key_name)) or ())


def release_submission(store: KeyValueStore, key_name: str, submission: str) -> None:
    """Let a submission be tried again."""
    key = _build_key(key_name)
    REQUESTED_TESTS.update(store, key, lambda earlier: [other for other in earlier if other != submission], [])


def _build_key(key_name: str) -> str:
    return f"{key_name} requested tests"
