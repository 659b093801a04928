"""When sites are crawled and other jobs run. A duration is a number followed by `s`, `m`, `h` or `d`."""

# Average number of crawls per site and day, for sites without a fixed schedule. A site that publishes much gets more of
# them, and each site is crawled more often in the hours in which it usually publishes.
CRAWLS_A_DAY = 24.0
PACE_MIN = "5m"  # Minimum interval between two crawls of a site.
# Maximum interval between two crawls of a site. This also limits how long a check for corrected or removed stories has
# to wait.
PACE_MAX = "4h"
# Fixed schedules by site, such as `{"tmz": "10m", "bbc": "*/30 6-22 * * *"}`. Each is a duration or a cron expression
# in `TIMEZONE`, and overrides the spider's `every` attribute.
EVERY: dict[str, str] = {}
QUIET_HOURS = ""  # Hours in `TIMEZONE` during which no crawl starts, such as `01-06` or `23:30-06`.
# Whether sites that cover a hot event (one that many outlets are reporting now) are crawled first and twice as often.
# The job `heat` finds these sites, so it must be on in `JOBS`.
HOT_FASTER = False
# The schedule of each job: a duration, a cron expression in `TIMEZONE`, or `""` to disable it. A job that is left out
# is off too, so `AGGREGATOR_JOBS` must list all the jobs that you want.
JOBS = {
    "heat": "10m",
    "alerts": "5m",
    "digest": "0 6-23 * * *",
    "newcomers": "30 5 * * *",
    "health": "1h",
    "retention": "30 4 * * *",
    "compaction": "0 4 * * *",
    "wikidata": "",
}
CRAWLS_AT_ONCE = 2  # Maximum concurrent jobs on one machine. Each runs in its own process.
CRAWL_LIMIT_S = 900.0  # Time limit for one job, in seconds. A longer crawl is stopped and continues on its next run.
# Redis URL for `aggregator worker` and `aggregator beat`: `redis://:PASSWORD@HOST:6379/0`. Prefer the environment
# variable to this file.
BROKER = ""
