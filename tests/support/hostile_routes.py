"""All routes of the hostile server: the handler for each path.

A route also handles every path below it: "/calendar" handles "/calendar/2026/11".
"""

from tests.support import (
    hostile_bodies,
    hostile_bombs,
    hostile_failures,
    hostile_feeds,
    hostile_headers,
    hostile_redirects,
)

ROUTES = {
    **hostile_bodies.ROUTES,
    **hostile_bombs.ROUTES,
    **hostile_failures.ROUTES,
    **hostile_feeds.ROUTES,
    **hostile_headers.ROUTES,
    **hostile_redirects.ROUTES,
}
