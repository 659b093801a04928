"""Five stories for the search tests of the index. "copy" is a duplicate of "divorce"."""

from aggregator.clusters.duplicates import text_keys
from aggregator.model import Attribution
from tests.support.stories import make_mention, make_person, make_story

ZORA, MILO = make_person("zora-quill"), make_person("milo-vance", "mention")
GAB_CREDIT = Attribution("The Gab", "outlet_itself", 0, 3, "Gab", outlet_id="gab")
BODY = "The actress Zora Quill filed for divorce in the town of Ober. She's the queen of the screen."
BODY_KEYS = text_keys(BODY)
STORIES = (
    make_story(
        "divorce",
        "Zora Quill’s divorce",
        BODY,
        at=1,
        keys=BODY_KEYS,
        people=(ZORA, MILO),
        authors=("Ann Ódé",),
        section="News",
        mentions=(make_mention("zora-quill", "Zora Quill", BODY),),
    ),
    make_story(
        "wedding",
        "A wedding in Ober",
        "Milo Vance married. Quill and Zora watched.",
        at=2,
        site="gab",
        people=(make_person("milo-vance"), make_person("zora-quill", "mention")),
        authors=("Bo Rios", "Ann Ode"),
    ),
    make_story(
        "garden",
        "Gardens",
        "Café gardening, O'Brien says; the U.S. record of 2,000 roses.",
        at=3,
        kind="gallery",
        attributions=(GAB_CREDIT,),
    ),
    make_story("undated", "The man of the year", "Divorced and divorcing: a zorra.", at=None, language="de"),
    make_story("copy", "Zora Quill’s divorce", BODY, at=4, keys=BODY_KEYS),
)
