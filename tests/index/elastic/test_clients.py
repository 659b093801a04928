"""Other servers than one node of Elasticsearch 9: older, serverless, hosted, several nodes, or none at all."""

import sys
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from urllib.parse import urlsplit
from uuid import uuid4

import pytest

from aggregator.errors import BadSetting, IndexUnavailable, IndexVersionError
from aggregator.index import Search, open_index
from aggregator.index.elastic.migration import Migration
from aggregator.index.elastic.server import ElasticAddress, ElasticServer
from aggregator.query.nodes import Words
from tests.certificate import authority
from tests.index.elastic.gateway import Received, Reply, closed_port, error_reply, gateway
from tests.support.backends import request_json, temporary_server_index
from tests.support.stories import make_story

ON_SERVERS = pytest.mark.parametrize("address", ["elasticsearch", "opensearch"], indirect=True)
SERVERLESS = "not available when running in serverless mode"


@pytest.fixture(autouse=True)
def short_delays(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("aggregator.index.elastic.server.FIRST_RETRY_DELAY_S", 0.001)


@pytest.fixture
def name(elasticsearch: str) -> Iterator[str]:
    """The name of an index that does not exist yet."""
    with temporary_server_index(elasticsearch, f"test-{uuid4().hex[:12]}") as address:
        yield address.rpartition("/")[2]


def stores_and_finds(address: str) -> bool:
    with closing(open_index(address)) as index:
        index.put([make_story("a", "Zora"), make_story("b", "Zora sings")])
        index.refresh()
        first = index.search(Search(Words("zora"), limit=1))
        second = index.search(Search(Words("zora"), limit=1, after=first.next))
        return {hit.story.id for hit in (*first.hits, *second.hits)} == {"a", "b"} and index.counts().stories == 2


@pytest.mark.elasticsearch
@pytest.mark.parametrize("address", ["elasticsearch"], indirect=True)
@pytest.mark.parametrize("may_monitor", [True, False])
def test_elasticsearch_8_gets_the_media_types_of_version_8(address: str, may_monitor: bool) -> None:
    def version_8(request: Received) -> Reply | None:
        if "compatible-with=9" in f"{request.headers.get('accept')} {request.headers.get('content-type')}":
            return error_reply(400, "media_type_header_exception", "Invalid media-type value on headers")
        if request.path != "/":
            return None
        if may_monitor:
            return Reply(200, {"version": {"number": "8.19.8"}})
        return error_reply(403, "security_exception", "action [cluster:monitor/main] is unauthorized")

    with gateway(version_8, address) as url:
        assert stores_and_finds(url + urlsplit(address).path)


@pytest.mark.parametrize(
    ("version", "named"),
    [
        ({"number": "7.17.28"}, "Elasticsearch 7.17.28"),
        ({"number": "2.19.1", "distribution": "opensearch"}, "OpenSearch 2.19.1"),
    ],
)
def test_a_server_that_is_too_old_is_named_with_the_versions_that_work(version: dict[str, str], named: str) -> None:
    with gateway(lambda _: Reply(200, {"version": version})) as url, pytest.raises(BadSetting) as caught:
        open_index(url)
    assert f"is {named}, which is too old; use Elasticsearch 8.19 or 9, or OpenSearch 3" in str(caught.value)


def test_opensearch_without_its_extra_says_what_to_install(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delitem(sys.modules, "aggregator.index.elastic.opensearch", raising=False)
    monkeypatch.setitem(sys.modules, "opensearchpy", None)
    root = Reply(200, {"version": {"number": "3.5.0", "distribution": "opensearch"}}, {})
    with gateway(lambda _: root) as url, pytest.raises(BadSetting, match=r"celebrity-aggregator\[opensearch\]"):
        open_index(url)


@pytest.mark.elasticsearch
def test_serverless_gets_no_shard_or_replica_settings(elasticsearch: str, name: str) -> None:
    def serverless(request: Received) -> Reply | None:
        if request.path == "/":
            return Reply(200, {"version": {"number": "8.11.0", "build_flavor": "serverless"}})
        if "/_stats" in request.path:
            return error_reply(410, "api_not_available_exception", f"Request for uri exists but is {SERVERLESS}")
        if b"number_of_" in request.body or b"auto_expand_replicas" in request.body:
            return error_reply(400, "illegal_argument_exception", f"Settings [index.number_of_shards] are {SERVERLESS}")
        return None

    with gateway(serverless, elasticsearch) as url:
        assert stores_and_finds(f"{url}/{name}")
        refusal = pytest.raises(IndexUnavailable, match=f"{SERVERLESS}; .* `aggregator index copy`")
        with closing(ElasticServer(ElasticAddress.parse(url))) as server, refusal:
            Migration(server, name, lambda _: None).run(1, 0)
    assert len(request_json(f"{elasticsearch}/{name}*/_alias")) == 3, "the refused migration has left an index behind"


@pytest.mark.parametrize(
    ("status", "kind", "advice"),
    [
        (400, "validation_exception", "check the server's settings and its log"),
        (500, "illegal_state_exception", "check the server's settings and its log"),
        (503, "master_not_discovered_exception", "try again later"),
    ],
)
def test_an_error_has_the_reason_of_the_server_and_only_a_passing_one_says_try_again(
    status: int, kind: str, advice: str
) -> None:
    def refuse_to_create(request: Received) -> Reply:
        if request.path == "/":
            return Reply(200, {"version": {"number": "9.4.3"}})
        if request.method == "GET":
            return error_reply(404, "index_not_found_exception", "no such index")
        return error_reply(status, kind, "no shard is left")

    with gateway(refuse_to_create) as url, pytest.raises(IndexUnavailable) as caught:
        open_index(url)
    assert str(caught.value) == f"Elasticsearch at {url}: no shard is left ({status}); {advice}"


@pytest.mark.elasticsearch
def test_a_name_that_another_index_has_is_refused_with_the_reason(elasticsearch: str, name: str) -> None:
    request_json(f"{elasticsearch}/{name}", "PUT")
    with pytest.raises(IndexVersionError, match=r"same name as the alias.*choose another NAME"):
        open_index(f"{elasticsearch}/{name}")


@pytest.mark.parametrize("status", [200, 404, 405])
def test_a_web_server_is_not_taken_for_a_search_server(status: int) -> None:
    with gateway(lambda _: Reply(status, "<h1>Welcome</h1>", {})) as url, pytest.raises(IndexUnavailable) as caught:
        open_index(url)
    assert "Elasticsearch or OpenSearch" in str(caught.value)
    assert "try again" not in str(caught.value)


@pytest.mark.elasticsearch
@pytest.mark.parametrize("address", ["elasticsearch"], indirect=True)
@pytest.mark.parametrize(
    "refusal", [Reply(404, "Not Found", {}), error_reply(403, "security_exception", "unauthorized")]
)
def test_a_proxy_or_a_key_may_hide_the_root_of_the_server(address: str, refusal: Reply) -> None:
    with gateway(lambda request: refusal if request.path == "/" else None, address) as url:
        assert stores_and_finds(url + urlsplit(address).path)


@pytest.mark.parametrize(
    ("default_is_open", "hosted_is_search_server", "chosen"),
    [(True, True, "default"), (False, True, "hosted"), (False, False, "default")],
)
def test_https_without_a_port_uses_9200_if_it_is_open_and_else_443(
    default_is_open: bool, hosted_is_search_server: bool, chosen: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    tls, certificate = authority()
    (tmp_path / "ca.pem").write_bytes(certificate)
    search_server = Reply(200, {"version": {"number": "9.4.3"}})
    hosted_reply = search_server if hosted_is_search_server else Reply(200, "<h1>Welcome</h1>", {})
    with (
        gateway(lambda _: search_server, tls=tls) as default_url,
        gateway(lambda _: hosted_reply, tls=tls) as hosted_url,
        closed_port() as closed,
    ):
        ports = {"default": urlsplit(default_url).port if default_is_open else closed}
        ports["hosted"] = urlsplit(hosted_url).port
        monkeypatch.setattr("aggregator.index.elastic.address.DEFAULT_PORT", ports["default"])
        monkeypatch.setattr("aggregator.index.elastic.address.HOSTED_PORT", ports["hosted"])
        address = ElasticAddress.parse("https://127.0.0.1/news")
        with closing(ElasticServer(address, ca_certs=str(tmp_path / "ca.pem"))) as server:
            if default_is_open or hosted_is_search_server:
                server.refresh("news")
            else:
                with pytest.raises(IndexUnavailable, match="is it running"):
                    server.refresh("news")
    assert server.url == f"https://127.0.0.1:{ports[chosen]}"


@pytest.mark.elasticsearch
@ON_SERVERS
def test_the_other_nodes_take_over_from_one_that_is_down(address: str) -> None:
    parts = urlsplit(address)
    with closed_port() as first, closed_port() as last:
        assert stores_and_finds(f"http://127.0.0.1:{first},{parts.netloc},127.0.0.1:{last}{parts.path}")
