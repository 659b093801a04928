"""Splits files, records or texts into groups of bounded size."""

from collections.abc import Callable, Iterable, Iterator


def group_by_size[T](
    items: Iterable[T], measure: Callable[[T], int], max_size: int, max_count: int | None = None
) -> Iterator[list[T]]:
    """Yield groups of consecutive items that together stay within the limits. A larger item is a group of its own."""
    group: list[T] = []
    group_size = 0
    for item in items:
        item_size = measure(item)
        if group and (len(group) == max_count or group_size + item_size > max_size):
            yield group
            group, group_size = [], 0
        group.append(item)
        group_size += item_size
    if group:
        yield group
