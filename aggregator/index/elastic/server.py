"""The connection to an Elasticsearch cluster: credentials, retries, error messages and paging."""

import logging
import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from urllib.parse import unquote, urlsplit

from elasticsearch import ApiError, Elasticsearch, NotFoundError, TransportError
from elasticsearch.serializer import CompatibilityModeJsonSerializer
from msgspec.json import decode

from aggregator.errors import AggregatorError, BadInput, BadSetting, IndexUnavailable

log = logging.getLogger(__name__)
logging.getLogger("elastic_transport").setLevel(logging.ERROR)  # it logs a traceback for every failed attempt

MAX_RETRIES = 4  # with the delays below, they cover about 8 s: the restart of one node
FIRST_RETRY_DELAY_S = 0.25  # doubled for each retry, and shortened at random
MAX_RETRY_DELAY_S = 4.0
RETRY_STATUSES = frozenset({429, 502, 503, 504})
PAGE_SIZE = 500  # hits per request when all hits are needed
SERVER_TIMEOUT_SHARE = 0.8  # the server abandons a search after this share of the request timeout

JsonObject = Mapping[str, Any]

_DEFAULT_NAME = "stories"
_INDEX_NAME = re.compile(r"[a-z0-9][a-z0-9_.-]{0,99}")
_DISK_FULL_MESSAGES = ("flood-stage", "read-only-allow-delete", "read-only / allow delete")


class PointInTimeExpired(IndexUnavailable):
    """The server no longer has the point in time that a search asked for."""


@dataclass(frozen=True, slots=True)
class ElasticAddress:
    """url: of the server, without credentials, so it is safe in messages. name: of the index. user: with password."""

    url: str
    name: str
    user: tuple[str, str] | None = None

    @classmethod
    def parse(cls, address: str) -> "ElasticAddress":
        """Parse "https://[USER:PASSWORD@]HOST[:PORT][/PREFIX][/NAME]", with percent-encoding. Raises BadSetting."""
        parts = urlsplit(address)
        try:
            port = parts.port or 9200
        except ValueError:
            raise BadSetting(f"INDEX: the port of the server {parts.hostname!r} must be a number up to 65535") from None
        prefix, _, name = parts.path.rstrip("/").rpartition("/")
        name = name or _DEFAULT_NAME
        if not _INDEX_NAME.fullmatch(name):
            raise BadSetting(
                f"INDEX: {name!r} is not a valid index name; use lowercase letters, digits, '-', '_' and '.'"
            )
        is_ipv6 = ":" in (parts.hostname or "")
        host = f"[{parts.hostname}]" if is_ipv6 else parts.hostname
        user = (unquote(parts.username), unquote(parts.password or "")) if parts.username else None
        return cls(f"{parts.scheme}://{host}:{port}{prefix}", name, user)


class MsgspecSerializer(CompatibilityModeJsonSerializer):
    """Decodes responses three times as fast as the standard library."""

    def json_loads(self, data: bytes) -> Any:
        """Raises ValueError."""
        return decode(data)


