"""The Atom feed of a watch, at a secret URL."""

import base64
import hmac

from aggregator.digest.editing.corrections import correct_items
from aggregator.errors import UnknownWatch
from aggregator.index import Index
from aggregator.watch.alerts.rendering import render_feed
from aggregator.watch.query.parsing import EVERYTHING, WatchQueryParser
from aggregator.watch.state import load_bulletins
from aggregator.watch.store import get_feed_secret, list_watches
from aggregator.watch.watch import Watch


def feed_path(secret: str) -> str:
    """Return the URL path of a watch's feed. It is derived from the watch's secret and doesn't reveal it."""
    token = base64.urlsafe_b64encode(hmac.digest(secret.encode(), b"feed", "sha256")).decode().rstrip("=")
    return f"/feeds/watches/{token}.atom"


def current_feed_path(index: Index, name: str) -> str:
    """Return the URL path of the feed of the watch with this name. Raises UnknownWatch."""
    return feed_path(get_feed_secret(index, name))


def get_feed(index: Index, path: str, feed_url: str, web: str = "", parser: WatchQueryParser | None = None) -> str:
    """Render the Atom feed of the watch that has this URL path. Raises UnknownWatch.

    web: the base URL of our web pages.
    parser: lets the feed leave out the alerts that no longer match the watch after a correction.
    """
    watch = _find_watch(index, path)
    stored = tuple(slot.outgoing.bulletin for slot in load_bulletins(index, watch.name))
    bulletins = correct_items(index, stored, lambda: parser.parse_stored(watch).node if parser else EVERYTHING)
    return render_feed(watch.name, bulletins, watch.since, feed_url, web, watch.title)


def _find_watch(index: Index, path: str) -> Watch:
    for watch in list_watches(index):
        if "feed" not in watch.channels:
            continue
        if hmac.compare_digest(current_feed_path(index, watch.name).encode(), path.encode()):
            return watch
    raise UnknownWatch("There is no feed at this address; the list of watches links to the right one")
