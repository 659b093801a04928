"""The errors that a user or operator can fix."""

import re

NOT_REQUESTED = 0  # in place of an HTTP status: the page was skipped because its site had blocked other requests
MAX_MESSAGE_CHARS = 500  # of an unexpected error, which may quote a whole page
REDIRECT_STATUSES = (301, 302, 303, 307, 308)
BLOCKED_STATUSES = frozenset({NOT_REQUESTED, 401, 402, 403, 451})  # of pages that crawlers may not read
# A user name may contain "@", and a password also "/" if it wasn't escaped. "USER:PASSWORD" is our own example.
_URL_CREDENTIALS = re.compile(r"(?<=://)(?!USER:PASSWORD@)(?:[^\s/:\[]{0,300}:(?!\d+/)\S{0,2000}|[^\s/]{1,2000})@")


def hide_url_passwords(text: str) -> str:
    """Replace the user and the password of each URL in a text with asterisks."""
    return _URL_CREDENTIALS.sub("***@", text)


class AggregatorError(Exception):
    """The base of all errors of this project. The message says what is wrong, with which thing, and what to do."""

    def __str__(self) -> str:
        return hide_url_passwords(super().__str__())


class BadSetting(AggregatorError):
    """A setting is missing, malformed or contradicts another."""


class IndexUnavailable(AggregatorError):
    """The index cannot be reached or opened. The work can be repeated later."""


class IndexBehind(IndexUnavailable):
    """Too many stories are not in the inverted index yet, so results would be incomplete."""


class IndexReplaced(IndexUnavailable):
    """An embedded index was moved, deleted or replaced while it was open. It must be opened again."""


class IndexVersionError(AggregatorError):
    """The index was written by a version with another schema. It must be rebuilt."""


class ArchiveFull(AggregatorError):
    """The archive cannot store another page. Nothing is fetched until it can."""


class UnknownSite(AggregatorError):
    """No spider has this name."""


class UnknownPerson(AggregatorError):
    """Nobody in the gazetteer has this name."""


class UnknownWatch(AggregatorError):
    """No watch has this name."""


class BadGazetteer(AggregatorError):
    """The table of people contradicts itself, or cannot be read."""


class ForbiddenAddress(AggregatorError):
    """A request to an address that the crawler must not contact."""


class BadInput(AggregatorError):
    """A file, a line or an option that cannot be read."""


class AlreadyCorrect(BadInput):
    """A correction would change nothing."""


class SwappedTimes(BadInput):
    """The start of a period is not before its end."""


def describe_error(error: BaseException) -> str:
    """Return the message of one of our errors. For any other, return its type and message, without URL passwords."""
    if isinstance(error, AggregatorError):
        return str(error)
    return hide_url_passwords(f"{type(error).__name__}: {str(error)[:MAX_MESSAGE_CHARS]}")
