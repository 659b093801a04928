"""Fetching, caching and showing the pictures of stories."""

import os
from collections.abc import Iterator
from dataclasses import replace
from datetime import timedelta
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

import pytest

from aggregator.fetch import pictures
from aggregator.index import Index
from tests.support.closed_port import reserve_closed_port
from tests.support.newsroom import NOON, ODALYS, TAVIAN, make_full_story
from tests.support.stories import unique_body
from tests.support.web import add_stories, make_app, make_client

PNG = b"\x89PNG\r\n\x1a\n" + b"a small picture"
SVG = b'<?xml version="1.0"?><svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>'


class PictureServer(ThreadingHTTPServer):
    """Serves some pictures, and records the path and user agent of each request."""

    def __init__(self, forbidden_port: int) -> None:
        super().__init__(("127.0.0.1", 0), PictureHandler)
        self.forbidden_port = forbidden_port
        self.requests: list[str] = []
        self.user_agents: set[str] = set()
        self.robots = b"User-agent: *\nDisallow: /private/\n"


class PictureHandler(BaseHTTPRequestHandler):
    server: PictureServer

    def do_GET(self) -> None:
        self.server.requests.append(self.path)
        self.server.user_agents.add(self.headers["User-Agent"])
        bodies = {
            "/robots.txt": self.server.robots,
            "/a.png": PNG,
            "/private/a.png": PNG,
            "/a.svg": SVG,
            "/page.png": b"<!doctype html><title>No picture</title>",
            "/huge.png": PNG + bytes(pictures.MAX_BYTES),
        }
        redirects = {
            "/moved.png": "/a.png",
            "/inside.png": f"http://127.0.0.1:{self.server.forbidden_port}/a.png",
            "/loop.png": "/loop.png",
        }
        body = bodies.get(self.path.removeprefix("http://pictures.example"), b"")  # a proxy gets the full URL
        self.send_response(302 if self.path in redirects else 200 if body else 404)
        if self.path in redirects:
            self.send_header("Location", redirects[self.path])
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: object) -> None:
        """Don't log requests."""


@pytest.fixture
def server() -> Iterator[PictureServer]:
    with reserve_closed_port() as port, PictureServer(port) as server:
        thread = Thread(target=server.serve_forever, args=(0.01,))
        thread.start()
        yield server
        server.shutdown()
        thread.join()


def request_picture(
    index: Index, folder: Path, server: PictureServer, path: str, *, is_allowed: bool = True
) -> tuple[int, bytes, str]:
    """Store a story with this picture and request it. Return the status, body and media type."""
    host = f"127.0.0.1:{server.server_port}"
    story = replace(make_full_story(), image=f"http://{host}{path}")
    add_stories(index, [story])
    allowed = (host,) if is_allowed else ()
    app = make_app(index, archive_dir=folder / "archive", allowed_private_hosts=allowed, download_delay=0.0)
    response = make_client(app).get(f"/pictures/{story.id}")
    return response.status_code, response.content, response.headers["content-type"]


def test_a_picture_is_fetched_once_and_then_served_from_the_cache(
    index: Index, tmp_path: Path, server: PictureServer
) -> None:
    for _ in range(2):
        assert request_picture(index, tmp_path, server, "/a.png") == (200, PNG, "image/png")
    assert server.requests == ["/robots.txt", "/a.png"]
    assert all(agent.startswith("CelebrityAggregator/") for agent in server.user_agents)


def test_pictures_and_their_robots_txt_go_through_the_proxy(
    index: Index, tmp_path: Path, server: PictureServer
) -> None:
    add_stories(index, [replace(make_full_story(), image="http://pictures.example/a.png")])
    proxy = f"http://127.0.0.1:{server.server_port}"
    app = make_app(index, archive_dir=tmp_path / "archive", proxy=proxy, download_delay=0.0)
    assert make_client(app).get(f"/pictures/{make_full_story().id}").content == PNG
    assert server.requests == ["http://pictures.example/robots.txt", "http://pictures.example/a.png"]


def test_redirects_are_followed(index: Index, tmp_path: Path, server: PictureServer) -> None:
    assert request_picture(index, tmp_path, server, "/moved.png")[:2] == (200, PNG)


@pytest.mark.parametrize("path", ["/private/a.png", "/page.png", "/huge.png", "/none.png", "/inside.png", "/loop.png"])
def test_a_forbidden_oversized_or_invalid_picture_returns_404_and_is_not_fetched_again(
    index: Index, tmp_path: Path, server: PictureServer, path: str
) -> None:
    assert request_picture(index, tmp_path, server, path)[0] == 404
    request_count = len(server.requests)
    assert request_picture(index, tmp_path, server, path)[0] == 404
    assert len(server.requests) == request_count


