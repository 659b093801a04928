"""Reads the X-Forwarded headers of trusted proxies, and builds the public URLs of pages."""

import ipaddress
import logging
import os
import re
from collections.abc import Sequence

from starlette.datastructures import Headers, MutableHeaders
from starlette.requests import Request
from starlette.types import ASGIApp, Receive, Scope, Send
from uvicorn.middleware.proxy_headers import ProxyHeadersMiddleware

from aggregator.config import Config

log = logging.getLogger(__name__)
LOOPBACK = "127.0.0.1,::1"
_HOST = re.compile(r"[\w.-]+(:\d+)?|\[[\da-fA-F:]+\](:\d+)?", re.ASCII)


class ForwardedMiddleware(ProxyHeadersMiddleware):
    """Takes the client, the scheme and the host from the headers of a trusted proxy.

    proxies: the trusted addresses and networks (WEB_PROXIES). If it is empty, uvicorn's environment variable
    FORWARDED_ALLOW_IPS applies, and without that only this machine is trusted.
    """

    def __init__(self, app: ASGIApp, proxies: Sequence[str] = ()) -> None:
        trusted = ",".join(proxies) or os.environ.get("FORWARDED_ALLOW_IPS", LOOPBACK)
        super().__init__(app, trusted)  # type: ignore[arg-type]
        self._has_warned = False

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:  # type: ignore[override]
        client = scope.get("client") if scope["type"] == "http" else None
        if client and client[0] in self.trusted_hosts:
            host = Headers(scope=scope).get("x-forwarded-host", "").partition(",")[0].strip()
            if _HOST.fullmatch(host):
                scope = {**scope, "headers": list(scope["headers"])}
                MutableHeaders(scope=scope)["host"] = host
        elif client and not self._has_warned:
            self._warn_about_untrusted_proxy(str(client[0]), Headers(scope=scope))
        await super().__call__(scope, receive, send)  # type: ignore[arg-type]

    def _warn_about_untrusted_proxy(self, client: str, headers: Headers) -> None:
        if "x-forwarded-for" in headers and _is_private(client):
            self._has_warned = True
            log.warning(
                "all clients of an untrusted proxy share one rate limit; add it to WEB_PROXIES proxy=%s", client
            )


def _is_private(client: str) -> bool:
    try:
        return ipaddress.ip_address(client).is_private
    except ValueError:
        return False


def public_url(request: Request, config: Config, path: str) -> str:
    """Return the absolute URL of a path: under WEB_ADDRESS if that is set, or else on the host of the request."""
    base = config.web_address.rstrip("/") or str(request.base_url).rstrip("/")
    return f"{base}{path}"
