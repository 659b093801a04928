"""Decides when each job is due, from its recorded runs and from the times at which each site publishes."""
