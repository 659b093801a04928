"""Fetches the hits of an interpreted query, and turns them into a page with notes."""
