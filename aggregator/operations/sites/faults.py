"""Finds the sites and jobs that cannot run until somebody repairs them."""

from datetime import datetime

from aggregator.config import Config
from aggregator.crawl.launch import build_crawl_plan, find_broken_sites
from aggregator.index import Index
from aggregator.operations.health.findings import HealthFinding
from aggregator.operations.health.overdue import find_failing_jobs


def find_faults(config: Config, index: Index, now: datetime) -> list[HealthFinding]:
    """Return a finding for each broken spec, and for each job that keeps failing. Raises IndexUnavailable."""
    faults = find_broken_sites(config)
    broken_specs = [HealthFinding(site, "spec", True, fault) for site, fault in faults.items()]
    return [*broken_specs, *find_failing_jobs(index, build_crawl_plan(config), now)]
