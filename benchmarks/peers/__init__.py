"""The other tools and baselines that the benchmarks compare with. Most run as separate programs."""
