"""Decides what is shown first: the order of events, and the headline and summary of each."""
