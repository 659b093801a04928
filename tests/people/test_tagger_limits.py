"""Only the start of a very long URL or caption is searched for names."""

import pytest

from aggregator.people import Tagger
from tests.support.stories import make_story


@pytest.mark.parametrize(("padding", "expected"), [(10, ["Zelda Quarrymoor"]), (5000, [])])
def test_a_name_at_the_end_of_a_very_long_url_is_not_read(tagger: Tagger, padding: int, expected: list[str]) -> None:
    story = make_story(title="Zelda buys a farm", url=f"https://news.example/{'1' * padding}/zelda-quarrymoor")
    assert [person.name for person in tagger.tag_story(story).people] == expected


@pytest.mark.parametrize(("repeats", "expected"), [(1, ["Zelda Quarrymoor"]), (20_000, [])])
def test_a_name_at_the_end_of_a_very_long_caption_is_not_read(
    tagger: Tagger, repeats: int, expected: list[str]
) -> None:
    story = make_story(title="A farm", extra_text="It rained all day. " * repeats + "Zelda Quarrymoor sang.")
    assert [mention.text for mention in tagger.find_extra_mentions(story)] == expected


def test_the_end_of_a_very_long_title_does_not_explain_a_caption(tagger: Tagger) -> None:
    short, long = (
        make_story(title="It rained all day. " * repeats + "Zelda Quarrymoor sang", extra_text="Then Quarrymoor left.")
        for repeats in (1, 20_000)
    )
    assert tagger.find_extra_mentions(short)
    assert not tagger.find_extra_mentions(long)
