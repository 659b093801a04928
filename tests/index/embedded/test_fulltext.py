"""The full-text index on its own, without the database."""

from pathlib import Path

import pytest

from aggregator.index.embedded.fulltext import FulltextIndex
from aggregator.index.embedded.fulltext_query import compile_query
from aggregator.index.query.nodes import Exact
from tests.support.stories import make_story


@pytest.mark.parametrize(("cluster", "rows"), [("c", [1, 2]), ("d", [3]), ("e", [])])
def test_the_stories_of_a_cluster_are_found(tmp_path: Path, cluster: str, rows: list[int]) -> None:
    fulltext = FulltextIndex(tmp_path)
    with fulltext.writer() as writer:
        writer.index_rows(
            [
                {
                    row: make_story(f"s{row}", cluster=cluster_id)
                    for row, cluster_id in enumerate(("c", "c", "d", None), 1)
                }
            ]
        )
    fulltext.reload()
    snapshot = fulltext.snapshot()
    assert sorted(snapshot.rows(compile_query(Exact("cluster", cluster), snapshot))) == rows
