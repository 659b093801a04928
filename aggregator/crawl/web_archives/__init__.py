"""Imports pages from the web archives of other programs, so that a new index starts with a history."""
