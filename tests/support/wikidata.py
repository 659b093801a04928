"""A mock of Wikidata's entity API on loopback.

It serves six items recorded from Wikidata between December 2025 and April 2026 (CC0), and any that a test adds.
"""

import json
import lzma
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl, urlsplit

RECORDING = Path(__file__).parents[1] / "people" / "wikidata" / "recorded.json.xz"
# The recorded items refer to "writer". The other ids are invented.
OCCUPATIONS = {
    "writer": "Q36180",
    "singer": "Q804",
    "film actor": "Q801",
    "cricketer": "Q802",
    "television personality": "Q803",
}


@cache
def load_recorded_entities() -> dict[str, Any]:
    """Return the recorded entities by id."""
    entities: dict[str, Any] = json.loads(lzma.decompress(RECORDING.read_bytes()))
    return entities


def make_entity(
    qid: str, name: str, born: int | None = None, spouse: str = "", *, kind: str = "Q5", occupation: str = ""
) -> dict[str, Any]:
    """Return an invented entity. `spouse` is the id of a former spouse; the year of the divorce is unknown."""

    def make_statement(value: dict[str, Any], **fields: Any) -> list[dict[str, Any]]:
        return [{"mainsnak": {"snaktype": "value", "datavalue": {"value": value}}, "rank": "normal", **fields}]

    claims = {"P31": make_statement({"id": kind})}
    if born:
        claims["P569"] = make_statement({"time": f"+{born}-00-00T00:00:00Z", "precision": 9})
    if occupation:
        claims["P106"] = make_statement({"id": OCCUPATIONS[occupation]})
    if spouse:
        claims["P26"] = make_statement({"id": spouse}, qualifiers={"P582": [{"snaktype": "somevalue"}]})
    return {"id": qid, "labels": {"en": {"value": name}}, "aliases": [], "claims": claims}


class MockWikidata(HTTPServer):
    """A mock server that records its requests.

    `faults` lists the failures of the next requests: "429", "cut", "maxlag", "html", "redirect", or "" for none.
    """

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.host = f"127.0.0.1:{self.server_port}"
        self.url = f"http://{self.host}/w/api.php"
        self.entities = dict(load_recorded_entities())
        self.add(*(make_entity(qid, name, kind="Q800") for name, qid in OCCUPATIONS.items()))
        self.faults: list[str] = []
        self.requests: list[dict[str, str]] = []

    def add(self, *entities: dict[str, Any]) -> None:
        self.entities.update({entity["id"]: entity for entity in entities})

    def build_response(self, query: dict[str, str]) -> dict[str, Any]:
        if query["action"] == "wbsearchentities":
            labels = {qid: [term["value"] for term in item["labels"].values()] for qid, item in self.entities.items()}
            return {"search": [{"id": qid} for qid, names in labels.items() if query["search"] in names]}
        qids = query["ids"].split("|")
        if "Q999999999" in qids:
            return {"error": {"code": "no-such-entity", "id": "Q999999999"}}
        return {"entities": {qid: self.entities.get(qid, {"id": qid, "missing": ""}) for qid in qids}}


class _Handler(BaseHTTPRequestHandler):
    server: MockWikidata

    def do_GET(self) -> None:
        query = dict(parse_qsl(urlsplit(self.path).query))
        self.server.requests.append(query | {"agent": self.headers["User-Agent"]})
        fault = self.server.faults.pop(0) if self.server.faults else ""
        response = {"error": {"code": "maxlag"}} if fault == "maxlag" else self.server.build_response(query)
        body = b"<html>" if fault == "html" else json.dumps(response).encode()
        self.send_response({"429": 429, "redirect": 302}.get(fault, 200))
        if fault == "429":
            self.send_header("Retry-After", "42")
        if fault == "redirect":
            self.send_header("Location", self.path)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body[: len(body) // 2] if fault == "cut" else body)

    def log_message(self, format: str, *args: Any) -> None:
        """Keep the tests' output clean."""


@contextmanager
def serve_wikidata() -> Iterator[MockWikidata]:
    """Run a mock server for the duration of the block."""
    with MockWikidata() as server:
        thread = threading.Thread(target=server.serve_forever, args=(0.005,))
        thread.start()
        try:
            yield server
        finally:
            server.shutdown()
            thread.join()
