"""What all crawlers of a process share."""

from collections.abc import Sequence
from dataclasses import replace

from aggregator.errors import BadInput
from aggregator.model import PageRecord, Story
from aggregator.pipeline.run import Run, _out
from tests.index.stories import day, story


class Picky:
    """An index that refuses one story for ever, and with it the batch in which it comes."""

    def put(self, stories: Sequence[Story]) -> tuple[Story, ...]:
        if any(one.id == "bad" for one in stories):
            raise BadInput("'bad' is refused for ever; leave it out")
        return tuple(stories)


def test_a_story_that_is_refused_costs_no_other_of_its_batch() -> None:
    run = object.__new__(Run)
    run.index = Picky()  # type: ignore[assignment]
    good, bad, after = run._write_stories([story("good"), story("bad"), story("after")])
    assert (good, after) == (story("good"), story("after"))
    assert isinstance(bad, BadInput)


def test_a_story_that_its_outlet_dates_ahead_came_out_when_it_was_first_read() -> None:
    new = PageRecord("https://news.example/a", "tattle", day(0))
    first = _out(story("a", at=0, published=day(0.8)), new)
    assert first.published == day(0)
    again = _out(story("a", at=0.5, published=day(0.8)), replace(new, story="a", published=first.published))
    assert again.published == day(0)
    assert _out(story("a", at=0, published=day(-1)), new).published == day(-1)