def test_no_picture_is_fetched_if_robots_txt_disallows_everything(
    index: Index, tmp_path: Path, server: PictureServer
) -> None:
    server.robots = b"User-agent: *\nDisallow: /\n"
    assert request_picture(index, tmp_path, server, "/a.png")[0] == 404
    assert server.requests == ["/robots.txt"]


def test_a_private_address_is_not_contacted(index: Index, tmp_path: Path, server: PictureServer) -> None:
    assert request_picture(index, tmp_path, server, "/a.png", is_allowed=False)[0] == 404
    assert server.requests == []


def test_an_svg_cannot_run_scripts(index: Index, tmp_path: Path, server: PictureServer) -> None:
    assert request_picture(index, tmp_path, server, "/a.svg") == (200, SVG, "image/svg+xml")
    app = make_app(index, archive_dir=tmp_path / "archive")
    policy = make_client(app).get(f"/pictures/{make_full_story().id}").headers["content-security-policy"]
    assert "default-src 'none'" in policy
    assert "sandbox" in policy
    assert "script-src" not in policy


def test_a_story_without_a_picture_returns_404_and_has_no_img_tag(index: Index) -> None:
    add_stories(index, [make_full_story()])
    client = make_client(make_app(index))
    assert client.get(f"/pictures/{make_full_story().id}").status_code == 404
    assert "<img" not in client.get("/").text


def test_an_event_falls_back_to_the_picture_of_another_outlet(index: Index) -> None:
    copy = replace(make_full_story("copy", site="harbourpost"), image="https://cdn.example/a.jpg")
    add_stories(index, [make_full_story(), copy])
    client = make_client(make_app(index))
    for path in ("/", f"/clusters/{make_full_story().id}"):
        assert f'src="/pictures/{copy.id}"' in client.get(path).text


def test_a_celebrity_page_uses_the_latest_story_in_which_they_are_the_main_person(index: Index) -> None:
    lead_story = replace(make_full_story(people=[ODALYS, TAVIAN]), image="https://cdn.example/a.jpg")
    people = replace(ODALYS, salience=0.3), replace(TAVIAN, role="about", salience=0.8)
    later = make_full_story("race", body=unique_body("race"), published=NOON + timedelta(hours=1), people=people)
    add_stories(index, [lead_story, replace(later, image="https://cdn.example/b.jpg")])
    client = make_client(make_app(index))
    for person, story in (("odalys-merrowick", lead_story), ("tavian-brightwater", later)):
        assert f'src="/pictures/{story.id}" alt="" width="400"' in client.get(f"/celebrities/{person}").text


def test_a_picture_that_failed_to_load_is_left_out_of_later_pages(
    index: Index, tmp_path: Path, server: PictureServer
) -> None:
    host = f"127.0.0.1:{server.server_port}"
    add_stories(index, [replace(make_full_story(), image=f"http://{host}/none.png")])
    settings = {"archive_dir": tmp_path / "archive", "allowed_private_hosts": (host,), "download_delay": 0.0}
    client = make_client(make_app(index, **settings))
    assert "<img" in client.get("/").text
    assert client.get(f"/pictures/{make_full_story().id}").status_code == 404
    assert "<img" not in make_client(make_app(index, **settings)).get("/").text


def test_lists_load_pictures_lazily_from_this_server_with_a_fixed_size(index: Index) -> None:
    stories = [
        replace(make_full_story(f"s{n}", body=f"word{n} " * 40, people=[]), image="https://cdn.example/a.jpg")
        for n in (1, 2)
    ]
    add_stories(index, stories)
    text = make_client(make_app(index)).get("/").text
    assert "cdn.example" not in text
    assert text.count('width="600" height="400"') == 2
    assert text.count('loading="lazy"') == 1  # the first picture is above the fold


def test_the_oldest_pictures_are_evicted_from_a_full_cache(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(pictures, "MAX_FILES", 2)
    for n in range(3):
        (tmp_path / f"{n}").write_bytes(PNG)
        os.utime(tmp_path / f"{n}", (n, n))
    pictures._write_cache(tmp_path / "new", PNG, trim=True)
    assert sorted(path.name for path in tmp_path.iterdir()) == ["2", "new"]


def test_the_first_event_of_a_digest_has_its_picture(index: Index) -> None:
    add_stories(index, [replace(make_full_story(), image="https://cdn.example/a.jpg")])
    assert f'src="/pictures/{make_full_story().id}"' in make_client(make_app(index)).get("/digests/2026-11-20").text
