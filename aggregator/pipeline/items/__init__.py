"""The Scrapy item that carries a page through the pipeline, and the values that a project sets on it."""
