"""The web application: HTML pages, the JSON API and feeds, on top of either index."""
