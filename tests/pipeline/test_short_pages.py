"""Crawls of a small site whose plain pages declare nothing."""

from collections import Counter

from aggregator.cli.terminal.progress import site_lines
from aggregator.model import HEADLINE
from aggregator.pipeline.stats.counts import CrawlCounts
from tests.support.pages import BODY, PARAGRAPHS, make_article

BRIEF = "Mira Solano has bought a lighthouse, her manager told the Glitter Post on Thursday evening."


def test_a_brief_is_stored_but_replaces_no_full_text(project, site):
    brief, full = "/story/solano-in-short", "/story/solano-at-length"
    site.put(brief, make_article(f"<p>{BRIEF}</p>"))
    site.put(full, make_article(BODY), has_validators=False)
    project.add_site("daily", feeds=(site.add_feed("/feed", brief, full),))
    project.crawl()
    site.put(full, make_article(f"<p>{BRIEF}</p>"), has_validators=False)
    project.make_due(site.url(full))
    assert project.crawl().stats["daily"]["fetched"] == 1
    stories = project.stories()
    assert stories[site.url(brief)].kind != HEADLINE
    assert stories[site.url(brief)].body == BRIEF
    assert stories[site.url(full)].body == "\n\n".join(PARAGRAPHS)
    assert stories[site.url(full)].edits == ()


def test_the_report_of_a_crawl_names_the_floor():
    for counts in (CrawlCounts(dropped=Counter(no_text=1)), CrawlCounts(headlines=Counter({"no text": 1}))):
        assert "too short, or show no story; a story needs 15 words" in " ".join(site_lines({"daily": counts}))
