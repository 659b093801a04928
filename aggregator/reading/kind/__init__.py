"""Classifies pages: stories, and the kinds of page that are dropped."""
