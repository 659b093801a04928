"""A cluster that loses its master node and a worker: `python -m benchmarks.failover`."""
