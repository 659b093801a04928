"""Pages through results, and fails instead of looping if the pages never end."""

from collections.abc import Callable, Iterator
from operator import attrgetter
from typing import TypeVar

MAX_PAGES = 200
_Page = TypeVar("_Page")


def follow_pages(
    fetch: Callable[[str | None], _Page], find_next: Callable[[_Page], str | None] = attrgetter("next")
) -> Iterator[_Page]:
    """Yield each page. fetch: gets the cursor that *find_next* has found in the previous page, and None at first."""
    cursors: list[str | None] = [None]
    for _ in range(MAX_PAGES):
        page = fetch(cursors[-1])
        yield page
        cursor = find_next(page)
        if not cursor:
            return
        assert cursor not in cursors, f"page {len(cursors)} leads back to an earlier one"
        cursors.append(cursor)
    raise AssertionError(f"there are more than {MAX_PAGES} pages")
