"""Benchmarks, each of which compares this project with other tools (peers). floors.toml has the minimum results."""