class ElasticServer:
    """A thread-safe connection. Every failure is raised as IndexUnavailable or BadInput, and names the server."""

    def __init__(
        self,
        address: ElasticAddress,
        *,
        api_key: str = "",
        ca_certs: str = "",
        ca_fingerprint: str = "",
        timeout_s: float = 10.0,
    ) -> None:
        options: dict[str, Any] = {"basic_auth": address.user} if address.user else {"api_key": api_key or None}
        if ca_certs:
            if not Path(ca_certs).is_file():
                raise BadSetting(
                    f"INDEX: the certificate file {ca_certs!r} for {address.url} does not exist; check INDEX_CA_CERTS"
                )
            options["ca_certs"] = ca_certs
        if ca_fingerprint:
            options["ssl_assert_fingerprint"] = ca_fingerprint
        self.url = address.url
        self._search_timeout = f"{int(1000 * SERVER_TIMEOUT_SHARE * timeout_s)}ms"
        self._client = self._create_client(options, timeout_s)
        self._search_client = self._client.options(max_retries=1)

    def _create_client(self, options: Mapping[str, Any], timeout_s: float) -> Elasticsearch:
        try:
            return Elasticsearch(
                self.url,
                request_timeout=timeout_s,
                max_retries=MAX_RETRIES,
                retry_on_status=sorted(RETRY_STATUSES),
                retry_on_timeout=False,  # a hanging server would cost the full timeout on every retry
                retry_backoff_base=FIRST_RETRY_DELAY_S,
                retry_backoff_cap=MAX_RETRY_DELAY_S,
                serializers={MsgspecSerializer.mimetype: MsgspecSerializer()},
                **options,
            )
        except (OSError, ValueError) as error:
            raise BadSetting(f"INDEX: {self.url!r} cannot be used with these settings: {error}") from None

    @contextmanager
    def client(self, *, is_user_query: bool = False) -> Iterator[Elasticsearch]:
        """Yield the client and translate its exceptions. is_user_query: status 400 is raised as BadInput."""
        try:
            yield self._client
        except ApiError as error:
            raise self._translate_error(error, is_user_query) from None
        except TransportError as error:
            raise IndexUnavailable(f"Elasticsearch at {self.url}: {_reason(error)}; is it running?") from None

    def _translate_error(self, error: ApiError, is_user_query: bool) -> Exception:
        status, reason = error.meta.status, _reason(error)
        server = f"Elasticsearch at {self.url}"
        if is_disk_full(reason):
            return self.disk_full_error()
        if status in (401, 403):
            return IndexUnavailable(f"{server} refuses access ({status}); check the API key and its privileges")
        if status == 404:
            return IndexUnavailable(f"{server}: {reason}; the index is gone, restart the program to create it again")
        if is_user_query and status == 400:
            return BadInput(f"the search cannot be answered: {reason}; make it simpler")
        return IndexUnavailable(f"{server}: {reason} ({status}); try again later")

    def disk_full_error(self) -> IndexUnavailable:
        """Build the error for a flood-stage write block."""
        return IndexUnavailable(
            f"Elasticsearch at {self.url} rejects writes because its disk is nearly full (flood stage); free some "
            "space there, and writes resume automatically"
        )

    def search(self, body: JsonObject, index: str | None = None, *, is_usual: bool = False) -> JsonObject:
        """Run a search, and never return partial results.

        index: None if the body has a point in time. is_usual: the search is often repeated, so use the request cache.
        Raises BadInput if the server rejects the query, and PointInTimeExpired.
        """
        with self.client(is_user_query=True):
            try:
                response: JsonObject = self._search_client.search(
                    index=index, timeout=self._search_timeout, request_cache=is_usual or None, **body
                ).body
            except NotFoundError:
                if index is None:
                    raise PointInTimeExpired(f"Elasticsearch at {self.url}: the point in time has expired") from None
                raise
        self._require_complete(response)
        return response

    def multi_search(self, bodies: Sequence[JsonObject], index: str) -> list[JsonObject]:
        """Run several searches in one request."""
        lines: list[JsonObject] = []
        for body in bodies:
            lines += [{}, {"timeout": self._search_timeout, **body}]
        with self.client() as client:
            responses = client.msearch(searches=lines, index=index)["responses"]
        for response in responses:
            if "error" in response:
                reason = response["error"].get("reason")
                raise IndexUnavailable(f"Elasticsearch at {self.url}: {reason}; try again later")
            self._require_complete(response)
        return [dict(response) for response in responses]

    def _require_complete(self, response: JsonObject) -> None:
        if response["timed_out"]:
            raise IndexUnavailable(
                f"Elasticsearch at {self.url} returned partial results: the search timed out after "
                f"{self._search_timeout}; make it simpler, or raise INDEX_TIMEOUT_S"
            )
        if response["_shards"]["failed"]:
            raise IndexUnavailable(f"Elasticsearch at {self.url} returned partial results; try again later")

    def iter_hits(self, body: JsonObject, index: str, limit: int | None = None) -> Iterator[JsonObject]:
        """Page through the live index with `search_after`. The body's `sort` must not allow ties."""
        remaining = limit
        while remaining is None or remaining > 0:
            size = PAGE_SIZE if remaining is None else min(remaining, PAGE_SIZE)
            hits = self.search({**body, "size": size, "track_total_hits": False}, index)["hits"]["hits"]
            yield from hits
            if len(hits) < size:
                return
            if remaining is not None:
                remaining -= size
            body = {**body, "search_after": hits[-1]["sort"]}

    def refresh(self, *indices: str) -> None:
        """Make all completed writes searchable."""
        with self.client() as client:
            client.indices.refresh(index=indices)

    def open_point_in_time(self, index: str, keep_alive_s: int, *, shard: int | None = None) -> str:
        """Return the id of a new point in time of the index, or of one of its shards."""
        preference = None if shard is None else f"_shards:{shard}"
        with self.client() as client:
            response = client.open_point_in_time(index=index, keep_alive=f"{keep_alive_s}s", preference=preference)
        return str(response["id"])

    def scan_point_in_time(
        self, body: JsonObject, index: str, keep_alive_s: int, *, shard: int | None = None
    ) -> Iterator[Sequence[JsonObject]]:
        """Yield all hits, a page at a time, from a new point in time."""
        pit_id = self.open_point_in_time(index, keep_alive_s, shard=shard)
        body = {**body, "size": PAGE_SIZE, "track_total_hits": False}
        try:
            while True:
                response = self.search({**body, "pit": {"id": pit_id, "keep_alive": f"{keep_alive_s}s"}})
                hits = response["hits"]["hits"]
                if not hits:
                    return
                yield hits
                pit_id = response.get("pit_id", pit_id)  # the id can change with each response
                body = {**body, "search_after": hits[-1]["sort"]}
        finally:
            self.close_point_in_time(pit_id)

    def close_point_in_time(self, pit_id: str) -> None:
        """Never raises: after a failure, the point in time expires by itself."""
        try:
            with self.client(is_user_query=True) as client:
                client.close_point_in_time(id=pit_id)
        except AggregatorError as error:
            log.debug("could not close the point in time: %s", error)

    def close(self) -> None:
        """Close all connections."""
        self._client.close()


def is_disk_full(reason: str) -> bool:
    """Whether an error message reports a write block for lack of disk space."""
    return any(message in reason for message in _DISK_FULL_MESSAGES)


def _reason(error: ApiError | TransportError) -> str:
    """Summarise an error in one line. Headers are left out, because they contain the API key."""
    if isinstance(error, ApiError):
        cause = error.body.get("error") if isinstance(error.body, dict) else None
        root_causes = cause.get("root_cause") if isinstance(cause, dict) else None
        text = str(root_causes[0].get("reason")) if root_causes else error.message
    else:
        text = str(error)
    return " ".join(text.split())[:300]
