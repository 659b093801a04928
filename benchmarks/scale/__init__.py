"""The cost of a large index: `python -m benchmarks.scale`."""
