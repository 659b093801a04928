"""Stories for searches by person."""

from dataclasses import replace

from aggregator.model import UnlinkedName
from tests.support.durations import DAY
from tests.support.newsroom import NOON, ODALYS
from tests.support.stories import unique_body
from tests.support.watches import make_outlet_story

SENTENCE = "Odalys Merrowick came with Ida Umber."
OWN_STORY = make_outlet_story(
    "quay", NOON - DAY, slug="own", title="Odalys Merrowick hires Ida Umber", people=(ODALYS,)
)
LATER_MENTION = make_outlet_story(
    "quay",
    slug="mention",
    title="A fair opens",
    body=f"{unique_body('fair')}. {SENTENCE} It rained.",
    people=(replace(ODALYS, role="mention", salience=0.1),),
    names=(UnlinkedName("Ida Umber", "mention", 0.1),),
    mentions=(),
)
