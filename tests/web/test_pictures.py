"""Pictures from outlets on loopback."""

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
from tests.support.newsroom import NOON, ODALYS, TAVIAN, make_full_story
from tests.support.stories import unique_body
from tests.support.web import add_stories, make_app, make_client

PNG = b"\x89PNG\r\n\x1a\n" + b"a small picture"
SVG = b'<?xml version="1.0"?><svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>'


class Outlet(ThreadingHTTPServer):
    """An outlet with some pictures. asked: the paths that were asked for."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Visit)
        self.asked: list[str] = []
        self.agents: set[str] = set()
        self.robots = b"User-agent: *\nDisallow: /private/\n"


class Visit(BaseHTTPRequestHandler):
    server: Outlet

    def do_GET(self) -> None:
        self.server.asked.append(self.path)
        self.server.agents.add(self.headers["User-Agent"])
        known = {
            "/robots.txt": self.server.robots,
            "/a.png": PNG,
            "/private/a.png": PNG,
            "/a.svg": SVG,
            "/page.png": b"<!doctype html><title>No picture</title>",
            "/huge.png": PNG + bytes(pictures.MAX_BYTES),
        }
        moved = {"/moved.png": "/a.png", "/inside.png": "http://127.0.0.1:1/a.png", "/loop.png": "/loop.png"}
        body = known.get(self.path.removeprefix("http://pictures.example"), b"")  # as a proxy is asked
        self.send_response(302 if self.path in moved else 200 if body else 404)
        if self.path in moved:
            self.send_header("Location", moved[self.path])
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: object) -> None:
        """Say nothing."""


@pytest.fixture
def outlet() -> Iterator[Outlet]:
    with Outlet() as server:
        thread = Thread(target=server.serve_forever, args=(0.01,))
        thread.start()
        yield server
        server.shutdown()
        thread.join()


def shown(index: Index, folder: Path, outlet: Outlet, path: str, *, is_allowed: bool = True) -> tuple[int, bytes, str]:
    """(status, body, media type) of the picture of a story that declares this one."""
    slot = f"127.0.0.1:{outlet.server_port}"
    told = replace(make_full_story(), image=f"http://{slot}{path}")
    add_stories(index, [told])
    allowed = (slot,) if is_allowed else ()
    app = make_app(index, archive_dir=folder / "archive", allowed_private_hosts=allowed, download_delay=0.0)
    answer = make_client(app).get(f"/pictures/{told.id}")
    return answer.status_code, answer.content, answer.headers["content-type"]


def test_a_picture_is_fetched_once_and_then_shown_from_the_folder(index: Index, tmp_path: Path, outlet: Outlet) -> None:
    for _ in range(2):
        assert shown(index, tmp_path, outlet, "/a.png") == (200, PNG, "image/png")
    assert outlet.asked == ["/robots.txt", "/a.png"]
    assert all(agent.startswith("CelebrityAggregator/") for agent in outlet.agents)


def test_pictures_and_their_robots_txt_go_through_the_proxy(index: Index, tmp_path: Path, outlet: Outlet) -> None:
    add_stories(index, [replace(make_full_story(), image="http://pictures.example/a.png")])
    proxy = f"http://127.0.0.1:{outlet.server_port}"
    app = make_app(index, archive_dir=tmp_path / "archive", proxy=proxy, download_delay=0.0)
    assert make_client(app).get(f"/pictures/{make_full_story().id}").content == PNG
    assert outlet.asked == ["http://pictures.example/robots.txt", "http://pictures.example/a.png"]


def test_a_picture_that_has_moved_is_followed(index: Index, tmp_path: Path, outlet: Outlet) -> None:
    assert shown(index, tmp_path, outlet, "/moved.png")[:2] == (200, PNG)


@pytest.mark.parametrize("path", ["/private/a.png", "/page.png", "/huge.png", "/none.png", "/inside.png", "/loop.png"])
def test_what_is_forbidden_too_large_or_no_picture_is_not_shown_and_not_asked_for_again(
    index: Index, tmp_path: Path, outlet: Outlet, path: str
) -> None:
    assert shown(index, tmp_path, outlet, path)[0] == 404
    asked = len(outlet.asked)
    assert shown(index, tmp_path, outlet, path)[0] == 404
    assert len(outlet.asked) == asked


def test_a_host_whose_robots_txt_forbids_everything_is_asked_for_no_picture(
    index: Index, tmp_path: Path, outlet: Outlet
) -> None:
    outlet.robots = b"User-agent: *\nDisallow: /\n"
    assert shown(index, tmp_path, outlet, "/a.png")[0] == 404
    assert outlet.asked == ["/robots.txt"]


def test_an_address_that_is_not_public_is_not_asked(index: Index, tmp_path: Path, outlet: Outlet) -> None:
    assert shown(index, tmp_path, outlet, "/a.png", is_allowed=False)[0] == 404
    assert outlet.asked == []


def test_a_drawing_cannot_run_scripts(index: Index, tmp_path: Path, outlet: Outlet) -> None:
    assert shown(index, tmp_path, outlet, "/a.svg") == (200, SVG, "image/svg+xml")
    app = make_app(index, archive_dir=tmp_path / "archive")
    policy = make_client(app).get(f"/pictures/{make_full_story().id}").headers["content-security-policy"]
    assert "default-src 'none'" in policy
    assert "sandbox" in policy
    assert "script-src" not in policy


def test_a_story_without_a_picture_has_none(index: Index) -> None:
    add_stories(index, [make_full_story()])
    client = make_client(make_app(index))
    assert client.get(f"/pictures/{make_full_story().id}").status_code == 404
    assert "<img" not in client.get("/").text


def test_an_event_is_shown_with_the_picture_of_another_outlet_if_its_own_story_has_none(index: Index) -> None:
    copy = replace(make_full_story("copy", site="harbourpost"), image="https://cdn.example/a.jpg")
    add_stories(index, [make_full_story(), copy])
    client = make_client(make_app(index))
    for path in ("/", f"/clusters/{make_full_story().id}"):
        assert f'src="/pictures/{copy.id}"' in client.get(path).text


def test_a_celebrity_has_the_picture_of_the_latest_story_that_they_lead(index: Index) -> None:
    led = replace(make_full_story(people=[ODALYS, TAVIAN]), image="https://cdn.example/a.jpg")
    other = replace(ODALYS, salience=0.3), replace(TAVIAN, role="about", salience=0.8)
    later = make_full_story("race", body=unique_body("race"), published=NOON + timedelta(hours=1), people=other)
    add_stories(index, [led, replace(later, image="https://cdn.example/b.jpg")])
    client = make_client(make_app(index))
    for person, shown_of in (("odalys-merrowick", led), ("tavian-brightwater", later)):
        assert f'src="/pictures/{shown_of.id}" alt="" width="400"' in client.get(f"/celebrities/{person}").text


def test_a_picture_that_could_not_be_had_has_no_place_on_the_next_page(
    index: Index, tmp_path: Path, outlet: Outlet
) -> None:
    slot = f"127.0.0.1:{outlet.server_port}"
    add_stories(index, [replace(make_full_story(), image=f"http://{slot}/none.png")])
    settings = {"archive_dir": tmp_path / "archive", "allowed_private_hosts": (slot,), "download_delay": 0.0}
    client = make_client(make_app(index, **settings))
    assert "<img" in client.get("/").text
    assert client.get(f"/pictures/{make_full_story().id}").status_code == 404
    assert "<img" not in make_client(make_app(index, **settings)).get("/").text


def test_lists_load_pictures_lazily_from_this_server_with_a_settled_size(index: Index) -> None:
    told = [
        replace(make_full_story(f"s{n}", body=f"word{n} " * 40, people=[]), image="https://cdn.example/a.jpg")
        for n in (1, 2)
    ]
    add_stories(index, told)
    text = make_client(make_app(index)).get("/").text
    assert "cdn.example" not in text
    assert text.count('width="600" height="400"') == 2
    assert text.count('loading="lazy"') == 1  # the first picture is seen at once


def test_the_oldest_pictures_make_room(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(pictures, "MAX_FILES", 2)
    for n in range(3):
        (tmp_path / f"{n}").write_bytes(PNG)
        os.utime(tmp_path / f"{n}", (n, n))
    pictures._write_cache(tmp_path / "new", PNG, trim=True)
    assert sorted(one.name for one in tmp_path.iterdir()) == ["2", "new"]


def test_the_first_event_of_a_digest_has_its_picture(index: Index) -> None:
    add_stories(index, [replace(make_full_story(), image="https://cdn.example/a.jpg")])
    assert f'src="/pictures/{make_full_story().id}"' in make_client(make_app(index)).get("/digests/2026-11-20").text
