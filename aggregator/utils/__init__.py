"""Helpers that know nothing of stories, people or outlets: text, URLs, dates, files and a key-value store."""
