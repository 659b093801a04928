"""What a large index costs: `python -m benchmarks.scale`."""
