"""Hello! keeps the stories of its US edition, but not the sections that it leaves out elsewhere."""

import pytest

from aggregator.spiders.hellomagazine import HelloMagazine


@pytest.mark.parametrize(
    ("path", "is_story"),
    [
        ("us/910002/zora-quill-weds/", True),
        ("us/celebrities/910002/zora-quill-weds/", True),
        ("film/910002/us/", True),
        ("us/fashion/910002/ten-coats/", False),
        ("fashion/910002/ten-coats/", False),
        ("us/", False),
    ],
)
def test_a_story_of_the_us_edition_is_followed(path: str, is_story: bool) -> None:
    assert HelloMagazine().is_story(f"https://www.hellomagazine.com/{path}") == is_story


def test_a_subclass_can_choose_other_sections() -> None:
    class Fashion(HelloMagazine):
        sections = ("fashion",)

    assert Fashion().is_story("https://www.hellomagazine.com/us/fashion/910002/ten-coats/")
    assert not Fashion().is_story("https://www.hellomagazine.com/us/910002/zora-quill-weds/")


def test_the_us_edition_is_recognised_at_another_host() -> None:
    class Mirror(HelloMagazine):
        name = "mirror"
        feeds = ("https://mirror.example/feed.xml",)

    assert Mirror().is_story("https://mirror.example/us/910002/zora-quill-weds/")
