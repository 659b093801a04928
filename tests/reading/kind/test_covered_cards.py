"""A section's index whose cards are each covered by an empty link is no story."""

import pytest

from aggregator.drops import Drop
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from tests.support.pages import make_page
from tests.support.site_checks import make_check_config

NAMES = ("Marla Quill", "Otto Vane", "Nova Vale")
TEXT = "came to the island on Friday, and told the harbour master about the plans for a new film in the spring."


def read_title(link: str) -> str:
    cards = "".join(
        f"<article><h2>{name} arrives</h2><p>{f'{name} {TEXT} ' * 4}</p>{link.format(number)}</article>"
        for number, name in enumerate(NAMES)
    )
    head = '<title>Scoops | Glint</title><meta itemprop="datePublished" content="2025-11-05T10:00:00+00:00">'
    page = make_page(f"{head}<main><h1>Scoops</h1>{cards}</main>", "https://glint.example/scoops/")
    return ReadPipeline.of(make_check_config()).read(page).story.title


def test_the_index_is_dropped() -> None:
    with pytest.raises(Drop):
        read_title('<a aria-label="Open" href="/2025/arrival-{}/"></a>')


@pytest.mark.parametrize("link", ['<a href="/share?part={}"></a>', '<a href="/photo-{}/"><img src="/a.jpg"></a>'])
def test_a_story_whose_parts_have_buttons_or_pictures_stays(link: str) -> None:
    assert read_title(link) == "Scoops"
