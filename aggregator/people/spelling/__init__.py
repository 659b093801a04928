"""Folds text for matching, detects its language, and tells names from ordinary words."""
