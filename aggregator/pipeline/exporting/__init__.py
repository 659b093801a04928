"""Writes stories as JSON and CSV, either all of them or only those that have changed."""
