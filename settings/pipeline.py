"""The pipeline stages between a fetched page and the index, and their limits."""

ITEM_PIPELINES = {  # Scrapy item pipelines. Lower numbers run first.
    "pipelines.archive.Archive": 100,
    "pipelines.read.Read": 200,
    "pipelines.index.Index": 300,
}
READ_STAGES = (  # The stages that `pipelines.read.Read` runs in worker processes, in order.
    "pipelines.extract.Extract",
    "pipelines.date.Date",
    "pipelines.kind.Kind",
    "pipelines.people.People",
    "pipelines.attribution.Attribution",
    "pipelines.claims.Claims",
    "pipelines.dedupe.Dedupe",
)
READ_PROCESSES = 0  # Number of worker processes. 0 means one per CPU core.
READ_TIMEOUT_S = 20.0  # Time limit for processing one page, in seconds. Slower pages are quarantined.
PEOPLE_FILE = "settings/people.toml"  # Your own people. `aggregator people` keeps its change log next to this file.
DUPLICATE_MIN_WORDS = 40  # Shorter texts are never treated as duplicates, because too many of them are similar.
OBEY_NOINDEX = False  # Whether to drop pages marked `noindex`. docs/reading.md explains the default.
