"""Lists what is timed: a request for each route and tool that a version has, and the commands that users run daily.

A route that this file doesn't name is requested as it is. Words in braces stand for the values of `find_subjects`.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

API = "/api/v1"
MCP, COMMAND = "MCP", "aggregator"  # take the place of an HTTP method
_PEOPLE = "celebrity={person}&celebrity={person2}&celebrity={person3}&celebrity={person4}&celebrity={person5}"
_REPORT = _PEOPLE + "&celebrity={person6}&since={month_ago}"
_SEARCHES = ("", "q={name}", "q={dead}", "q=wedding", "q=wedding&sort=top&since={month_ago}")
QUERIES: Mapping[str, Sequence[str]] = {
    "/": ("", "page=2", "since={month_ago}"),
    "/search": _SEARCHES,
    "/search.{form}": ("q={name}",),
    "/feeds/search.{form}": ("q={name}",),
    "/celebrities/{slug}": ("", "since={year}&until={year}"),
    "/report": (_REPORT,),
    "/report.xlsx": (_REPORT,),
    f"{API}/search": (*_SEARCHES, "q={name}&facets=true&limit=100"),
    f"{API}/search/timeline": ("q={name}",),
    f"{API}/front": ("", "page=2", "since={month_ago}"),
    f"{API}/clusters": ("", "sort=weight", "sort=top&since={month_ago}"),
    f"{API}/celebrities": ("name={name}",),
    f"{API}/celebrities/{{slug}}/chronology": ("since={year}&until={year}",),
    f"{API}/digests/{{day}}": ("", "follow={person}&follow={person2}&follow={person3}"),
    f"{API}/report": (_REPORT,),
    f"{API}/suggest": ("q=ta",),
}
TOOL_ARGUMENTS: Mapping[str, Mapping[str, str]] = {
    "search": {"query": "{name}"},
    "celebrity": {"name": "{name}"},
    "event": {"id": "{event}"},
    "thread": {"id": "{thread}"},
    "digest": {"day": "{day}"},
}
COMMANDS = (
    "search {name}",
    "search wedding",
    "story {story}",
    "clusters list",
    "clusters show {event}",
    "threads list",
    "trending",
    "digest --out -",
    "digest --celebrity {person} --out -",
    "report {person} {person2} {person3} --since {month_ago}",
    "export --since {day}",
    "stats",
    "health",
)
# These run in this order, so that each round undoes its own changes. {last_id} is from the answer before.
WRITES: Mapping[tuple[str, str], Mapping[str, Any] | None] = {
    ("POST", f"{API}/watchlists"): {"name": "timed", "query": "about:{person}", "to": ["feed"]},
    ("GET", f"{API}/watchlists/{{name}}"): None,
    ("PATCH", f"{API}/watchlists/{{name}}"): {"query": "about:{person2}"},
    (COMMAND, "watch check"): None,
    ("DELETE", f"{API}/watchlists/{{name}}"): None,
    ("POST", f"{API}/corrections"): {"action": "hide", "target": "{other_story}"},
    ("POST", f"{API}/corrections/{{change}}/undo"): None,
    ("PUT", f"{API}/clusters/{{key}}/stories/{{story}}"): None,
    ("DELETE", f"{API}/clusters/{{key}}/stories/{{story}}"): None,
    ("PUT", f"{API}/threads/{{key}}/events/{{event}}"): None,
    ("DELETE", f"{API}/threads/{{key}}/events/{{event}}"): None,
    (COMMAND, "index add {new_stories}"): None,
    ("POST", f"{API}/newcomers/reviews"): {"name": "{newcomer}", "verdict": "nobody"},
}
PATH_VALUES = {  # by a parameter of a path, with what stands before it
    "stories/{key}": "stories/{story}",
    "stories/{story}": "stories/{other_story}",
    "clusters/{key}": "clusters/{event}",
    "events/{event}": "events/{other_story}",
    "threads/{key}": "threads/{thread}",
    "celebrities/{slug}": "celebrities/{person}",
    "watchlists/{name}": "watchlists/timed",
    "corrections/{change}": "corrections/{last_id}",
}
_PATH_PARAMETER = re.compile("|".join(map(re.escape, PATH_VALUES)))


@dataclass(frozen=True, slots=True)
class TimedRequest:
    """route: the path as the application has it, the name of a tool, or a command. target: the same with its values."""

    method: str
    route: str
    target: str
    body: Mapping[str, Any] | None = field(default=None, compare=False)

    @property
    def name(self) -> str:
        """Return what the table shows, which is the same for all sets of stories."""
        return f"{self.method} {self.target}".replace(_REPORT, "six people, a month")

    @property
    def changes_people(self) -> bool:
        """Return whether the next request and the next command have to load the list of people again."""
        return self.route.endswith("/newcomers/reviews")

    @property
    def is_page(self) -> bool:
        """Return whether it is outside the API, where a visitor may be refused."""
        return self.method == "GET" and not self.route.startswith(API)


def list_reads(routes: Sequence[tuple[str, str]]) -> Iterator[TimedRequest]:
    """Yield the requests that change nothing. routes: the method and path of each, or MCP and the name of a tool."""
    for method, route in routes:
        if method == MCP:
            yield TimedRequest(method, route, route, TOOL_ARGUMENTS.get(route))
        elif method == "GET" and (method, route) not in WRITES and not _fetches_picture(route):
            for query in QUERIES.get(route, ("",)):
                yield TimedRequest(method, route, f"{_fill_path(route)}?{query}".removesuffix("?"))
    for command in COMMANDS:
        yield TimedRequest(COMMAND, command, command)


def list_writes(routes: Sequence[tuple[str, str]]) -> Iterator[TimedRequest]:
    """Yield the requests that change something, in the order in which they must run."""
    for (method, route), body in WRITES.items():
        if method == COMMAND or (method, route) in routes:
            yield TimedRequest(method, route, _fill_path(route), body)


def list_unknown_writes(routes: Sequence[tuple[str, str]]) -> list[str]:
    """Return the routes of the API that can't be timed until WRITES has a request for them."""
    of_api = ((method, route) for method, route in routes if route.startswith(API))
    return [" ".join(route) for route in of_api if route[0] not in ("GET", "HEAD") and route not in WRITES]


def _fetches_picture(route: str) -> bool:
    """Return whether a route asks an outlet for a picture, which no benchmark may do."""
    return "/picture" in route


def _fill_path(route: str) -> str:
    path = _PATH_PARAMETER.sub(lambda parameter: PATH_VALUES[parameter[0]], route)
    return path.replace("{form}", "atom" if route.startswith("/feeds/") else "csv")
