"""Finds the parts of a project's template that Jinja ignores without a word."""

from collections.abc import Collection, Iterable, Iterator
from itertools import dropwhile

from jinja2 import nodes

Problem = tuple[int, str]  # the number of a line, and what is wrong there
_DEFINITIONS = (nodes.Macro, nodes.AssignBlock)  # a block may print their text


def find_ignored_parts(template: nodes.Template, known_blocks: Collection[str]) -> list[Problem]:
    """Return the problems of a template that extends one with these blocks, in the order of their lines."""
    after_extends = dropwhile(lambda node: not isinstance(node, nodes.Extends), template.body)
    problems = {*_find_lost_text(after_extends, known_blocks), *_find_enclosed_blocks(template, known_blocks)}
    return sorted(problems)


def _find_lost_text(outside_blocks: Iterable[nodes.Node], known_blocks: Collection[str]) -> Iterator[Problem]:
    for node in outside_blocks:
        if isinstance(node, nodes.Block):
            if node.name not in known_blocks:
                yield node.lineno, f"the block {node.name!r} is not one of {', '.join(known_blocks)}, so it is left out"
        elif isinstance(node, nodes.Output):
            if line := _find_first_text(node):
                yield line, "text outside the blocks is left out, so move it into a block"
        elif not isinstance(node, _DEFINITIONS):
            yield from _find_lost_text(node.iter_child_nodes(), known_blocks)


def _find_first_text(output: nodes.Output) -> int | None:
    """Return the number of the first line that is not blank, or None."""
    for part in output.nodes:
        if not isinstance(part, nodes.TemplateData):
            return part.lineno
        if text := part.data.lstrip():
            blank_start = part.data.removesuffix(text)
            return part.lineno + blank_start.count("\n")
    return None


def _find_enclosed_blocks(template: nodes.Template, known_blocks: Collection[str]) -> Iterator[Problem]:
    """Yield a problem for each of our blocks that the template puts inside a condition, a loop or a similar tag.

    Jinja fills our blocks regardless of what stands around them.
    """
    for tag in template.find_all((nodes.If, nodes.For, nodes.With, nodes.FilterBlock)):
        kind = "condition" if isinstance(tag, nodes.If) else "tag"
        for block in tag.find_all(nodes.Block):
            if block.name in known_blocks:
                yield tag.lineno, f"the {kind} around the block {block.name!r} is ignored, so move it inside the block"
