"""Loads the tables and patterns that extraction would otherwise load for its first page."""

from datetime import UTC, datetime

from aggregator.attribution import Attributor, load
from aggregator.claims.stage import label_story
from aggregator.clusters.profile import profile
from aggregator.happenings import labels
from aggregator.model import Page, Story, to_json
from aggregator.query.analysis import stems
from aggregator.reading import Reading
from aggregator.reading.dates.dates import extract_dates
from aggregator.reading.extract import extract
from aggregator.reading.kind.kinds import classify_page

SAMPLE_PAGE = b"""<!DOCTYPE html><html lang="en"><head><title>Ida Umberquill sings again</title>
<meta name="author" content="Zelda Quarrymoor"><meta name="robots" content="index"></head><body><article>
<h1>Ida Umberquill sings again</h1><p class="byline">By Zelda Quarrymoor</p><p>Published 3 March 2024</p>
<p>The singer Ida Umberquill, 34, told The Daily Example on Sunday that she will sing again in London next year.</p>
<p>A spokesperson for the singer has denied that she was ill. Her new song is about a long journey by train.</p>
<p>She sang at the Caf\xc3\x83\xc2\xa9 Zinc.</p>
<p>The Caf\xc3\x83\xc2\xa9 Zinc was full.</p>
</article></body></html>"""


def warm_up() -> Story:
    """Extract and analyse a small page. This does not use READ_STAGES: a user's stage must see real pages only."""
    url = "https://news.example/2024/03/03/sings-again"
    reading = Reading.open(Page(url, SAMPLE_PAGE, "", datetime(2024, 3, 4, tzinfo=UTC)))
    reading.story = extract(reading)
    reading.story = extract_dates(reading)
    classify_page(reading)
    story = label_story(labels.label_story(reading.story))
    Attributor(load()).attributions(story.title, story.body)
    profile(story.title, story.body)
    stems(story.body)
    to_json(story)
    return story
