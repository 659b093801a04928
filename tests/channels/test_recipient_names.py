"""Lists of recipients as mail programs copy them."""

import pytest

from aggregator.channels.recipient_names import strip_recipient_names

ADA, BEN = "ada@paper.example", "ben@paper.example"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (f'"Lind, Ada" <{ADA}>; "Okoro; Ben: Desk" <{BEN}>', f"{ADA}; {BEN}"),
        (f'"Lind, Ada" <{ADA}>,"Okoro, Ben" <{BEN}>', f"{ADA}, {BEN}"),
        (f"Lind, Ada <{ADA}>, St. Okoro, Ben (News/Leeds) <{BEN}>", f"{ADA}, {BEN}"),
        (f"<{ADA}>\nOkoro, Ben <{BEN}>", f"{ADA}\n {BEN}"),
        (f"{ADA}, Ben Okoro <{BEN}>", f"{ADA}, {BEN}"),
        (f"feed, Ben Okoro <{BEN}>", f"feed, {BEN}"),
        (f"file:alerts of May, Ben <{BEN}>", f"file:alerts of May, {BEN}"),
        (f"https://hooks.example/a,b; Okoro, Ben <{BEN}>", f"https://hooks.example/a,b; {BEN}"),
        (f"ada.paper.example, Ben <{BEN}>", f"ada.paper.example, {BEN}"),
    ],
)
def test_only_the_names_are_removed(text: str, expected: str) -> None:
    assert strip_recipient_names(text).strip() == expected
