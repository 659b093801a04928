"""`aggregator mcp`."""

from aggregator.cli.arguments.options import IndexAddress
from aggregator.config import Config
from aggregator.programs.assistants import create_mcp_server
from aggregator.programs.news import NewsIndex


def serve_mcp(index_address: IndexAddress = None) -> None:
    """Give AI assistants read-only access through the Model Context Protocol.

    The server uses stdin and stdout. It requires an extra: pip install 'celebrity-aggregator[mcp]'

    Examples:

        aggregator mcp

        aggregator mcp --index embedded:/srv/gossip/var/index
    """
    config = Config.load()
    if index_address:
        config = config.model_copy(update={"index": index_address})
    with NewsIndex(config) as index:
        create_mcp_server(index).run()
