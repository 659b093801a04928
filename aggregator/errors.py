"""The errors that a user or operator can fix."""

NOT_REQUESTED = 0  # in place of an HTTP status: the page was skipped because its site had blocked other requests
BLOCKED_STATUSES = frozenset({NOT_REQUESTED, 401, 402, 403, 451})  # of pages that crawlers may not read


class AggregatorError(Exception):
    """The base of all errors of this project. The message says what is wrong, with which thing, and what to do."""


class BadSetting(AggregatorError):
    """A setting is missing, malformed or contradicts another."""


class IndexUnavailable(AggregatorError):
    """The index cannot be reached or opened. The work can be repeated later."""


class IndexBehind(IndexUnavailable):
    """Too many stories are not in the inverted index yet, so results would be incomplete."""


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
