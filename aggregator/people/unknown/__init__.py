"""Finds the names of people whom the gazetteer doesn't know."""
