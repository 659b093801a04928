"""Turns the filter options (--celebrity, --site, --since and others) into a query."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from aggregator.cli.arguments.names import PersonLookup
from aggregator.cli.arguments.project_index import empty_index_hint
from aggregator.cli.terminal.output import print_message
from aggregator.config import Config
from aggregator.index import Index, Search
from aggregator.index.base import FacetField
from aggregator.query.fields import Lookup
from aggregator.query.nodes import Between, Exact, Node, all_of
from aggregator.query.site_addresses import PATH_NOTE, has_path
from aggregator.search import lookup as search_lookup
from aggregator.text.days import Clock


@dataclass(frozen=True, slots=True)
class Selection:
    """The values of the filter options, as the user typed them."""

    celebrities: Sequence[str] = ()
    sites: Sequence[str] = ()
    authors: Sequence[str] = ()
    languages: Sequence[str] = ()
    since: str | None = None
    until: str | None = None
    happenings: Sequence[str] = ()
    subjects: Sequence[str] = ()

    def to_query(self, names: PersonLookup, clock: Clock, index: Index) -> Node:
        """One query that combines all filters. Raises UnknownPerson, BadInput.

        A celebrity who is not in the gazetteer matches the stories that print that name, with a message on stderr.
        """
        filters = [_celebrity_filter(name, names, index) for name in self.celebrities]
        filters += [_celebrity_filter(name, names, index, is_about=True) for name in self.subjects]
        filters += search_lookup.build_filters(
            {"site": self.sites, "author": self.authors, "language": self.languages, "happening": self.happenings},
            index,
        )
        if any(map(has_path, self.sites)):
            print_message(f"note: {PATH_NOTE}")
        if self.since or self.until:
            filters.append(parse_date_range(self.since, self.until, clock))
        return all_of(*filters)

    def describe(self) -> str:
        """The filters as a phrase for the user. Empty if there are none."""
        values = {
            "celebrity": " and ".join(self.celebrities),
            "about": " and ".join(self.subjects),
            "site": " or ".join(self.sites),
            "author": " or ".join(self.authors),
            "language": " or ".join(self.languages),
            "happening": " or ".join(self.happenings),
            "since": self.since,
            "until": self.until,
        }
        return ", ".join(f"{option} {value}" for option, value in values.items() if value)

    def explain_no_results(self, index: Index, config: Config) -> Iterator[str]:
        """Messages for an empty result: either the index is empty, or nothing matched the filters."""
        if hint := empty_index_hint(index, config):
            yield hint
        else:
            yield from self.describe_search(index)

    def describe_search(self, index: Index, query: str = "") -> Iterator[str]:
        """Messages that repeat the search and list the sites, authors or languages that do have stories."""
        description = ", ".join(part for part in (query.strip(), self.describe()) if part)
        yield f"searched for: {description or 'every story'}"
        filters: dict[FacetField, Sequence[str]] = {
            "site": self.sites,
            "author": self.authors,
            "language": self.languages,
        }
        fields = tuple(field for field, values in filters.items() if values)
        if not fields:
            return
        for facet in index.search(Search(limit=1, deduplicated=False, facets=fields)).facets:
            yield f"{facet.field}s with stories: {', '.join(value for value, _ in facet.counts)}"


def make_query_lookup(names: PersonLookup, clock: Clock, index: Index | None = None) -> Lookup:
    """The object that resolves people and dates in a query. With *index*, it also resolves outlet names to sites."""
    return search_lookup.build_lookup(lambda: names.gazetteer, clock.period, index, clock.zone)


def parse_date_range(since: str | None, until: str | None, clock: Clock) -> Between:
    """Parse --since and --until. Raises BadInput."""
    return search_lookup.parse_time_range(since, until, clock, "--")


def _celebrity_filter(name: str, names: PersonLookup, index: Index, *, is_about: bool = False) -> Node:
    query = search_lookup.match_name(name, names.gazetteer, index, is_about=is_about)
    if query is None:
        raise names.unknown_name_error(name)
    if query == Exact("name", name):
        print_message(f"note: {name!r} is not in the gazetteer; showing the stories that contain this name")
    for note in search_lookup.describe_unknown_names(query, lambda: names.gazetteer):
        print_message(f"note: {note}")
    return query
