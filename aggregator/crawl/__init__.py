"""Finds the pages of each site, decides when each site and page is due, and starts crawls."""
