"""Fixtures for the web application: an index of sample stories, a client, a server and a browser."""

import shutil
from collections.abc import Iterator
from functools import partialmethod
from itertools import count
from pathlib import Path

import pytest
from playwright.sync_api import Browser, sync_playwright
from starlette.testclient import TestClient

from aggregator.index import Index, open_index
from aggregator.people.gazetteer import loading
from aggregator.web.requests.rate import TokenBuckets
from tests.support.skipping import skip_unless_ci
from tests.support.web import (
    add_stories,
    make_app,
    make_client,
    make_sample_stories,
    run_web_server,
)

DISABLED_FEATURES = (
    # Each new window would load the address bar's popups and a spare renderer, which costs a second of CPU time.
    "InitialWebUI",
    "PreloadTopChromeWebUI",
    "SpareRendererForSitePerProcess",
    "WebUIOmniboxAimPopup",
    "WebUIOmniboxPopup",
    # Playwright disables these to avoid background traffic and flaky navigation, but our option replaces its list.
    "AimEnabled",
    "AvoidCorsURLLoaderRestartOnRedirect",
    "AvoidUnnecessaryBeforeUnloadCheckSync",
    "DestroyProfileOnBrowserClose",
    "HttpsFirstBalancedModeAutoEnable",
    "HttpsUpgrades",
    "LensOverlay",
    "MediaRouter",
    "NetworkTimeServiceQuerying",
    "OptimizationHints",
    "PaintHolding",
    "PreconnectToSearch",
    "ThirdPartyStoragePartitioning",
)
CHROMIUM_ARGS = (  # no background traffic, and no sandbox because that doesn't work for root
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--no-first-run",
    f"--disable-features={','.join(DISABLED_FEATURES)}",
)


@pytest.fixture
def frozen_rate_limits(monkeypatch: pytest.MonkeyPatch) -> None:
    """Used-up requests never come back, however slow the machine is."""
    times_s = count(step=1e-6)
    monkeypatch.setattr(TokenBuckets, "__init__", partialmethod(TokenBuckets.__init__, clock=lambda: next(times_s)))


@pytest.fixture(scope="session")
def sample_index(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Index]:
    """An index of the sample stories. Tests must not write to it."""
    index = open_index(f"embedded:{tmp_path_factory.mktemp('sample')}")
    add_stories(index, make_sample_stories())
    yield index
    index.close()


@pytest.fixture(scope="session")
def client(sample_index: Index) -> TestClient:
    return make_client(make_app(sample_index))


@pytest.fixture(scope="session")
def server_url(sample_index: Index) -> Iterator[str]:
    """The URL of a running server for the sample stories."""
    with run_web_server(sample_index) as url:
        yield url


@pytest.fixture(scope="module")
def chromium() -> Iterator[Browser]:
    """The installed Chromium. Its scope is the module, because `asyncio.run` fails while Playwright is running."""
    program = next(filter(None, map(shutil.which, ("chromium", "chromium-browser", "google-chrome"))), None)
    if program is None:
        skip_unless_ci("these tests need Chromium, which is not on the PATH; install the package chromium")
    with (
        sync_playwright() as playwright,
        playwright.chromium.launch(executable_path=program, args=CHROMIUM_ARGS) as browser,
    ):
        yield browser


@pytest.fixture
def empty_gazetteer(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Replace the built-in gazetteer with an empty one, because validating it takes longer than the tests."""
    folder = tmp_path / "shipped"
    folder.mkdir()
    for name, header in (
        ("people", "id,name,aliases,occupations,born,qid,fame,links"),
        ("couples", "name,people"),
        ("groups", "id,name,aliases,kind,members"),
        ("not_people", "name,kind"),
    ):
        (folder / f"{name}.csv").write_text(f"{header}\n", encoding="utf-8")
    monkeypatch.setattr(loading, "DATA", folder)
