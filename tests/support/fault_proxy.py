"""A proxy in front of Elasticsearch that injects failures."""

import json
import threading
from collections.abc import Callable
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any, Self
from urllib.parse import urlsplit


class FaultProxy:
    """Forwards requests to the server of an index.

    address: the address of the index through this proxy.
    before_bulk: callbacks, of which one is run before each of the next bulk requests is forwarded.
    is_down: if true, every connection is closed without a response.
    faults: the failures to inject into the next requests, in order:
        "busy": each action of a bulk request is rejected with 429.
        "forbidden": each action of a bulk request is rejected with 403.
        "overloaded": a bulk request gets a 503.
        "reset": a bulk request is dropped.
        "unanswered": a bulk request is forwarded, but its response is dropped.
        "partial": the response to a search is marked as timed out.
    """

    def __init__(self, address: str) -> None:
        target = urlsplit(address)
        self.before_bulk: list[Callable[[], object]] = []
        self.faults: list[str] = []
        self.is_down = False
        self._server = _Server(("127.0.0.1", 0), _Handler)
        self._server.proxy = self
        self._server.target = str(target.netloc)
        self.address = f"http://127.0.0.1:{self._server.server_port}{target.path}"
        self._thread = threading.Thread(target=self._server.serve_forever, kwargs={"poll_interval": 0.01})

    def __enter__(self) -> Self:
        self._thread.start()
        return self

    def __exit__(self, *exc_info: object) -> None:
        self._server.shutdown()
        self._server.server_close()
        self._thread.join()


class _Server(ThreadingHTTPServer):
    proxy: FaultProxy
    target: str
    daemon_threads = True  # clients keep their connections open
    block_on_close = False


class _Handler(BaseHTTPRequestHandler):
    server: _Server
    protocol_version = "HTTP/1.1"
    timeout = 5
    disable_nagle_algorithm = True  # otherwise each response waits 40 ms between its headers and its body

    def _handle(self) -> None:
        proxy = self.server.proxy
        body = self.rfile.read(int(self.headers.get("Content-Length") or 0))
        fault = "reset" if proxy.is_down else self._next_fault()
        if self.path.startswith("/_bulk") and fault is None and proxy.before_bulk:
            proxy.before_bulk.pop(0)()
        if fault == "unanswered":
            self._forward(body)
        if fault in ("reset", "unanswered"):
            self.close_connection = True
        elif fault == "overloaded":
            self._respond(503, {"error": "overloaded", "status": 503})
        elif fault in ("busy", "forbidden"):
            self._respond(200, _reject_all_actions(body, 429 if fault == "busy" else 403))
        else:
            status, payload = self._forward(body)
            self._respond(status, payload | {"timed_out": True} if fault == "partial" else payload)

    do_GET = do_POST = do_PUT = do_DELETE = do_HEAD = _handle

    def _next_fault(self) -> str | None:
        faults = self.server.proxy.faults
        endpoint = "_search" if faults[:1] == ["partial"] else "_bulk"
        return faults.pop(0) if faults and endpoint in self.path else None

    def _forward(self, body: bytes) -> tuple[int, Any]:
        connection = HTTPConnection(self.server.target, timeout=30)
        headers = {name: value for name, value in self.headers.items() if name.lower() not in ("host", "connection")}
        connection.request(self.command, self.path, body, headers)
        response = connection.getresponse()
        payload = json.loads(response.read() or b"{}")
        connection.close()
        return response.status, payload

    def _respond(self, status: int, payload: Any) -> None:
        body = json.dumps(payload).encode()
        self.send_response(status)
        self.send_header("X-Elastic-Product", "Elasticsearch")
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, format: str, *args: object) -> None:
        """Don't log requests."""


def _reject_all_actions(body: bytes, status: int) -> Any:
    """Return a bulk response in which every action of the request failed with the status."""
    actions = [json.loads(line) for line in body.splitlines()[::2]]
    rejection = {"status": status, "error": {"type": "es_rejected_execution_exception", "reason": "no"}}
    return {"errors": True, "items": [dict.fromkeys(action, rejection) for action in actions]}
