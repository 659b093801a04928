"""The application over invented stories, asked without a network."""

import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, sync_playwright
from starlette.testclient import TestClient

from aggregator.index import Index, open_index
from aggregator.people.gazetteer import loading
from tests.support.skipping import skip_unless_ci
from tests.support.web import add_stories, make_app, make_client, make_sample_stories, run_web_server

ALONE = (  # a browser that asks for nothing but the pages; root has no sandbox
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--no-first-run",
)


@pytest.fixture(scope="session")
def stocked(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    """An index with the stories; nobody writes to it."""
    index = open_index(f"embedded:{tmp_path_factory.mktemp('stocked')}")
    add_stories(index, make_sample_stories())
    yield index
    index.close()


@pytest.fixture(scope="session")
def client(stocked: Index) -> TestClient:
    """A client of the application over the stories."""
    return make_client(make_app(stocked))


@pytest.fixture(scope="session")
def address(stocked: Index) -> Iterator[str]:
    """The address of a real server of the application over the stories."""
    with run_web_server(stocked) as found:
        yield found


@pytest.fixture(scope="module")
def chromium() -> Iterator[Browser]:
    """The browser that is installed. It ends with its module: `asyncio.run` fails beside it."""
    program = next(filter(None, map(shutil.which, ("chromium", "chromium-browser", "google-chrome"))), None)
    if program is None:
        skip_unless_ci("the pages are looked at in Chromium, and there is none on the PATH; install it (chromium)")
    with sync_playwright() as playwright, playwright.chromium.launch(executable_path=program, args=ALONE) as browser:
        yield browser


@pytest.fixture
def nobody_shipped(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Nobody is known but a user's own people: to check all who are shipped takes longer than the tests."""
    folder = tmp_path / "shipped"
    folder.mkdir()
    for name, line in (
        ("people", "id,name,aliases,occupations,born,qid,fame,links"),
        ("couples", "name,people"),
        ("groups", "id,name,aliases,kind,members"),
        ("not_people", "name,kind"),
    ):
        (folder / f"{name}.csv").write_text(f"{line}\n", encoding="utf-8")
    monkeypatch.setattr(loading, "DATA", folder)
