"""The commands of `aggregator people`."""
