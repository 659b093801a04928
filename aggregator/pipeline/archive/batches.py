"""Splits files or records into groups of bounded size."""

from collections.abc import Callable, Iterable, Iterator


def group_by_size[T](items: Iterable[T], size_bytes: Callable[[T], int], max_bytes: int) -> Iterator[list[T]]:
    """Groups of consecutive items that together stay within *max_bytes*. A larger item is a group of its own."""
    group: list[T] = []
    group_bytes = 0
    for item in items:
        item_bytes = size_bytes(item)
        if group and group_bytes + item_bytes > max_bytes:
            yield group
            group, group_bytes = [], 0
        group.append(item)
        group_bytes += item_bytes
    if group:
        yield group
