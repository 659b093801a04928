"""Deduplicates stored stories and assigns them to clusters. `aggregator.clusters` has the similarity measures."""
