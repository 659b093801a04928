"""Whole stories that have different news above the same background."""

from dataclasses import replace

from aggregator.clusters import profile
from aggregator.clusters.duplicates import text_keys
from aggregator.model import Absence, Notice
from tests.support.durations import HOUR
from tests.support.newsroom import NOON, ODALYS, make_full_story
from tests.support.stories import make_mention

BACKGROUND = (
    "Merrowick grew up above a chandlery in Port Ansel, where her father mended sails and her mother kept bees.\n\n"
    "She sang in the harbour choir until a producer heard her at a regatta and offered her a part in Gull Street. The "
    "series ran for nine years, won four Beacon trophies and made her the best paid performer on the coast.\n\n"
    "She later opened a bakery, wrote a guide to tide pools and spent two winters restoring a wooden trawler. Her "
    "brother Emeric runs the bakery, which still sells the caraway loaf that she invented during a long strike.\n\n"
    "The Quayside Theatre, where she was rehearsing a farce about smugglers, will stay closed until the spring tides."
)
HOSPITAL = (
    "Odalys Merrowick is in hospital after a fall on stage",
    "Odalys Merrowick is being treated in hospital after a fall on stage, and is comfortable, her agent said today.",
)
DEATH = (
    "Odalys Merrowick dies at 78",
    "Odalys Merrowick has died at the age of 78, surrounded by relatives, according to an announcement on Tuesday.",
)


def make_report(news, hours=0.0, site="quay", slug="latest"):
    """news: a headline and an opening. hours: after NOON."""
    title, body, at = news[0], f"{news[1]}\n\n{BACKGROUND}", NOON + hours * HOUR
    story = make_full_story(slug, site=site, title=title, body=body, published=at, fetched=at)
    mention = replace(make_mention(ODALYS.id, ODALYS.name, title), field="title")
    story = replace(story, mentions=(mention,), text_hash=str(text_keys(title + body)))
    return replace(story, keys=text_keys(body), profile=profile(title, body))


def retract(story, hours):
    """The page after a notice has replaced its text."""
    text = "We have retracted this story."
    notice = replace(story, body=text, keys=(), profile=profile("", text), text_hash="notice")
    return replace(notice, fetched=NOON + hours * HOUR, notices=(Notice("retraction", text),))


def take_down(story, hours):
    return replace(story, absences=(Absence(NOON + hours * HOUR, "http 410"),))
