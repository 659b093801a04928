"""The crawler's user agent."""

import logging
import re

from aggregator.errors import BadSetting
from aggregator.version import __version__

log = logging.getLogger(__name__)

PRODUCT = "CelebrityAggregator"  # the name to write into robots.txt
MAX_CONTACT_CHARS = 200
# Earlier releases wrote this into each new project. Nobody can be reached there, so it counts as no contact.
DEFAULT_CONTACT = "https://github.com/celebrity-aggregator"
# A crawler's user agent may begin like a browser's, as in "Mozilla/5.0 (compatible; GossipDesk/1.0)".
_BROWSER_PRODUCT = re.compile(
    r"mozilla|applewebkit|gecko|trident|presto|mobile|version|safari|msie|firefox|fxios"
    r"|(headless)?chrome|chromium|crios|edg(e|a|ios)?|opr|opera|vivaldi|samsungbrowser|yabrowser",
    re.IGNORECASE,
)
_COMPATIBLE_PRODUCT = re.compile(r"compatible;\s*([\w.-]+)", re.IGNORECASE)
_VERSIONED_PRODUCT = re.compile(r"[\s(;]([\w.-]+)/\d")


def has_contact(contact: str) -> bool:
    """Whether the setting CONTACT says who runs this crawler."""
    return contact.strip() not in ("", DEFAULT_CONTACT)


def warn_if_anonymous(contact: str) -> None:
    """Log a warning unless there is a contact."""
    if not has_contact(contact):
        log.warning("CONTACT is not set, so sites cannot reach you and may block you; set it in settings/crawl.py")


def robots_name(robots_agent: str | None, agent: str = PRODUCT) -> str:
    """The name whose rules we obey in robots.txt. robots_agent: ROBOTSTXT_USER_AGENT. agent: the User-Agent we send."""
    text = robots_agent or agent
    first_name = re.split(r"[/(]", text)[0].strip()
    names: list[str] = [first_name, *_COMPATIBLE_PRODUCT.findall(text), *_VERSIONED_PRODUCT.findall(text)]
    return next((name for name in names if not _BROWSER_PRODUCT.fullmatch(name)), first_name)


def user_agent(contact: str) -> str:
    """The User-Agent header, such as "CelebrityAggregator/1.0 (+https://...)".

    contact: a URL or e-mail address, or empty. Raises BadSetting if it cannot be used in a header.
    """
    contact = contact.strip()
    if not has_contact(contact):
        return f"{PRODUCT}/{__version__}"
    has_safe_characters = contact.isascii() and contact.isprintable() and set(contact).isdisjoint("()\\")
    if not has_safe_characters or len(contact) > MAX_CONTACT_CHARS:
        raise BadSetting(f"CONTACT: {contact!r} cannot be used in an HTTP header. Write a plain URL or e-mail address")
    is_mail_address = "@" in contact and "://" not in contact  # with a plus, it would be another mailbox
    return f"{PRODUCT}/{__version__} ({contact if is_mail_address else f'+{contact}'})"
