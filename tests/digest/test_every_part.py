"""Every format that people read prints every kind of part."""

from importlib import import_module
from typing import get_args

import pytest

from aggregator.digest import BriefEvent, Edition, render
from aggregator.digest.contents.parts import Arrangement, DigestPart, PartItem, PartKind
from tests.support.clients import FRIDAY, STAR, make_news
from tests.support.newsroom import NOON

pytestmark = pytest.mark.usefixtures("small_gazetteer")


@pytest.mark.parametrize("form", ["html", "markdown", "text", "atom"])
def test_every_kind_of_part_is_printed(agency, monkeypatch, form):
    agency.add(make_news("ferry", f"{STAR} buys a ferry"))
    (event,) = agency.digest().events
    parts = [DigestPart("events", items=(PartItem(event),)), DigestPart("not_shown", note="Not shown: 7 more events.")]
    kinds = sorted(set(get_args(PartKind)) - {"events", "not_shown"})
    for kind in kinds:
        brief = BriefEvent(kind, kind, "A headline", f"https://a.example/{kind}", "A")
        parts.append(DigestPart(kind, "A heading", (PartItem(brief),)))
    arrangement = Arrangement(tuple(parts), "7 events", 1)
    monkeypatch.setattr(import_module("aggregator.digest.layout.arrangement"), "arrange_events", lambda _: arrangement)
    text = render(Edition(FRIDAY, "UTC", NOON, 7, 0), form)
    assert [kind for kind in kinds if f"https://a.example/{kind}" in text] == kinds
    assert event.lead.url in text
    assert "Not shown: 7 more events." in text
