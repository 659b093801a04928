"""Stores the name under which readers see each site's outlet, with few requests to the index."""

import logging
import re
from collections.abc import Mapping
from functools import cache, partial

from aggregator.errors import AggregatorError
from aggregator.index import Index
from aggregator.pipeline.plain_spiders import is_news_spider
from aggregator.pipeline.stats.counts import CrawlCounts
from aggregator.search.sites import (
    find_declared_name,
    has_only_feed_title,
    has_only_site_id,
    load_site_names,
    name_from_docstring,
    store_site_names,
)

log = logging.getLogger(__name__)
MAX_PARTICLE_LETTERS = 3  # "of" and "the" need no capital in a name
PROGRAMMERS_WORD = re.compile(
    r"^(?:todo|fixme|note|usage|example|author|description|source)$|^(?:crawl|fetch|read|scrape)e?s? |spider\b", re.I
)


class OutletNames:
    """Serves one run. A failure is only logged, because the next crawl stores the name again."""

    def __init__(self, index: Index) -> None:
        self._index = index
        self._outlet_names = cache(partial(load_site_names, index))  # the first call reads them from the index
        self._unnamed_sites: list[str] = []  # those that are known only by the title of their feed

    def update_name(self, site: str, spider: type) -> None:
        """Store the name that a spider gives its outlet, or remove the stored one if it gives none."""
        if not _gives_name(spider):
            self.remove_false_names({site: spider})
        elif has_only_feed_title(spider):
            self.store_feed_title(site, spider.__doc__)
        else:
            self.store_outlet_name(site, spider.__doc__)

    def remove_false_names(self, spiders: Mapping[str, type]) -> None:
        """Remove the stored names of the spiders that give none. Each of their stories then names its own outlet."""
        sites = [site for site, spider in spiders.items() if not _gives_name(spider)]
        try:
            if removals := {site: "" for site in sites if site in self._outlet_names()}:
                store_site_names(self._index, removals)
        except AggregatorError as error:
            log.warning("could not store the outlet names: %s", error)

    def store_outlet_name(self, site: str, docstring: str | None) -> None:
        """Store the name in a spider's docstring, which digests, feeds and web pages show."""
        try:
            name = name_from_docstring(docstring)
            if name and name != self._outlet_names().get(site):
                store_site_names(self._index, {site: name})
        except AggregatorError as error:
            log.warning("could not store the outlet name site=%s: %s", site, error)

    def store_feed_title(self, site: str, docstring: str | None) -> None:
        """Store the title of an imported feed as the name, but only until `store_declared_names` has found one."""
        try:
            stored_name = self._outlet_names().get(site)
        except AggregatorError as error:
            log.warning("could not read the outlet name site=%s: %s", site, error)
            return
        if stored_name in (None, name_from_docstring(docstring)):
            self._unnamed_sites.append(site)
            self.store_outlet_name(site, docstring)

    def store_declared_names(self, counts: Mapping[str, CrawlCounts]) -> None:
        """Replace the titles of imported feeds by the names that their outlets declare in their stories.

        Call this when the stories of the crawl are searchable. counts: the results of the crawl, by site.
        """
        sites = [site for site in self._unnamed_sites if _has_new_stories(counts[site])]
        names = {}
        try:
            for site in sites:
                if name := find_declared_name(self._index, site):
                    names[site] = name
            if names:
                store_site_names(self._index, names)
        except AggregatorError as error:
            log.warning("could not store the outlet names: %s", error)


def _gives_name(spider: type) -> bool:
    """Return whether a spider's docstring gives the outlet's name for readers."""
    if not spider.__doc__:
        return False
    if not is_news_spider(spider):
        return _has_form_of_spec(spider.__doc__)
    return has_only_feed_title(spider) or not has_only_site_id(spider)


def _has_form_of_spec(docstring: str) -> bool:
    """Return whether a docstring begins with an outlet's name and a colon, like "Voice of the Quay: local news".

    Any other docstring is written for programmers.
    """
    first_line, _, _ = docstring.strip().partition("\n")
    name, colon, _ = first_line.partition(": ")
    words = name.split()
    if not colon or not words or ":" in name or PROGRAMMERS_WORD.search(name):
        return False
    main_words = [words[0], words[-1], *(word for word in words if len(word) > MAX_PARTICLE_LETTERS)]
    return not any(word.islower() for word in main_words)


def _has_new_stories(counts: CrawlCounts) -> bool:
    return counts.count_stories("new") > 0
