"""Downloads, starts and stops real search servers on loopback, for the tests and for developers.

    python -m tests.elasticsearch_server start|stop|status|fetch [elasticsearch|elasticsearch8|opensearch]
    python -m tests.elasticsearch_server fetch-all

If ELASTICSEARCH_URL or OPENSEARCH_URL is set, that server is used and none is started.
"""

from tests.elasticsearch_server.distribution import Missing
from tests.elasticsearch_server.node import Node, NotStarted, start

__all__ = ["Missing", "Node", "NotStarted", "start"]
