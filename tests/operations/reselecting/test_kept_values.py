"""New selectors change the values of the story that a page gave, and of no other."""

from dataclasses import replace
from datetime import timedelta

from aggregator.model import Page, PageRecord
from aggregator.operations.reselecting.reselector import _replace_kept_values
from tests.support.newsroom import NOON, make_full_story


def test_reselecting_spares_a_later_post_at_the_same_address(index):
    old = make_full_story("gala", section="Obituaries")
    later = replace(old, id="later", section="Stars", fetched=NOON + timedelta(days=2), fetches=())
    index.put([later])
    index.put_pages([PageRecord(old.canonical_url, old.site, old.fetched, story="later")])
    old_page = Page(old.url, b"", old.site, old.fetched, spider_values={"section": "Stars"})
    _replace_kept_values(index, old_page, old)
    assert index.get(["later"])[0].section == "Stars"
