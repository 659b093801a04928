"""Extracts when a story was published and updated."""
