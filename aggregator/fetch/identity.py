"""The crawler's user agent."""

from aggregator.errors import BadSetting
from aggregator.version import __version__

PRODUCT = "CelebrityAggregator"  # the name to write into robots.txt
MAX_CONTACT_CHARS = 200


def user_agent(contact: str) -> str:
    """The User-Agent header, such as "CelebrityAggregator/1.0 (+https://...)".

    contact: a URL or e-mail address, or empty. Raises BadSetting if it cannot be used in a header.
    """
    contact = contact.strip()
    if not contact:
        return f"{PRODUCT}/{__version__}"
    has_safe_characters = contact.isascii() and contact.isprintable() and set(contact).isdisjoint("()\\")
    if not has_safe_characters or len(contact) > MAX_CONTACT_CHARS:
        raise BadSetting(f"CONTACT: {contact!r} cannot be used in an HTTP header. Write a plain URL or e-mail address")
    return f"{PRODUCT}/{__version__} (+{contact})"
