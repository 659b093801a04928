"""Where stories and fetched pages are stored."""

# Where the stories are stored. `embedded:DIR` keeps them in a directory, and needs no server. `https://HOST:9200/NAME`
# keeps them on Elasticsearch or OpenSearch.
INDEX = "embedded:var/index"
INDEX_API_KEY = ""  # Elasticsearch API key. Prefer the environment variable to this file.
INDEX_CA_CERTS = ""  # CA bundle for verifying Elasticsearch. If empty, the system's certificates are used.
# Alternative to the CA bundle: the SHA-256 fingerprint, in hex, of the server's certificate or of its CA certificate.
INDEX_CA_FINGERPRINT = ""
INDEX_TIMEOUT_S = 10.0  # Elasticsearch request timeout, in seconds. The server cancels a search after 80% of it.
# Number of shards in a new Elasticsearch index. One is enough for 50 GB. With one shard, search results are ranked
# almost exactly as in the embedded index.
INDEX_SHARDS = 1
# Number of replicas per shard. With `None`, there is one replica as soon as the cluster has a second node. On an
# OpenSearch cluster that balances shards across zones, `None` gives each zone a copy.
INDEX_REPLICAS = None
ARCHIVE_DIR = "var/archive"  # Directory for the WARC files of fetched pages.
