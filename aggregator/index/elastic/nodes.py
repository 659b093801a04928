"""Chooses the node of a cluster that gets a request.

A node that has lost its power neither answers nor refuses, so each request to it costs the whole timeout. Both clients
use their nodes in turn, and try a failed one again after some seconds. Instead, we keep to one node while it works. A
node that has left a request unanswered is used again only when the others fail, too.
"""

import math
import time
from collections.abc import Sequence
from typing import Any

from elastic_transport import BaseNode, NodeSelector, TransportError, Urllib3HttpNode

# When each node last left a request unanswered, by host and port. All clients of the process share this, because a
# process may open the index many times, and it finds out the kind of server with one client before it creates another.
_last_silence_s: dict[tuple[str, int], float] = {}


def record_silence(host: str, port: int) -> None:
    """Remember that a request to a node got no response."""
    _last_silence_s[host, port] = time.monotonic()


def get_last_silence_s(host: str, port: int) -> float:
    """Return when a request to a node last got no response, on the monotonic clock, or minus infinity if none did."""
    return _last_silence_s.get((host, port), -math.inf)


class RecordingNode(Urllib3HttpNode):
    """A node of Elastic's client that records when it doesn't answer.

    The client's own record of failures doesn't tell a silent node from one that is busy and says so at once.
    """

    def perform_request(self, *arguments: Any, **options: Any) -> Any:
        """Send a request to this node, and record it if there is no response. See `BaseNode.perform_request`."""
        try:
            return super().perform_request(*arguments, **options)
        except TransportError:
            record_silence(self.host, self.port)
            raise


class SteadyNodeSelector(NodeSelector):
    """Selects the first node that has never been silent, or else the one that was silent longest ago.

    The client shuffles the nodes once, so that processes use different ones. It leaves out those that have just failed.
    """

    def select(self, nodes: Sequence[BaseNode]) -> BaseNode:
        """Return a node that has never failed to respond, or else the one whose last failure is oldest.

        See `NodeSelector.select`.
        """
        return min(nodes, key=lambda node: get_last_silence_s(node.host, node.port))
