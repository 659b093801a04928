"""Writing the stories of a run to the index."""

from collections.abc import Sequence
from dataclasses import replace

from aggregator.errors import BadInput
from aggregator.model import PageRecord, Story
from aggregator.pipeline.writing.writer import BatchedIndexWriter, clamp_future_date
from tests.support.stories import day, make_story


class RejectingIndex:
    """An index that rejects every batch with one particular story."""

    def put(self, stories: Sequence[Story]) -> tuple[Story, ...]:
        if any(story.id == "bad" for story in stories):
            raise BadInput("'bad' is refused for ever; leave it out")
        return tuple(stories)


def test_a_rejected_story_does_not_fail_the_rest_of_its_batch() -> None:
    writer = BatchedIndexWriter(RejectingIndex(), lambda story: None)  # type: ignore[arg-type]
    good, bad, after = writer._put_stories([make_story("good"), make_story("bad"), make_story("after")])
    assert good == make_story("good")
    assert after == make_story("after")
    assert isinstance(bad, BadInput)


def test_a_date_in_the_future_is_replaced_by_the_first_fetch() -> None:
    new = PageRecord("https://news.example/a", "tattle", day(0))
    first = clamp_future_date(make_story("a", at=0, published=day(0.8)), new)
    assert first.published == day(0)
    second = clamp_future_date(
        make_story("a", at=0.5, published=day(0.8)), replace(new, story="a", published=first.published)
    )
    assert second.published == day(0)
    assert clamp_future_date(make_story("a", at=0, published=day(-1)), new).published == day(-1)
