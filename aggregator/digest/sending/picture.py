"""The picture of a digest's top event. We fetch and attach it, so that no outlet sees who opens the mail."""

import asyncio

from aggregator.digest.contents.edition import Edition
from aggregator.fetch.pictures import PictureCache, sniff_media_type

MAIL_TYPES = ("image/jpeg", "image/png")  # which all mail clients display
MAX_PICTURE_BYTES = 1 << 20  # typical sharing images have 50 to 500 KB


def fetch_lead_picture(edition: Edition, cache: PictureCache) -> bytes:
    """Return the picture of the top event, or no bytes if it has none that is suitable for mail."""
    events = edition.main_events
    url = events[0].lead.image if events else None
    if not url:
        return b""
    body = asyncio.run(cache.get(url))
    if body and len(body) <= MAX_PICTURE_BYTES and sniff_media_type(body) in MAIL_TYPES:
        return body
    return b""
