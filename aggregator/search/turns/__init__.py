"""Decides whether a headline takes news back, confirms it or settles it."""
