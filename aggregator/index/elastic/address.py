"""Parses the INDEX setting of a search server."""

import re
from dataclasses import dataclass
from urllib.parse import unquote, urlsplit

from aggregator.errors import BadSetting

DEFAULT_PORT = 9200
HOSTED_PORT = 443

_DEFAULT_NAME = "stories"
_INDEX_NAME = re.compile(r"[a-z0-9][a-z0-9_.-]{0,99}")
_SECOND_URL = re.compile(r",\s*https?://")
_PARTS = re.compile(r"(?P<scheme>\w+)://(?:(?P<user>[^/?#]*)@)?(?P<hosts>[^/?#]*)(?P<path>[^?#]*)")


@dataclass(frozen=True, slots=True)
class ElasticAddress:
    """Where an index is.

    url: of the server, without credentials, so it is safe in messages. The hosts of several nodes are separated by
    commas. name: of the index. user: with password. hosted_url: where to look if nothing listens at `url`; only an
    https address without a port has one.
    """

    url: str
    name: str
    user: tuple[str, str] | None = None
    hosted_url: str = ""

    @classmethod
    def parse(cls, address: str) -> ElasticAddress:
        """Parse "https://[USER:PASSWORD@]HOST[:PORT][,HOST[:PORT]…][/PREFIX][/NAME]". Raises BadSetting.

        User and password are percent-encoded.
        """
        parts = _PARTS.match(address)
        if parts is None or _SECOND_URL.search(address) or "," in parts["path"]:
            raise BadSetting("INDEX: write https://HOST:9200/NAME, or for several nodes https://A:9200,B:9200/NAME")
        scheme = parts["scheme"].lower()
        prefix, _, name = parts["path"].rstrip("/").rpartition("/")
        name = name or _DEFAULT_NAME
        if not _INDEX_NAME.fullmatch(name):
            raise BadSetting(
                f"INDEX: {name!r} is not a valid index name; use lowercase letters, digits, '-', '_' and '.'"
            )
        nodes = [_parse_node(node.strip()) for node in parts["hosts"].split(",")]
        hosts = ",".join(dict.fromkeys(f"{host}:{port or DEFAULT_PORT}" for host, port in nodes))
        user, _, password = (parts["user"] or "").partition(":")
        (first_host, first_port), *others = nodes
        may_be_hosted = scheme == "https" and not first_port and not others
        return cls(
            f"{scheme}://{hosts}{prefix}",
            name,
            (unquote(user), unquote(password)) if user else None,
            f"https://{first_host}:{HOSTED_PORT}{prefix}" if may_be_hosted else "",
        )


def node_urls(url: str) -> list[str]:
    """Split the `url` of an address into one URL for each node."""
    scheme, _, location = url.partition("://")
    hosts, slash, prefix = location.partition("/")
    return [f"{scheme}://{host}{slash}{prefix}" for host in hosts.split(",")]


def _parse_node(node: str) -> tuple[str, int | None]:
    """Return the host, in brackets if it is an IPv6 address, and the port."""
    try:
        parts = urlsplit(f"//{node}")
        host, port = parts.hostname, parts.port
    except ValueError:
        # The text is not shown: with an unescaped "/" in the password, it is the user and part of the password.
        raise BadSetting(
            "INDEX: write a server as HOST:PORT, with a port up to 65535, and percent-encode '/', '?' and '#' "
            "in a password"
        ) from None
    if not host:
        raise BadSetting("INDEX: a host is missing; use https://HOST:9200/NAME or https://A:9200,B:9200/NAME")
    return f"[{host}]" if ":" in host else host, port
