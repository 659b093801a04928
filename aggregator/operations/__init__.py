"""Operating the aggregator: crawl statistics, site health, metrics, backups, takedowns and retention."""
