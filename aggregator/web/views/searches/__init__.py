"""Builds the page of a search, with its filters and what it offers to follow or to watch."""
