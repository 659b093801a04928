"""Loads the spiders in SPIDER_MODULES, checks their attributes, and describes each site by its spec."""
