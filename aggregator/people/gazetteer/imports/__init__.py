"""Imports people from tables and lists of names."""
