"""Loads the tables and patterns that extraction would otherwise load for its first page."""

from dataclasses import replace
from datetime import UTC, datetime
from functools import cache

from aggregator.attribution import Attributor, load
from aggregator.claims.stage import label_claim
from aggregator.clusters.profiles import profile
from aggregator.happenings.classifier import load_classifier
from aggregator.happenings.detect import detect_in_language
from aggregator.happenings.labels import label_happenings
from aggregator.happenings.patterns import list_languages
from aggregator.index.query.analysis import stems
from aggregator.index.query.states import derived_keywords
from aggregator.model import Mention, Page, Story
from aggregator.reading import Reading
from aggregator.reading.dates.dates import extract_dates
from aggregator.reading.extract import extract
from aggregator.reading.kind.kinds import classify_page
from aggregator.serialization import to_json
from aggregator.utils.date_parsing import parse_date
from aggregator.utils.wordlists import load_dictionary

SAMPLE_PAGE = b"""<!DOCTYPE html><html lang="en"><head><title>Ida Umberquill sings again</title>
<meta name="author" content="Zelda Quarrymoor"><meta name="robots" content="index"></head><body><article>
<h1>Ida Umberquill sings again</h1><p class="byline">By Zelda Quarrymoor</p><p>Published 3 March 2024</p>
<p>The singer Ida Umberquill, 34, told The Daily Example on Sunday that she will sing again in London next year.</p>
<p>A spokesperson for the singer has denied that she was ill. Her new song is about a long journey by train.</p>
<p>She sang at the Caf\xc3\x83\xc2\xa9 Zinc.</p>
<p>The Caf\xc3\x83\xc2\xa9 Zinc was full.</p>
</article></body></html>"""
SAMPLE_DATES = ("March 3, 2024 at 9:30 am ET", "3 hours ago", "03.03.2024", "Copyright 2024")


@cache
def warm_up() -> Story:
    """Extract and analyse a small page, and return its story.

    This does not use READ_STAGES, because a user's stage must see real pages only.
    """
    url = "https://news.example/2024/03/03/sings-again"
    page = Page(url, SAMPLE_PAGE, "", datetime(2024, 3, 4, tzinfo=UTC))
    reading = Reading.open(page)
    reading.story = extract(reading)
    reading.story = extract_dates(reading)
    classify_page(reading)
    story = label_claim(label_happenings(reading.story))
    Attributor(load()).attributions(story.title, story.body)
    profile(story.title, story.body)
    stems(story.body)
    to_json(story)
    return story


def warm_up_rare_cases(story: Story) -> None:
    """Load what only some pages need. That pays off for a process from which many crawls are forked."""
    load_dictionary()
    load_classifier()
    for text in SAMPLE_DATES:
        parse_date(text, story.fetched)
    for language in list_languages():
        detect_in_language(story.title, language)
    mention = Mention("ida-umberquill", "title", 0, 14, "Ida Umberquill", "full name", 1.0)
    title = f"{mention.text} is engaged after her sister's wedding"
    engagement = replace(story, title=title, mentions=(mention,), happenings=("engaged", "married"))
    derived_keywords(engagement)
