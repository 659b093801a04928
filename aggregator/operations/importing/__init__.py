"""Imports stories from JSON files and tables."""
