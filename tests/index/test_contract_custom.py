"""Every index keeps a project's own fields, with their types."""

from dataclasses import replace

from aggregator.index.query.nodes import Everything
from aggregator.model import UnlinkedName
from tests.support.stories import make_story

CUSTOM = {"desk": "Télé", "code": "007", "rank": 3, "score": 1.0, "is_paid": False}


def test_custom_fields_survive_a_recheck_retagging_and_grouping(index):
    index.put([make_story("a", "Zora sings", custom=CUSTOM)])
    (rechecked,) = index.put([make_story("a", "Zora sings again", at=1, custom={"rank": 4})])
    assert index.retag([replace(rechecked, custom={}, names=(UnlinkedName("Zora", "about", 1.0),))]) == 1
    index.refresh()
    (stored,) = index.scan(Everything())
    assert repr(sorted(stored.custom.items())) == repr(sorted((CUSTOM | {"rank": 4}).items()))
