"""Puts a takedown in force, with what is needed to block its story and to repeat it after the story is gone."""

import logging
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import replace
from itertools import zip_longest

from aggregator.config import Config
from aggregator.crawl.specs.project_sites import list_site_sources
from aggregator.index.base import Index
from aggregator.index.post_checksums import edition_checksums, post_checksums, text_checksums
from aggregator.index.takedowns import (
    MAX_URLS,
    Takedown,
    find_earlier_try,
    limit_checksums,
    load_takedowns,
    save_takedown,
    source_checksums,
    url_spellings,
)
from aggregator.index.unfinished_takedowns import save_unfinished
from aggregator.operations.takedown.requested import as_repeat
from aggregator.pipeline.takedowns.target import TakedownTarget
from aggregator.revisions.corrections import without_corrections
from aggregator.utils.page_numbers import may_continue
from aggregator.utils.urls import story_id

log = logging.getLogger(__name__)


def record_takedown(index: Index, takedown: Takedown, target: TakedownTarget) -> None:
    """Put a takedown in force, as unfinished. A repeat keeps the date, the user and, unless it has one, the reason."""
    earlier = find_earlier_try(index, takedown)
    takedown = as_repeat(takedown, earlier)
    if takedown.is_site:
        save_unfinished(index, target.site, target.all_story_ids.union(map(story_id, target.urls)))
    else:
        checksums = (*(earlier.checksums if earlier else ()), *_list_checksums(index, target))
        takedown = replace(_with_other_urls(takedown, target), checksums=limit_checksums(checksums))
    save_takedown(index, replace(takedown, is_unfinished=True))
    log.warning("taken down by=%s reason=%s %s", takedown.by, takedown.reason or "none given", takedown.what)


def record_waiting_takedown(index: Index, takedown: Takedown) -> None:
    """Put a takedown in force whose target is not known yet, so that it is listed as unfinished after a crash."""
    save_takedown(index, replace(find_earlier_try(index, takedown) or takedown, is_unfinished=True))


def load_earlier_tries(index: Index) -> dict[str, list[Takedown]]:
    """Return the takedowns that are in force, by the key of each URL or site that they block."""
    tries_by_key = defaultdict(list)
    for takedown in load_takedowns(index):
        for key in takedown.keys:
            tries_by_key[key].append(takedown)
    return dict(tries_by_key)


def list_never_found(index: Index, urls: Iterable[str]) -> tuple[str, ...]:
    """Return those of the URLs under which no takedown that is in force has found anything."""
    successes = (earlier for earlier in load_takedowns(index) if not earlier.lifted and not earlier.has_found_nothing)
    found_urls = {*(earlier.what, *earlier.also) for earlier in successes}
    return tuple(url for url in urls if found_urls.isdisjoint(url_spellings(url)))


def _with_other_urls(takedown: Takedown, target: TakedownTarget) -> Takedown:
    shared = target.shared.shortened()
    first_pages_first = sorted(target.urls - {takedown.what}, key=lambda url: (may_continue(url, target.urls), url))
    other_urls = first_pages_first[: MAX_URLS - len(shared.urls)]
    return replace(takedown, also=tuple(other_urls), shared=shared if shared.urls else None)


def _list_checksums(index: Index, target: TakedownTarget) -> list[str]:
    """Return the checksums of a target's stories. Those of old revisions come last, so that they are cut first."""
    checksums: list[str] = []
    stories = [without_corrections(story) for story in index.get(sorted(target.stories)) if story]
    for story in stories:
        checksums += sorted(post_checksums(story))
        checksums += sorted(post_checksums(replace(story, published=None)))  # only a feed may have given the date
    for of_same_age in zip_longest(*map(edition_checksums, stories), *map(text_checksums, stories)):
        checksums += filter(None, of_same_age)
    return checksums


def with_sources(config: Config, index: Index, takedown: Takedown) -> Takedown:
    """Return a site's takedown with the sources of its spider, so that a new name doesn't bring the site back.

    Raises IndexUnavailable.
    A takedown that is repeated keeps what it has recorded, because the spider may have been renamed in the meantime.
    """
    earlier = find_earlier_try(index, takedown)
    if earlier and earlier.sources:
        return replace(takedown, sources=earlier.sources, sibling_sites=earlier.sibling_sites)
    urls_by_site = list_site_sources(config)
    takedown = replace(takedown, sources=source_checksums(urls_by_site.get(takedown.what, ())))
    siblings = tuple(site for site, urls in urls_by_site.items() if takedown.is_renamed_as(site, urls))
    return replace(takedown, sibling_sites=siblings)
