"""Helpers for spiders: their arguments, feed exports, links to other outlets, and fetching outside a crawl."""
