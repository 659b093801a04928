"""The job that keeps the people in the index current."""

from collections import Counter
from datetime import datetime

from aggregator.config import Config
from aggregator.index.base import Index
from aggregator.query.nodes import Everything

MAX_PEOPLE = 300  # per run, which then takes a few minutes and fits into CRAWL_LIMIT_S
MAX_NAMES = 5  # of unidentified people in the summary


def find_indexed_people(index: Index) -> list[str]:
    """The ids of everybody whom a story names, those with most stories first."""
    stories = index.scan_fields(Everything(), ("people",))
    counts = Counter(person["id"] for story in stories for person in story.get("people") or ())
    return sorted(counts, key=lambda slug: (-counts[slug], slug))


def sync_indexed_people(index: Index, config: Config, now: datetime) -> str:
    """Check the people who have waited longest. Returns a summary. Raises WikidataUnavailable."""
    from aggregator.people.wikidata import client, sync  # imports Scrapy

    wikidata = client.WikidataClient(config, client.API_URL)
    report = sync.sync_people(config.people_file, find_indexed_people(index), wikidata, now, limit=MAX_PEOPLE)
    if names := " ".join(report.unidentified[:MAX_NAMES]):
        return f"{report.describe()}; for candidates, run `aggregator people sync {names}`"
    return report.describe()
