"""Opens the index that the INDEX setting names."""

from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

from aggregator.config import Config, project
from aggregator.index import Index, open_configured_index
from aggregator.index.open import without_credentials


@contextmanager
def open_project_index(config: Config) -> Iterator[Index]:
    """Open the index for the duration of a block. Raises BadSetting, IndexUnavailable, IndexVersionError."""
    with closing(open_configured_index(config)) as index:
        yield index


def empty_index_hint(index: Index, config: Config) -> str:
    """Advice for the user if the index has no stories at all; otherwise an empty string."""
    if index.sites():
        return ""
    hint = f"the index {without_credentials(config.index)!r} is empty; fill it with `aggregator crawl`"
    if not project.is_inside_project(Path.cwd()):
        hint += f", or change to your project's directory ({str(Path.cwd())!r} is not in a project)"
    if config.index.startswith("embedded:"):
        hint += "; if it had stories before, check that its disk is mounted"
    return hint
