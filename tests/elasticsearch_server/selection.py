"""Which tests run on OpenSearch: `pytest --opensearch=none|contract|all`. `make test-all` runs the contract."""

import pytest

SCOPES = ("none", "contract", "all")
_CONTRACT = ("tests/index/test_contract", "tests/index/elastic/")
# These would double the time. They repeat other tests of the contract with more stories or more processes, or mainly
# test code that all backends share.
_SLOW_TESTS = (
    "test_contract_writers.py",
    "test_contract_removal.py",
    "test_contract_evidence.py",
    "_in_processes",
    "test_more_than_a_thousand_entries_are_all_listed",
    "test_a_scan_does_not_see_later_writes",
    "test_an_abandoned_scan_does_not_block_writes",
    "test_the_outcome_does_not_depend_on_the_order",
    "test_paging_by_date_neither_repeats_nor_skips",
    "z z z z",
    "test_a_batch_of_hundreds",
    "test_concurrent_writers_produce_one_cluster_per_event[opensearch-1]",
    "test_concurrent_writers_produce_one_cluster_per_event[opensearch-2]",
)


def deselect_opensearch_tests(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Remove the tests on OpenSearch that are outside the scope of `--opensearch`."""
    scope = config.getoption("--opensearch")
    deselected = {item for item in items if _needs_opensearch(item) and not _is_in_scope(item.nodeid, scope)}
    items[:] = [item for item in items if item not in deselected]
    config.hook.pytest_deselected(items=list(deselected))


def _needs_opensearch(item: pytest.Item) -> bool:
    parameters = item.callspec.params.values() if hasattr(item, "callspec") else ()
    names = [*getattr(item, "fixturenames", ()), *(value for value in parameters if isinstance(value, str))]
    return "opensearch" in names and item.get_closest_marker("elasticsearch") is not None


def _is_in_scope(test_id: str, scope: str) -> bool:
    if scope == "contract":
        return test_id.startswith(_CONTRACT) and not any(name in test_id for name in _SLOW_TESTS)
    return scope == "all"
