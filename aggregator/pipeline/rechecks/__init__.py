"""Compares a page that is fetched again with its stored story, to tell the outlet's edits from our own misreadings."""
