"""Assigns the stored stories of an index to their originals, events and threads."""
