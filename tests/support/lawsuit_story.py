"""A story for editors to correct, and two unrelated stories."""

from aggregator.index import Index
from aggregator.model import Claim, Evidence, Mention, Story, UnlinkedName
from tests.support.newsroom import ODALYS, make_full_story
from tests.support.stories import unique_body

LAWSUIT = make_full_story(
    title="Odalys Merrowick sued by her landlord",
    people=[ODALYS],
    names=[UnlinkedName("Bo Reed", "mention", 0.1)],
    mentions=(Mention(ODALYS.id, "title", 0, 16, ODALYS.name, "full name", 1.0),),
    evidence=Evidence("reportedly", "She reportedly owes rent."),
    main_claim=Claim("rumour", "none"),
)
UNRELATED_STORIES = [
    make_full_story(slug, site=slug, title=f"{slug} news", body=unique_body(slug), people=[])
    for slug in ("pier", "dock")
]


def load_story(index: Index, story_id: str = LAWSUIT.id) -> Story:
    """Return a stored story, by default LAWSUIT."""
    (story,) = index.get([story_id])
    assert story is not None
    return story
