"""Renders the credit graph of an event as a Mermaid flowchart."""

from collections.abc import Iterator

from aggregator.search.sourcing.results import Coverage, GraphEdge, TimelineEntry
from aggregator.utils.printable import sanitize

MAX_TITLE_CHARS = 60
_ENTITIES = str.maketrans({"#": "#35;", '"': "#quot;", "<": "#lt;", ">": "#gt;", "&": "#amp;", "`": "'", "\\": "#92;"})


def mermaid(coverage: Coverage) -> Iterator[str]:
    """Yield the lines of a Mermaid flowchart that shows who credits whom in an event.

    Stories are boxes. An outlet is a rounded box, unless its own story is in the chart.
    """
    edges = _without_redundant_edges(coverage)
    targets = {edge.target for edge in edges}
    chart_ids = {entry.story: f"s{number}" for number, entry in enumerate(coverage.timeline, 1)}
    yield "flowchart RL"
    for entry in coverage.timeline:
        yield f'    {chart_ids[entry.story]}["{_label(entry)}"]'
    outlets = [node for node in coverage.nodes if node.kind == "outlet" and node.id in targets]
    for number, node in enumerate(outlets, 1):
        chart_ids[node.id] = f"o{number}"
        yield f'    o{number}(["{_escape(node.name)}"])'
    for edge in edges:
        yield f"    {chart_ids[edge.source]} {_arrow(edge)} {chart_ids[edge.target]}"


def _without_redundant_edges(coverage: Coverage) -> list[GraphEdge]:
    """Drop the edge from a story to an outlet if there is also one to that outlet's story."""
    outlet_of = {entry.story: entry.outlet for entry in coverage.timeline}
    redundant = {
        (edge.source, f"outlet:{outlet_of[edge.target]}")
        for edge in coverage.edges
        if edge.kind == "credits" and edge.target in outlet_of
    }
    return [edge for edge in coverage.edges if (edge.source, edge.target) not in redundant]


def _label(entry: TimelineEntry) -> str:
    title = entry.title
    if len(title) > MAX_TITLE_CHARS:
        title = f"{title[: MAX_TITLE_CHARS - 1]}…"
    return f"{_escape(entry.name)}<br/>{_escape(title)}"


def _arrow(edge: GraphEdge) -> str:
    if edge.kind == "copies":
        return "-.->|copies|"
    return f"-->|{', '.join(edge.kinds).replace('_', ' ')}|"


def _escape(text: str) -> str:
    return sanitize(text).translate(_ENTITIES)
