"""Formats results, progress and logs for the terminal."""
