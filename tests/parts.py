"""Divides the tests into four parts, which can run on separate machines: `pytest -p tests.parts --part NAME`."""

import pytest

PARTS = ("core", "contract", "servers", "installed")
INSTALLED = (
    "tests/deploy/",
    "tests/pipeline/test_browser.py",
    "tests/released/",
    "tests/test_scrapy.py",
    "tests/test_wheel.py",
)


def find_part(item: pytest.Item) -> str:
    """Return the one part that a test belongs to."""
    fixtures = getattr(item, "fixturenames", ())
    if item.get_closest_marker("elasticsearch") or "elasticsearch" in fixtures:
        return "contract" if item.path.name.startswith("test_contract") else "servers"
    if item.nodeid.startswith(INSTALLED) or "chromium" in fixtures:
        return "installed"
    return "core"


def pytest_addoption(parser: pytest.Parser) -> None:
    """Add --part."""
    parser.addoption("--part", choices=PARTS, help="run only this part of the tests")


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Remove the tests of the other parts."""
    if part := config.getoption("--part"):
        config.hook.pytest_deselected(items=[item for item in items if find_part(item) != part])
        items[:] = [item for item in items if find_part(item) == part]
