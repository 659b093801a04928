import pytest

from aggregator.channels import parse_channel
from aggregator.errors import BadInput


@pytest.mark.parametrize(
    ("text", "kind", "where", "normalised"),
    [
        ("mail:ada@example.org", "mail", "ada@example.org", "mail:ada@example.org"),
        (" MAILTO:Ada.L+x@Example.ORG ", "mail", "Ada.L+x@example.org", "mail:Ada.L+x@example.org"),
        ("mail:ada@bücher.example", "mail", "ada@xn--bcher-kva.example", "mail:ada@xn--bcher-kva.example"),
        ("https://hooks.example/a?b=c", "webhook", "https://hooks.example/a?b=c", "https://hooks.example/a?b=c"),
        ("file:/var/alerts", "file", "/var/alerts", "file:/var/alerts"),
        ("feed", "feed", "", "feed"),
        ("Ada Lind <ada@example.org>", "mail", "ada@example.org", "mail:ada@example.org"),
        ('mail:"Lind, Ada" <ada@example.org>', "mail", "ada@example.org", "mail:ada@example.org"),
        (" ada@example.org", "mail", "ada@example.org", "mail:ada@example.org"),
        ("/var/alerts", "file", "/var/alerts", "file:/var/alerts"),
    ],
)
def test_common_spellings_of_a_channel_are_parsed(text: str, kind: str, where: str, normalised: str) -> None:
    channel = parse_channel(text)
    assert channel.kind == kind
    assert channel.where == where
    assert channel.text == normalised
    assert parse_channel(channel.text) == channel


@pytest.mark.parametrize(
    "text",
    [
        "",
        "mail:ada",
        "mail:ada@localhost",
        "mail:ada@example.org\r\nBcc: bob@example.org",
        "mail:ada@example.org, bob@example.org",
        "mail:<ada@example.org>",
        'mail:"a b"@example.org',
        f"mail:{'a' * 250}@example.org",
        "https://",
        "https://hooks.example:99999/",
        "https://[::1/",
        "ftp://hooks.example/",
        "file:alerts",
        "feed:everybody",
        "https://hooks.example/" + "a" * 1000,
    ],
)
def test_an_invalid_channel_is_rejected_with_a_hint(text: str) -> None:
    with pytest.raises(BadInput, match=r"use |separate channel"):
        parse_channel(text)


def test_the_display_name_of_a_webhook_hides_its_path_and_query() -> None:
    assert parse_channel("https://hooks.example:8443/T0/secret?key=1").display_name == "https://hooks.example:8443/…"
    assert parse_channel("mail:ada@example.org").display_name == "mail:ada@example.org"
