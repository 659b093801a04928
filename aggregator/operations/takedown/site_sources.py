"""Records the sources of a site in its takedown, so that a spider with a new name doesn't bring the site back."""

from dataclasses import replace

from aggregator.config import Config
from aggregator.crawl.specs.project_sites import list_site_sources
from aggregator.index.base import Index
from aggregator.index.takedowns import Takedown, find_earlier_try, source_checksums


def with_sources(config: Config, index: Index, takedown: Takedown) -> Takedown:
    """Return a site's takedown with the sources of its spider. Raises IndexUnavailable.

    A takedown that is repeated keeps what it has recorded, because the spider may have been renamed in the meantime.
    """
    earlier = find_earlier_try(index, takedown)
    if earlier and earlier.sources:
        return replace(takedown, sources=earlier.sources, sibling_sites=earlier.sibling_sites)
    urls_by_site = list_site_sources(config)
    takedown = replace(takedown, sources=source_checksums(urls_by_site.get(takedown.what, ())))
    siblings = tuple(site for site, urls in urls_by_site.items() if takedown.is_renamed_as(site, urls))
    return replace(takedown, sibling_sites=siblings)
