"""Helpers for text, URLs, dates and files."""
