"""The values of WEB_ORIGINS."""

import pytest

from aggregator.config import Config
from aggregator.config.origins import normalize_origin


@pytest.mark.parametrize(
    ("text", "origin"),
    [
        ("*", "*"),
        ("https://App.Example/", "https://app.example"),
        ("https://app.example:443", "https://app.example"),
        ("http://localhost:5173", "http://localhost:5173"),
        ("http://[::1]:5173", "http://[::1]:5173"),
        ("https://café.example", "https://xn--caf-dma.example"),
    ],
)
def test_an_origin_is_written_as_a_browser_sends_it(text: str, origin: str) -> None:
    assert normalize_origin(text) == origin


@pytest.mark.parametrize(
    "text",
    [
        "",
        "null",
        "app.example",
        "https://*.example",
        "https://a.example/app",
        "https://a.example?",
        "http://u@a.example",
    ],
)
def test_a_value_that_is_no_origin_is_refused(text: str) -> None:
    with pytest.raises(ValueError, match="is not an origin"):
        normalize_origin(text)


def test_the_environment_gives_origins_separated_by_commas(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("AGGREGATOR_WEB_ORIGINS", "https://a.example/, https://b.example")
    assert Config.load().web_origins == ("https://a.example", "https://b.example")
