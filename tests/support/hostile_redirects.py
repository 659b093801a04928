"""Routes of the hostile server that redirect in a loop, or to a forbidden address."""

from tests.support.exchange import Exchange, Handler
from tests.support.forbidden_targets import FORBIDDEN_FILE_URL, FORBIDDEN_PORT

TARGETS = {  # the crawler must not follow these; if it did, it would only reach a port that the tests own
    "/redirect/loopback": f"http://127.0.0.1:{FORBIDDEN_PORT}/secret",
    "/redirect/localhost": f"http://localhost:{FORBIDDEN_PORT}/secret",
    "/redirect/ipv6-loopback": f"http://[::1]:{FORBIDDEN_PORT}/secret",
    "/redirect/mapped": f"http://[::ffff:127.0.0.1]:{FORBIDDEN_PORT}/secret",
    "/redirect/decimal": f"http://2130706433:{FORBIDDEN_PORT}/secret",
    "/redirect/octal": f"http://0177.0.0.1:{FORBIDDEN_PORT}/admin",
    "/redirect/short": f"http://127.1:{FORBIDDEN_PORT}/latest/meta-data/",
    "/redirect/file": FORBIDDEN_FILE_URL,
    "/redirect/ftp": f"ftp://127.0.0.1:{FORBIDDEN_PORT}/secret",
    "/redirect/data": "data:text/html,<h1>hello</h1>",
}


def redirect_to(target: str) -> Handler:
    """Return a handler that redirects to *target* with status 302."""

    async def redirect(exchange: Exchange) -> None:
        await exchange.page("Moved.", 302, headers=[("Location", target)])

    return redirect


async def redirect_to_query_url(exchange: Exchange) -> None:
    """Redirect to the value of `?url=`."""
    await redirect_to(exchange.query["url"])(exchange)


async def chain(exchange: Exchange) -> None:
    """/redirect/chain/30 leads to /redirect/chain/29, and so on down to /story."""
    remaining = int(exchange.path.rsplit("/", 1)[-1])
    await redirect_to(f"/redirect/chain/{remaining - 1}" if remaining > 1 else "/story")(exchange)


async def loop(exchange: Exchange) -> None:
    """Redirect to a new path each time, so that a duplicate filter can't stop it: /redirect/loop/1, 2, ..."""
    last = exchange.path.rsplit("/", 1)[-1]
    await redirect_to(f"/redirect/loop/{int(last) + 1 if last.isdigit() else 1}")(exchange)


ROUTES: dict[str, Handler] = {
    **{path: redirect_to(target) for path, target in TARGETS.items()},
    "/redirect/to": redirect_to_query_url,
    "/redirect/self": redirect_to("/redirect/self"),
    "/redirect/loop": loop,
    "/redirect/chain": chain,
}
