"""Arranges the outlets of an event as a tree, each under the outlet that it credits or copies."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass

from aggregator.search.sourcing import Coverage


@dataclass(frozen=True, slots=True)
class OutletBranch:
    """An outlet, and those that credit or copy it.

    row: the id of the story whose timeline row the outlet links to; empty if it has no story in the event.
    """

    name: str
    row: str
    children: tuple[OutletBranch, ...]


@dataclass(frozen=True, slots=True)
class _TreeNode:
    """A story, or an outlet that has no story in the event. id: as in `Coverage.nodes`."""

    id: str
    outlet: str
    name: str
    row: str = ""


def credit_tree(coverage: Coverage) -> tuple[OutletBranch, ...]:
    """Build the trees of an event's outlets, in which each is under the outlet that it credits or copies.

    The roots are the outlets that others credit or copy. An outlet appears only once under each parent.
    """
    parents, nodes = _find_parents(coverage), _nodes_by_id(coverage)
    children: dict[str, list[_TreeNode]] = defaultdict(list)
    for id, parent in parents.items():
        children[parent].append(nodes[id])

    def build_branches(siblings: Iterable[_TreeNode]) -> tuple[OutletBranch, ...]:
        by_outlet: dict[str, list[_TreeNode]] = defaultdict(list)
        for node in siblings:
            by_outlet[node.outlet].append(node)
        branches = []
        for group in by_outlet.values():
            descendants = build_branches(child for node in group for child in children[node.id])
            branches.append(OutletBranch(group[0].name, group[0].row, descendants))
        return tuple(sorted(branches, key=lambda branch: not branch.children))

    roots = dict.fromkeys(list(_path_to_root(entry.story, parents))[-1] for entry in coverage.timeline)
    return tuple(branch for branch in build_branches(nodes[id] for id in roots) if branch.children)


def _find_parents(coverage: Coverage) -> dict[str, str]:
    """Map each story to its parent node: its original if it is a duplicate, or else the first outlet it credits.

    The story that had the news first has no parent. Of two stories that credit each other, only one has a parent.
    """
    outlet_of = {entry.story: entry.outlet for entry in coverage.timeline}
    first_story_of = {outlet: story for story, outlet in reversed(outlet_of.items())}
    parents: dict[str, str] = {}
    for entry in coverage.timeline:
        if entry.role == "broke":
            continue
        shown = [credit for credit in entry.credits if credit.is_news_outlet or credit.is_platform]
        credits = sorted(shown, key=lambda credit: (credit.is_platform, not credit.leads))
        candidates = [first_story_of.get(credit.outlet, f"outlet:{credit.outlet}") for credit in credits]
        if entry.copy_of in outlet_of and outlet_of[entry.copy_of] != entry.outlet:
            candidates.insert(0, entry.copy_of)
        if parent := next((id for id in candidates if entry.story not in _path_to_root(id, parents)), None):
            parents[entry.story] = parent
    return parents


def _path_to_root(id: str, parents: Mapping[str, str]) -> Iterator[str]:
    yield id
    while id in parents:
        id = parents[id]
        yield id


def _nodes_by_id(coverage: Coverage) -> dict[str, _TreeNode]:
    nodes = {node.id: _TreeNode(node.id, node.id.removeprefix("outlet:"), node.name) for node in coverage.nodes}
    for entry in coverage.timeline:
        nodes[entry.story] = _TreeNode(entry.story, entry.outlet, entry.name, entry.copy_of or entry.story)
    return nodes
