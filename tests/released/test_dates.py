"""Stories that a release before 0.6.0 stored with only a date keep their day after the upgrade."""

import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from aggregator.index import open_index
from aggregator.index.query.local_days import HAS_DATE_ONLY


@pytest.mark.parametrize("release", ["9409b2a", "cdef249", "fc63f2db", "23949fe2", "e062c98d"], indirect=True)
def test_the_upgrade_indexes_which_stories_have_only_a_date(project: Path) -> None:
    with closing(sqlite3.connect(project / "var/index/record.sqlite")) as db, db:
        (story_id,) = db.execute("SELECT min(id) FROM stories").fetchone()
        db.execute(
            "UPDATE stories SET story = json_set(story, '$.published_precision', 'day') WHERE id = ?", [story_id]
        )
    with closing(open_index(f"embedded:{project / 'var/index'}")) as index:
        index.refresh()
        assert story_id in {story.id for story in index.scan(HAS_DATE_ONLY)}
