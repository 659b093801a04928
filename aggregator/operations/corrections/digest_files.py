"""Keeps the rendered digests in DIGEST_DIR in line with the corrections."""

import logging
from collections.abc import Collection
from datetime import datetime
from pathlib import Path

from aggregator.config import Config
from aggregator.digest.corrections import correct_edition
from aggregator.digest.files import list_linked_urls, rewrite_files
from aggregator.digest.selection import EVERYTHING
from aggregator.digest.storage import StoredDigest, stored_paths
from aggregator.errors import AggregatorError
from aggregator.index import Index
from aggregator.index.takedowns import normalise_url
from aggregator.query.nodes import Node
from aggregator.watch.queries import WatchQueryParser
from aggregator.watch.store import list_watches

log = logging.getLogger(__name__)


def render_digests_again(config: Config, index: Index, now: datetime, story_ids: Collection[str]) -> None:
    """Rewrite the files of the digests that have one of these stories. A digest that fails is logged and skipped."""
    if not story_ids:
        return
    urls = {normalise_url(story.url) for story in index.get([*story_ids]) if story and story.is_hidden}
    for path in stored_paths(config.digest_dir):
        try:
            stored = path.read_bytes()
            has_story = any(f'"{story_id}"'.encode() in stored for story_id in story_ids)
            if has_story or _files_link_to(config.digest_dir, path.stem, urls):
                _render_again(config, index, now, StoredDigest.from_json(stored))
        except (AggregatorError, OSError, TypeError, ValueError) as error:
            log.warning("could not correct the files of the digest %s: %s", path, error)


def _files_link_to(folder: Path, day: str, urls: set[str]) -> bool:
    """Return whether a rendered digest of a day still shows a hidden story that its stored digest no longer has."""
    if not urls:
        return False
    linked = (url for file in folder.glob(f"digest-*{day}*") for url in list_linked_urls(file))
    return any(normalise_url(url) in urls for url in linked)


def _render_again(config: Config, index: Index, now: datetime, digest: StoredDigest) -> None:
    def get_query() -> Node:
        watch = next((watch for watch in list_watches(index) if watch.name == digest.edition.watch), None)
        return WatchQueryParser.from_config(config, now, index).parse_watch(watch).node if watch else EVERYTHING

    rewrite_files(correct_edition(index, digest.edition, get_query), config.digest_dir, config)
