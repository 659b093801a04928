"""Stories about a lawyer that are tagged with the singer who has her name, and one about the singer."""

from dataclasses import replace
from datetime import timedelta

from aggregator.clusters import profile
from aggregator.model import Mention, Story
from tests.support.newsroom import NOON, ODALYS, make_full_story
from tests.support.stories import make_mention


def _make_story(site: str, hours: float, headline: str, text: str) -> Story:
    title, body, at = f"{ODALYS.name} {headline}", f"{ODALYS.name} {text}", NOON + timedelta(hours=hours)
    return make_full_story(
        f"story-{hours}",
        site=site,
        title=title,
        body=body,
        published=at,
        fetched=at,
        people=[ODALYS],
        language="en",
        mentions=(Mention(ODALYS.id, "title", 0, len(ODALYS.name), ODALYS.name, "full name", 1.0),),
        profile=profile(title, body, [ODALYS], "en"),
    )


_REPORT = (
    "withdrew from the harbour murder case on Friday. The defence lawyer gave the court no reason, and the judge "
    "delayed the plea by a week. Her client, a ferry pilot, remains in custody and has asked for new counsel."
)
TOUR = _make_story("glimmer", -1, "announces a winter tour", "will sing her new album in eleven towns.")
EVENT = [
    _make_story("quay", -0.6, "withdraws from harbour murder case", _REPORT),
    _make_story("pier", -0.4, "quits harbour murder case before the plea", "has quit the harbour murder case."),
    _make_story("dock", -0.2, "withdraws, and harbour murder case is delayed", "withdrew from the murder case."),
]
LATER = _make_story("wharf", 0.2, "arrested after quitting harbour murder case", "quit the case before the plea.")
COPY = _make_story("mirror", 0.4, "withdraws from harbour murder case", _REPORT)
FOLLOW_UP = _make_story(
    "quay", 120, "faces bar inquiry over harbour murder case", "must tell the bar why she left the harbour murder case."
)


def make_described_story(title: str, like: Story) -> Story:
    """Return a later story with this headline, which is grouped like the other story."""
    story = _make_story("jetty", 2, "", "")
    mention = replace(make_mention(ODALYS.id, ODALYS.name, title), field="title")
    return replace(story, title=title, mentions=(mention,), profile=like.profile)
