"""Fetches a site's past, for `crawl --since`."""
