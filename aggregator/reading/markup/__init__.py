"""Repairs a page's HTML and splits it into text blocks."""
