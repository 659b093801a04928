"""The pages of an editor don't ask the index the same thing again and again. A hosted one is far away."""

from unittest.mock import patch

import pytest

from aggregator.web.requests import sessions
from tests.support.forms import DRAFT_PATH, FormUser

pytestmark = pytest.mark.usefixtures("small_gazetteer")


def list_read_keys(user: FormUser, path: str) -> list[str]:
    """Return the kind and the key of each entry that a page reads, once it has been shown before."""
    user.open(path)
    with patch.object(user.index, "get_entry", wraps=user.index.get_entry) as get_entry:
        user.open(path)
    return [" ".join(call.args) for call in get_entry.call_args_list]


def count_log_reads(user: FormUser, path: str) -> int:
    return sum(" digest:digest:" in key for key in list_read_keys(user, path))


@pytest.mark.parametrize("path", ["/", "/search?q=ferry", "/watches", DRAFT_PATH])
def test_a_page_reads_its_session_once(user: FormUser, path: str) -> None:
    user.sign_in()
    assert sum(key.startswith(f"{sessions.KIND} ") for key in list_read_keys(user, path)) == 1


def test_a_recipient_who_has_missed_nothing_costs_a_draft_one_more_request(user: FormUser) -> None:
    user.sign_in()
    tomorrow_reads = count_log_reads(user, "/editor/2026-11-21")  # this draft doesn't look for missed days
    assert count_log_reads(user, DRAFT_PATH) == tomorrow_reads + 1
