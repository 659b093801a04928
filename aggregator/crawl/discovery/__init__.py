"""Finds the URLs of new stories in a site's feeds, sitemaps and listing pages."""

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from aggregator.crawl.discovery.sources import Discovery as Discovery
else:
    from aggregator.utils.imports import first_used

    __getattr__ = first_used(__name__, {"Discovery": "sources"})
