"""Loads events and threads, and builds their cards and their pages."""
