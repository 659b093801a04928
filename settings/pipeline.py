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
# Time limit for processing one page, in seconds. A slower page is set aside; see `aggregator quarantine list`.
READ_TIMEOUT_S = 20.0
# The file in which you list people whom the shipped list lacks. `aggregator people` keeps its change log next to
# this file.
PEOPLE_FILE = "settings/people.toml"
# Texts with fewer words are never treated as duplicates, because too many short texts are similar.
DUPLICATE_MIN_WORDS = 40
OBEY_NOINDEX = False  # Whether to drop pages marked `noindex`.
