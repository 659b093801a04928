"""Finds what a takedown covers, and keeps it out of crawls."""
