"""Undated history is in no event or thread of the day on which it was fetched."""

import random
from dataclasses import replace
from datetime import timedelta

import pytest

from tests.support.backends import put_and_group
from tests.support.invented_events import make_events
from tests.support.stories import make_clusterable_story


def make_report(id, **fields):
    event, rng = make_events(random.Random(4))[0], random.Random(id)
    body = "\n\n".join(event.make_paragraphs(rng))
    return make_clusterable_story(id, event.make_title(rng), body, site=id, **fields)


@pytest.mark.parametrize("batches", ["old, new", "new, old", "old new"])
@pytest.mark.parametrize("at", [-0.1, 0.1])
def test_it_stays_apart_until_it_becomes_an_ordinary_story(index, batches, at):
    stories = {"old": make_report("old", at=None, is_history=True), "new": make_report("new", at=at)}
    for batch in batches.split(","):
        put_and_group(index, [stories[id] for id in batch.split()])
    old, new = index.get(["old", "new"])
    assert old.cluster != new.cluster
    assert old.thread is None

    put_and_group(index, [replace(stories["old"], is_history=False, fetched=old.fetched + timedelta(hours=1))])
    old, new = index.get(["old", "new"])
    assert old.cluster == new.cluster
    assert "undated" not in old.joined


def test_its_copies_are_still_found(index):
    story = make_report("old", at=None, is_history=True)
    put_and_group(index, [story])
    put_and_group(index, [make_clusterable_story("reprint", story.title, story.body, at=None, is_history=True)])
    (copy,) = index.get(["reprint"])
    assert (copy.duplicate_of, copy.cluster) == ("old", "old")
