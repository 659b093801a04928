"""The commands of `aggregator watch`."""
