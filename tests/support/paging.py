"""Pages through results, and fails instead of looping if the pages never end."""

from collections.abc import Callable, Iterator
from operator import attrgetter

MAX_PAGES = 200


def follow_pages[T](
    fetch: Callable[[str | None], T], find_next: Callable[[T], str | None] = attrgetter("next")
) -> Iterator[T]:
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
