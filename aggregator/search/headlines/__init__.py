"""Reads a single headline: how it is worded, how clear it is, and whose news it tells."""
