"""Finding URLs in pasted text."""

import pytest

from aggregator.errors import BadInput
from aggregator.operations.sites.url_input import NamedUrl, extract_url, find_urls

HOME = "http://www.quay.example.com/"


@pytest.mark.parametrize(
    "text",
    [
        f"  {HOME} \n",
        f"<{HOME}>",
        f"“{HOME}”.",
        f"[The Quay]({HOME})",
        f"The Quay - {HOME},",
        f"view-source:{HOME}",
        f"see Booking.com or ({HOME})",
        f"{HOME}?utm_source=mail&fbclid=1",
        "www.quay.example.com/",
        "https://feedly.com/i/subscription/feed%2Fhttp%3A%2F%2Fwww.quay.example.com%2F",
    ],
)
def test_the_url_is_extracted_from_pasted_text(text: str) -> None:
    assert extract_url(text) == HOME


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("1. Quay – http://a.example.com/feed", NamedUrl("http://a.example.com/feed", "Quay")),
        ("• http://a.example.com/feed", NamedUrl("http://a.example.com/feed")),
        ("http://a.example.com/feed - The Quay", NamedUrl("http://a.example.com/feed", "The Quay")),
        ('http://a.example.com/feed gossip "~Quay"', NamedUrl("http://a.example.com/feed", "Quay")),
        ('<DT><A HREF="http://a.example.com/feed" ID="1">Quay</A>', NamedUrl("http://a.example.com/feed", "Quay")),
        ("127.0.0.1:8000/feed", NamedUrl("http://127.0.0.1:8000/feed")),
        ("http://a.example.com/wiki/Nova_(singer)", NamedUrl("http://a.example.com/wiki/Nova_(singer)")),
        (
            "http://rss.example.com/?of=https://b.example.com/",
            NamedUrl("http://rss.example.com/?of=https://b.example.com/"),
        ),
    ],
)
def test_text_next_to_a_url_becomes_the_outlet_name(text: str, expected: NamedUrl) -> None:
    assert [*find_urls(text)] == [expected]


@pytest.mark.parametrize("text", ["", "Mr.Smith says hello", "ada@example.com", "file:///etc/passwd"])
def test_text_without_a_url_is_rejected_with_a_hint(text: str) -> None:
    with pytest.raises(BadInput, match="use the form https://HOST/PATH"):
        extract_url(text)
