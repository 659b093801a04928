from datetime import date
from pathlib import Path

import pytest

from aggregator.errors import BadInput
from aggregator.index import Index
from aggregator.web.requests import api_keys
from aggregator.web.requests.api_keys import ApiKey

CREATED, LATER = date(2026, 11, 1), date(2026, 11, 3)


def test_only_the_exact_key_authenticates(index: Index) -> None:
    key = api_keys.add(index, "newsdesk", ["review"], CREATED)
    other_key = api_keys.add(index, "other", ["watch", "review"], CREATED)
    assert api_keys.authenticate(index, key, CREATED) == ApiKey("newsdesk", ("review",), CREATED)
    assert api_keys.authenticate(index, other_key, CREATED) == ApiKey("other", ("review", "watch"), CREATED)
    secret, other_secret = key.rpartition("_")[2], other_key.rpartition("_")[2]
    for invalid in (
        f"agg_newsdesk_{other_secret}",
        f"agg_nobody_{secret}",
        key[:-1],
        f"{key}\n",
        key.upper(),
        secret,
        "",
    ):
        assert api_keys.authenticate(index, invalid, CREATED) is None
    assert api_keys.authenticate(index, "agg_\ud800_é", CREATED) is None


def test_the_secret_is_never_stored_or_listed(index: Index, tmp_path: Path) -> None:
    key = api_keys.add(index, "newsdesk", ["review"], CREATED)
    api_keys.authenticate(index, key, LATER)
    secret = key.rpartition("_")[2]
    (entry,) = index.list_entries(api_keys.KIND)
    assert secret not in f"{entry} {api_keys.list_keys(index)} {api_keys.authenticate(index, key, LATER)!r}"
    index.close()
    assert not [file for file in tmp_path.rglob("*") if file.is_file() and secret.encode() in file.read_bytes()]


def test_a_new_key_with_a_revoked_name_does_not_revive_the_old_key(index: Index) -> None:
    first = api_keys.add(index, "newsdesk", ["review"], CREATED)
    api_keys.revoke(index, "newsdesk")
    second = api_keys.add(index, "newsdesk", ["review"], CREATED)
    assert first != second
    assert api_keys.authenticate(index, first, CREATED) is None
    assert api_keys.authenticate(index, second, CREATED)


def test_the_last_day_of_use_is_stored_once_a_day(index: Index) -> None:
    key = api_keys.add(index, "newsdesk", ["watch"], CREATED)
    assert api_keys.list_keys(index) == (ApiKey("newsdesk", ("watch",), CREATED, None),)
    api_keys.authenticate(index, key, LATER)
    assert api_keys.list_keys(index) == (ApiKey("newsdesk", ("watch",), CREATED, LATER),)
    version = index.list_entries(api_keys.KIND)[0].version
    api_keys.authenticate(index, key, LATER)
    assert index.list_entries(api_keys.KIND)[0].version == version


def test_a_duplicate_name_is_rejected(index: Index) -> None:
    api_keys.add(index, "newsdesk", ["watch"], CREATED)
    with pytest.raises(BadInput, match="there is a key 'newsdesk' already"):
        api_keys.add(index, "newsdesk", ["review"], CREATED)
    assert [key.may for key in api_keys.list_keys(index)] == [("watch",)]


@pytest.mark.parametrize("name", ["", "Upper", "a_b", "-a", "a" * 41, "a b", "é"])
def test_an_invalid_name_is_rejected(index: Index, name: str) -> None:
    with pytest.raises(BadInput, match="is not a valid key name"):
        api_keys.add(index, name, ["review"], CREATED)


@pytest.mark.parametrize("scopes", [["everything"], ["review", "x"]])
def test_unknown_scopes_are_rejected(index: Index, scopes: list[str]) -> None:
    with pytest.raises(BadInput, match="use one or more of review, watch"):
        api_keys.add(index, "newsdesk", scopes, CREATED)
    assert api_keys.list_keys(index) == ()


def test_a_revoked_key_stops_working_immediately(index: Index) -> None:
    key = api_keys.add(index, "newsdesk", ["review"], CREATED)
    api_keys.revoke(index, "newsdesk")
    assert api_keys.authenticate(index, key, CREATED) is None
    assert api_keys.list_keys(index) == ()
    with pytest.raises(BadInput, match="there is no key 'newsdesk'"):
        api_keys.revoke(index, "newsdesk")
