"""The commands that set up a project and its sites, and that crawl them or replay their archive."""
