"""A file server on loopback that supports range requests, and fails on demand."""

from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class FileServer(ThreadingHTTPServer):
    """Serves `files`, a dictionary by path.

    faults: by path, what happens to its next requests: "busy", "cut", "no ranges", or a URL to redirect to.
    requests: the path and the Range header of each request.
    """

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), FileHandler)
        self.address = f"127.0.0.1:{self.server_port}"
        self.files: dict[str, bytes] = {}
        self.faults: dict[str, list[str]] = {}
        self.requests: list[tuple[str, str]] = []


class FileHandler(BaseHTTPRequestHandler):
    server: FileServer

    def do_GET(self) -> None:
        self.server.requests.append((self.path, self.headers.get("Range", "")))
        fault = (self.server.faults.get(self.path) or [""]).pop(0)
        body = self.server.files.get(self.path)
        if fault.startswith("http"):
            self.send_response(302)
            self.send_header("Location", fault)
            self.end_headers()
        elif body is None or fault == "busy":
            self.send_error(503 if fault else 404)
        else:
            start = 0 if fault == "no ranges" else int(self.headers.get("Range", "bytes=0-")[6:-1])
            self.send_response(206 if start else 200)
            self.send_header("Content-Length", str(len(body) - start))
            self.send_header("Content-Range", f"bytes {start}-{len(body) - 1}/{len(body)}")
            self.send_header("Connection", "close")
            self.end_headers()
            self.wfile.write(body[start : start + 100] if fault == "cut" else body[start:])

    def log_message(self, format: str, *args: object) -> None:
        """Don't log to stderr."""
