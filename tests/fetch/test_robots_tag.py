"""X-Robots-Tag headers."""

import pytest

from aggregator.fetch.identity import PRODUCT
from aggregator.fetch.robots_tag import forbids_index, join_headers


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        (["noindex"], True),
        (["NOARCHIVE, NoIndex"], True),
        (["none"], True),
        ([f"{PRODUCT.lower()}: noindex, nofollow"], True),
        ([f"{PRODUCT}: nofollow, noindex"], True),
        (["otherbot: noindex", "noindex"], True),
        (["otherbot: noindex, nofollow"], False),
        (["otherbot: noindex", "nofollow"], False),
        ([f"otherbot: noindex, {PRODUCT}: nofollow"], False),
        (["unavailable_after: 25 Jun 2010 15:00:00 PST"], False),
        (["max-snippet: 20, noarchive"], False),
        ([""], False),
        ([], False),
    ],
)
def test_noindex_applies_if_it_addresses_all_crawlers_or_ours(values: list[str], expected: bool) -> None:
    assert forbids_index(join_headers(values)) is expected
