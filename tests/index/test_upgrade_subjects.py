"""Stories that 0.6 has stored are found by the role of somebody who is not in the gazetteer."""

import sqlite3
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from aggregator.index import open_index
from aggregator.index.query.unknown_names import match_about_unknown_name
from aggregator.model import UnlinkedName
from tests.support.backends import BACKENDS, put_and_group, temporary_index
from tests.support.stories import make_story

ABOUT_IDA = match_about_unknown_name("Ida Umber")
STORIES = (
    make_story("headline", "Ida Umber retires", names=(UnlinkedName("Ida Umber", "about", 1.0),)),
    make_story("subject", "Boxer retires", names=(UnlinkedName("Ida Umber", "about", 0.5),)),
    make_story("mention", "A fair opens", names=(UnlinkedName("Ida Umber", "mention", 0.1),)),
)


@pytest.fixture(params=BACKENDS)
def old_address(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[str]:
    with temporary_index(request, tmp_path) as address:
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr("aggregator.index.query.states.subject_term", lambda name: "nothing")
            for module in ("index_setup", "mapping"):
                patch.setattr(f"aggregator.index.elastic.{module}.SCHEMA", 13)
            with closing(open_index(address)) as index:
                put_and_group(index, STORIES)
                assert [story.id for story in index.scan(ABOUT_IDA)] == ["headline"]
        if request.param == "embedded":
            with closing(sqlite3.connect(tmp_path / "index" / "record.sqlite")) as db:
                db.execute("PRAGMA user_version = 9")
        yield address


def test_the_stored_role_is_indexed_when_the_index_is_opened(old_address: str) -> None:
    with closing(open_index(old_address)) as index:
        assert [story.id for story in index.scan(ABOUT_IDA)] == ["headline", "subject"]
