"""Tests of the pipeline. Many of them run `aggregator crawl` in a separate process, as a user does."""
