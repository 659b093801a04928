"""Ranks the events of a long period for a reader who looks back, so that their age doesn't count."""
