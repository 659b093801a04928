"""Estimates from its headline and opening whether an editor would keep a story, and whether it is big news.

Each question has a logistic regression. `python -m benchmarks.train_interest` writes their weights.
"""

import math
import re
from functools import cache
from pathlib import Path

from aggregator.happenings.news import news_happenings, title_mentions
from aggregator.model import Story
from aggregator.people import Gazetteer
from aggregator.search.event_stories import distinct_reports
from aggregator.search.headlines.wording import MAX_CHARS, has_wording
from aggregator.search.ranking.events import WeightedEvent
from aggregator.search.ranking.reader import ReaderProfile, is_foreign, subjects_of
from aggregator.search.ranking.weight import story_value
from aggregator.utils.wordlists import read_list

WEIGHTS_FILE = Path(__file__).parent / "data" / "interest.txt"
MODEL_SHARE = 0.7  # in the geometric mean with the weight by the rules
NEWS_VALUE = 2.0  # of an outlet whose story is certainly news; twice that if it is certainly big
MIN_PROTECTED_OUTLETS = 3  # what they report about a household name keeps up to 1 for each, however it is worded
WORD_CHARS = 6  # longer words are cut, so that their forms share a weight
OPENING_CHARS = 250  # about a feed's summary, so that a whole text scores like one
_TOKEN = re.compile(r"\w+|[?!:|$£]")
_COMMON_WORD = re.compile(r"\b[a-z]{3,}")  # in lower case, so not a name


def weigh_by_interest(event: WeightedEvent, reader: ReaderProfile) -> float:
    """Return the event's weight, adjusted by how interesting a model rates its headlines.

    Without a gazetteer, or if a story is not in English, the weight is unchanged.
    """
    if reader.gazetteer is None or any(is_foreign(story, "en") for story in event.stories):
        return event.weight
    reports = distinct_reports(event.stories)
    values = sorted((_estimate_value(story, reader.gazetteer), story.site) for story in reports)
    best_by_outlet = {site: value for value, site in values}
    weight = math.pow(sum(best_by_outlet.values()), MODEL_SHARE) * math.pow(event.weight, 1 - MODEL_SHARE)
    is_famous = any(person in reader.famous for person in subjects_of(event.stories))
    if is_famous and event.outlet_count >= MIN_PROTECTED_OUTLETS:
        return max(weight, min(event.weight, event.outlet_count))
    return weight


def extract_features(story: Story, gazetteer: Gazetteer) -> set[str]:
    """Return the features of a story's headline, opening and tags that the interest model scores.

    Names are masked, so that a headline scores by what it reports.
    """
    title, mentions = story.title[:MAX_CHARS], title_mentions(story)
    names = (*(mention.text for mention in mentions), *(person.name for person in story.names))
    for name in sorted(names, key=len, reverse=True):
        title = title.replace(name, " _ ")
    features = {"bias", f"names:{min(len(mentions), 2)}", f"rules:{story_value(story, gazetteer, ()):.2f}"}
    words = _TOKEN.findall(title.lower())
    features.update("number" if word[0].isdigit() else f"word:{word[:WORD_CHARS]}" for word in words)
    features.update(f"opening:{word[:WORD_CHARS]}" for word in _COMMON_WORD.findall(story.body[:OPENING_CHARS]))
    features.update(f"wording:{kind}" for kind in ("teaser", "reaction", "filler") if has_wording(story.title, kind))
    for group, kinds in (("topic", story.happenings), ("news", news_happenings(story))):
        features.update(feature for kind in kinds for feature in (group, f"{group}:{kind}"))
    for entry in filter(None, map(gazetteer.entries.get, story.subject_ids)):
        features.update((f"fame:{entry.fame}", *(f"job:{job}" for job in entry.person.occupations[:1])))
    return features | {f"label:{story.evidence.label}"} if story.evidence else features


def _estimate_value(story: Story, gazetteer: Gazetteer) -> float:
    weights = filter(None, map(_load_weights().get, extract_features(story, gazetteer)))
    news, big = (1 / (1 + math.exp(-math.fsum(column))) for column in zip(*weights, strict=True))
    return NEWS_VALUE * news * (1 + big)


@cache
def _load_weights() -> dict[str, tuple[float, float]]:
    rows = (line.split("\t") for line in read_list(WEIGHTS_FILE))
    return {feature: (float(news), float(big)) for feature, news, big in rows}
