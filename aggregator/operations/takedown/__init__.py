"""Takedowns: removing a story or a site from all stored data, and keeping it from being crawled again."""
