"""Reads and checks requests: their parameters, limits, keys and sessions."""
