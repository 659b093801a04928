"""Decides whom each name in a story means, and whom the story is about."""
