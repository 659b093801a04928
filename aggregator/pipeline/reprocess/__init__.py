"""Processes stored data again: archived pages (replay) and indexed stories (retag)."""
