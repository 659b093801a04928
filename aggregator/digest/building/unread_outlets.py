"""Names the outlets that could not be read, so that nobody takes an outage for a day without news of their people."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

from aggregator.config.translation import gettext, ngettext
from aggregator.digest.contents.edition import Edition
from aggregator.digest.contents.parts import join_names
from aggregator.index.base import Index
from aggregator.index.poll_history import PollHistory, load_poll_histories
from aggregator.index.query.nodes import And, Exact, Node, Not, Or
from aggregator.index.takedowns import load_taken_down_sites
from aggregator.search.sites import find_declared_name, load_site_names

MAX_NAMES = 3  # the other outlets are counted
ONE_DAY = timedelta(days=1)


def note_unread_outlets(index: Index, edition: Edition, scope: Node) -> Edition:
    """Return the edition with its `unread_outlets`. scope: the query for its people and its watch."""
    names = load_site_names(index)
    # The entries are read by key, because listing them takes more than a read-only key may do.
    sites = [site for site in {*names, *index.sites()} if _match_site(scope, site) is not False]
    histories = load_poll_histories(index, sites)
    unread = [site for site, history in histories.items() if _was_unread(history, edition.start, edition.until)]
    taken_down = load_taken_down_sites(index, unread)
    # A site that has failed for months must not push today's outage into the count.
    unread.sort(key=lambda site: histories[site].worked or datetime.min.replace(tzinfo=UTC), reverse=True)
    outlets = (names.get(site) or find_declared_name(index, site) or site for site in unread if site not in taken_down)
    return replace(edition, unread_outlets=tuple(dict.fromkeys(outlets)))


def describe_unread_outlets(edition: Edition) -> str:
    """Return the sentence on these outlets in the current language, or an empty string if there are none."""
    names = join_names(edition.unread_outlets[:MAX_NAMES])
    if not names:
        return ""
    if rest := len(edition.unread_outlets[MAX_NAMES:]):
        names = ngettext("%(names)s and %(num)s other", "%(names)s and %(num)s others", rest, names=names)
    names = names.removesuffix(".")  # the sentence has its own full stop
    return gettext("Stories may be missing from outlets that could not be read in full: %(names)s.", names=names)


def _was_unread(history: PollHistory, start: datetime, end: datetime) -> bool:
    """Return whether a site has a gap in a period, or was tried for it and has given nothing since."""
    if history.has_gap(start, end):
        return True
    if history.failing_since is None or history.looked is None or history.looked < start:
        return False
    if history.failing_since < end:
        return True
    # A site that is crawled once a day is first tried on the next morning.
    last_read = history.worked or history.all_worked
    lacks_half_a_day = last_read is None or last_read < end - ONE_DAY / 2
    return lacks_half_a_day and history.failing_since < end + ONE_DAY


def _match_site(node: Node, site: str) -> bool | None:
    """Return whether a query matches the stories of a site, or None if that depends on the story."""
    if isinstance(node, Exact) and node.field == "site":
        return node.value == site
    if isinstance(node, Not):
        matches = _match_site(node.part, site)
        return None if matches is None else not matches
    if not isinstance(node, And | Or):
        return None
    results = {_match_site(part, site) for part in node.parts}
    decisive = isinstance(node, Or)  # one true part decides an `Or`, and one false part an `And`
    if decisive in results:
        return decisive
    return None if None in results else not decisive
