"""Finds the gazetteer's names in a text."""
