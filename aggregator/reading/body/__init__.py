"""Extracts the body of a story: prunes the page, lets trafilatura choose, checks the choice and cleans the lines."""
