"""Writes what a run has found to the index: stories, the page log, removals and the details of sites."""
