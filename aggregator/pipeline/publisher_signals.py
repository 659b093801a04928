"""Stores what each host declares about the use of its pages, so that it is known outside a crawl."""

from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, replace
from functools import partial
from typing import Any, Self
from urllib.parse import urlsplit

from aggregator.fetch.content_signals import TDM_RESERVATION, ContentSignal, allows, page_reserves_mining
from aggregator.model import Page
from aggregator.utils.store.entries import KeyValueStore
from aggregator.utils.store.table import EntryTable

KIND = "signals"  # of the entries in the key-value store; their keys are hosts


@dataclass(frozen=True, slots=True)
class HostSignals:
    """The field names are stored, and must not change.

    sites: those that have stories on the host. content: the signals of its robots.txt.
    pages_reserve, file_reserves: whether its stories, and its tdmrep.json, reserve text and data mining.
    """

    sites: tuple[str, ...] = ()
    content: tuple[ContentSignal, ...] = ()
    pages_reserve: bool = False
    file_reserves: bool = False

    @property
    def labels(self) -> tuple[str, ...]:
        """The signals as publishers write them, such as "ai-input=no"."""
        reservation = (f"{TDM_RESERVATION}=1",) if self.pages_reserve or self.file_reserves else ()
        return (*map(str, self.content), *reservation)


HOST_SIGNALS = EntryTable.of_dataclass(KIND, HostSignals)


class PublisherSignals:
    """The signals of hosts: those that were loaded, and those that are recorded until `save`."""

    def __init__(self, hosts: Mapping[str, HostSignals] | None = None) -> None:
        self._hosts = dict(hosts or {})
        self._changes: dict[str, dict[str, Any]] = defaultdict(dict)  # by host: the fields that were seen
        self._sites: dict[str, set[str]] = defaultdict(set)

    @classmethod
    def load(cls, store: KeyValueStore) -> Self:
        """Load the publishers' signals as the latest crawls saw them. Raises IndexUnavailable."""
        return cls(HOST_SIGNALS.read(store))

    def allows(self, url: str, use: str) -> bool:
        """Return whether the URL's publisher allows a use, such as `content_signals.AI_INPUT`."""
        if not self._hosts:
            return True
        host = _host(url)
        twin = host.removeprefix("www.") if host.startswith("www.") else f"www.{host}"
        signals = self._hosts.get(host) or self._hosts.get(twin)
        return signals is None or allows(signals.content, url, use)

    def labels(self, site: str) -> tuple[str, ...]:
        """Return the signals of all hosts of a site, as labels for display."""
        hosts = (signals for signals in self._hosts.values() if site in signals.sites)
        return tuple(dict.fromkeys(label for signals in hosts for label in signals.labels))

    def record_robots(self, url: str, content: tuple[ContentSignal, ...], site: str = "") -> None:
        """Note the signals of a host's robots.txt. site: empty if the host only serves a feed or a script."""
        self._record(url, site, content=content)
        if content:
            self._hosts[_host(url)] = HostSignals(content=content)

    def record_page(self, page: Page) -> None:
        """Note whether a story's page reserves mining. One that does is enough for its host."""
        is_reserved = self._changes[_host(page.url)].get("pages_reserve") or page_reserves_mining(page)
        self._record(page.url, page.site, pages_reserve=bool(is_reserved))

    def record_file(self, url: str, site: str, *, is_reserved: bool) -> None:
        """Note what a host's tdmrep.json says."""
        self._record(url, site, file_reserves=is_reserved)

    def save(self, store: KeyValueStore) -> None:
        """Store what was recorded. Most hosts have no signals, and get no entry. Raises IndexUnavailable."""
        if not self._changes:
            return
        stored_hosts = set(HOST_SIGNALS.list_keys(store, list(self._changes)))
        for host, changes in tuple(self._changes.items()):  # the backfill of another site may add hosts meanwhile
            if host in stored_hosts or any(changes.values()):
                HOST_SIGNALS.update(store, host, partial(self._merge, host), HostSignals())

    def _record(self, url: str, site: str, **fields: Any) -> None:
        host = _host(url)
        self._changes[host].update(fields)
        if site:
            self._sites[host].add(site)

    def _merge(self, host: str, stored: HostSignals) -> HostSignals | None:
        merged = replace(stored, sites=tuple(sorted({*stored.sites, *self._sites[host]})), **self._changes[host])
        return None if merged == stored else merged


def _host(url: str) -> str:
    try:
        return urlsplit(url).netloc.lower()
    except ValueError:
        return ""
