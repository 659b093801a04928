"""Pages lead to the headlines that have a person's name without the tag."""

import pytest

from tests.support.newsroom import ODALYS
from tests.support.stories import make_story
from tests.support.web import add_stories, get_page, get_text, make_app, make_client

TITLE = "Odalys Merrowick wins the village marrow contest"


@pytest.mark.parametrize(
    "path", [f"/celebrities/{ODALYS.id}", f"/search?celebrity={ODALYS.id}&q=marrow", f"/search?q=about:{ODALYS.id}"]
)
def test_a_page_without_stories_links_to_the_untagged_headlines(index, path):
    add_stories(index, [make_story("a", TITLE)])
    client = make_client(make_app(index))
    page = get_page(client, path)
    assert "No story" not in get_text(page)
    assert get_text(page).count("1 further headline has the name") == 1
    (link,) = page.xpath("//a[.='Show 1 headline']/@href")
    assert TITLE in get_text(get_page(client, link))
